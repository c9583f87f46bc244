package cli

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/core/tag"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/real/node"
	"gossip/internal/study/render"
)

type startNetworkOptions struct {
	cluster.StartOptions
	network    networkArgs
	placement  placementArgs
	plot       plotFlag
	tags       []string // NODES:NAME=VALUE
	subscribe  []string // TOPIC[=NODES]
	open       nodecmd.OpenFlag
	resume     bool
	foreground bool
}

func newStartNetworkCommand(c *cli) *cobra.Command {
	var opts startNetworkOptions
	cmd := &cobra.Command{
		Use:        "start-network [TOPOLOGY [PARAM]]",
		Short:      "Start a network",
		SuggestFor: []string{"up", "create"},
		Long: `
Start a network in which each node is a separate process. TOPOLOGY and PARAM choose the graph, by default
random-regular 3. These are the main kinds; gossip help topologies has all:

  circular                 a ring
  random-regular [DEGREE]  every node has DEGREE random peers
  power-law [EDGES]        a few hubs, and many nodes with few peers
  turan [PARTITIONS]       every node is linked to all outside its partition
  file PATH                your own graph

[details]
The command returns when every node responds and is linked to its peers. If the start fails, no process is left running.

If a protocol is designed for more than 3 peers, the default topology has that many.
--preset NAME chooses the topology, protocol and parameters of a real system; see gossip presets.
--scenario FILE starts the network that gossip simulate simulates with the same file, without its workload.

Without --latency, CPU scheduling decides which copy of a message arrives first, so many deliveries do not
take the shortest path.

A network started with --durable keeps its messages and shared state on disk, and --resume restarts it with
that data after a stop or a reboot. Starting a new network with the same name deletes the data.

To run the nodes on several machines, use --slices or --on nomad; see gossip help slice.

` + exitStatusWith(map[int]string{exitNotRunning: "with --resume: there is no durable network to resume"},
			exitTimedOut, exitNotRunning, exitBusy),
		Example: `  gossip start-network
  gossip start-network power-law -n 32 --plot network.png
  gossip start-network random-regular 5 --latency 20ms --loss 2%
  gossip start-network circular -N second --ports-origin 0
  gossip start-network file edges.txt --protocol rumor --param fanout=2`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			started := time.Now()
			opts.Network, opts.Progress = c.network, c.readyProgress()
			if opts.ReadyTimeout < 0 {
				return problem.Usagef("--timeout cannot be negative: %v", opts.ReadyTimeout).
					WithHint("omit it to use a timeout that grows with the size of the network")
			}
			if opts.resume {
				return runResume(cmd, c, &opts, started)
			}
			file, err := opts.parse(cmd.Context(), c, args)
			if err != nil {
				return err
			}
			return runStartNetwork(cmd.Context(), c, &opts, file, started)
		},
		ValidArgsFunction: completeTopology,
	}
	fs := cmd.Flags()
	opts.network.addTo(cmd, settings.StartNetwork)
	plot := fs.VarPF(&opts.plot, "plot", "P",
		"plot the topology to FILE (.svg, .png or .pdf); --plot alone writes "+plotDefault)
	plot.NoOptDefVal = plotDefault
	fs.Var(flags.Int(&opts.PortsOrigin, 7000, 0, 65534), "ports-origin",
		"base `port`: node N listens on this port plus N; 0 picks free ports")
	fs.StringVar(&opts.Host, "host", "127.0.0.1", "IP `address` that the nodes listen on")
	c.addListFlags(cmd)
	fs.BoolVar(&opts.foreground, "foreground", false, "stay in the foreground, and stop the network on Ctrl-C")
	fs.DurationVar(&opts.ReadyTimeout, "timeout", 0,
		"maximum time to wait for the nodes to start (default: 10s, plus 20ms per node and 1ms per link)")
	fs.StringArrayVar(&opts.tags, "tag", nil,
		"`tag` for a set of nodes, as NODES:NAME=VALUE, such as 1..4:role=cache; can be repeated")
	fs.StringArrayVar(&opts.subscribe, "subscribe", nil,
		"subscribe nodes to a `topic`, as TOPIC for all nodes or TOPIC=NODES, such as blocks=1..4 or "+
			"blocks=30%; can be repeated")
	fs.BoolVar(&opts.Durable, "durable", false,
		"store messages and shared state on disk, so that they survive a restart")
	fs.BoolVar(&opts.resume, "resume", false, "restart a durable network with its saved settings and data")
	opts.open.AddTo(fs)
	opts.placement.addFlags(cmd)
	settings.MarkEveryday(fs, "plot", "ports-origin")
	groupFlags(cmd, scenarioFlagGroups(map[settings.Section]string{
		settings.WorkloadSection: "subscribe tag *",
		settings.LinkSection:     "* ports-origin host open",
		settings.StorageSection:  "durable resume *",
		settings.RunSection:      "scenario * foreground timeout",
		settings.OutputSection:   "plot quiet verbose",
	}, flagGroup{"Cluster Flags:", "slices key-file on hosts node-pool program host-memory print-job"})...)
	registerCompletions(cmd, map[string]completer{"plot": completeFiles(graphFileEndings()...)})
	return cmd
}

// parse reads the arguments, checks the flags, and returns the file to draw to.
func (o *startNetworkOptions) parse(ctx context.Context, c *cli, args []string) (file graphFile, err error) {
	given := o.network.IsGiven
	if net.ParseIP(o.Host) == nil && o.Host != "localhost" {
		return file, problem.Usagef("--host must be an IP address of this machine, not %q", o.Host).
			WithHint("the default is 127.0.0.1; use 0.0.0.0 for all interfaces, or --slices for other machines")
	}
	if o.Placement, err = o.placement.parse(c, given); err != nil {
		return file, err
	}
	if o.Open = o.open.IsSet(); o.Hosts() == 0 && node.IsLoopback(o.Host) {
		if o.Open, err = o.open.OnLoopback(c.getenv); err != nil {
			return file, err
		}
	}
	o.TLS = !node.IsLoopback(o.Host) && !o.Open
	if o.Hosts() > 0 && !given("ports-origin") {
		o.PortsOrigin = 0 // others use these machines too, and node 400 would get the port of a slice
	}
	if file, err = o.plot.graphFile(c.network); err != nil {
		return file, err
	}
	if err := o.network.read(ctx, args, o.Hosts()); err != nil {
		return file, err
	}
	if err := o.network.checkOverwrite("--plot", file.path); err != nil {
		return file, err
	}
	o.passSettings()
	if o.Topics, err = chooseSubscribers(o.subscribe, o.Graph, o.Spec.Seed); err != nil {
		return file, err
	}
	return file, o.passTags()
}

// passSettings copies the network that the settings describe into the options.
func (o *startNetworkOptions) passSettings() {
	s := o.network.setup
	o.Spec, o.Graph, o.Node, o.Links = s.Topology, o.network.graph, s.Node, s.Links
	o.Protocol, o.Membership, o.Params = s.Protocol.Info().Name, s.Protocol.Membership().Name, o.network.Params.Values()
	o.Data, o.DataSeed = s.Data, o.Spec.Seed
	o.OwnArgs = make(map[int][]string)
	for i, x := range s.Values.ForNodes(o.Graph.Len(), o.Spec.Seed) {
		o.OwnArgs[o.Graph.ID(i)] = []string{fmt.Sprintf("--value=%g", x)}
	}
}

// passTags gives each node its tags. Later ones replace earlier ones of the same name.
func (o *startNetworkOptions) passTags() error {
	tags := make(map[int][]string)
	for _, text := range o.tags {
		which, added := cutTag(text)
		which, err := nodename.FromFile(o.Graph.FileInfo()).ReplaceNames(which, "all")
		if err != nil {
			return problem.Wrap(problem.AsUsage(err), "--tag %s", text)
		}
		ids, err := fault.ParseIDs(which, o.Graph.Len())
		for i := 0; i < len(ids) && err == nil; i++ {
			tags[ids[i]], err = tag.Add(tags[ids[i]], added)
		}
		if err != nil {
			return problem.Usagef("--tag %s: %v", text, err).
				WithHint("use NODES:NAME=VALUE, such as 1..4:role=cache or all:zone=a")
		}
	}
	for id := range tags {
		o.OwnArgs[id] = append(o.OwnArgs[id], record.TagArgs(tags[id])...)
	}
	return nil
}

func runStartNetwork(ctx context.Context, c *cli, opts *startNetworkOptions, file graphFile,
	started time.Time) error {
	stateDir, err := c.findStateDir()
	if err != nil {
		return err
	}
	if opts.placement.printJob {
		return printJob(ctx, c, stateDir, opts.StartOptions)
	}
	network, err := stateDir.Start(ctx, opts.StartOptions)
	c.eraseProgress()
	if err != nil {
		return err
	}
	opts.network.printNotes(c)
	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), FileIDs: opts.Graph.FileIDs(),
		Preset: opts.network.Preset.Name}
	if err := announceStart(ctx, c, network, result, opts.foreground); err != nil {
		return err
	}
	plotErr := file.save(network.Record(), opts.Graph, render.Options{Warn: c.warnOnce})
	if plotErr != nil {
		plotErr = fmt.Errorf("the network is running, but the plot could not be written: %w", plotErr)
		plotErr = problem.WithHint(plotErr, "run gossip plot to try again")
	}
	if opts.foreground {
		if plotErr != nil {
			c.note("warning: %s", text.Printable(plotErr.Error()))
		}
		return stayInForeground(ctx, c, network)
	}
	return plotErr
}

func runResume(cmd *cobra.Command, c *cli, opts *startNetworkOptions, started time.Time) error {
	allowed := strings.Fields("resume durable open ports-origin foreground timeout quiet verbose")
	extra := cmd.Flags().Args()
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(allowed, f.Name) {
			extra = append(extra, "--"+f.Name)
		}
	})
	if len(extra) > 0 {
		return problem.Usagef("--resume restarts a network with its saved settings, and cannot change them").
			WithHint("omit " + text.Printable(strings.Join(extra, " ")))
	}
	stateDir, err := c.findStateDir()
	if err != nil {
		return err
	}
	if opts.Open, err = opts.open.OnLoopback(c.getenv); err != nil {
		return err
	}
	network, damaged, err := stateDir.Resume(cmd.Context(), cluster.ResumeOptions{
		StartOptions: opts.StartOptions, MovePorts: cmd.Flags().Changed("ports-origin"),
		SetAccess: cmd.Flags().Changed("open")})
	c.eraseProgress()
	if err != nil {
		return err
	}
	if opts.open.IsSet() && network.Record().KeyFile != "" {
		c.note("note: --open is ignored: the network uses TLS, and serves callers that have its key")
	}
	for _, d := range damaged {
		c.noteDamage(d.Node, d.What)
	}
	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), Damaged: damaged}
	err = announceStart(cmd.Context(), c, network, result, opts.foreground)
	if err != nil || !opts.foreground {
		return err
	}
	return stayInForeground(cmd.Context(), c, network)
}

// readyProgress returns a function that shows how many nodes are ready.
func (c *cli) readyProgress() func(ready, total int) {
	show := c.progress()
	return func(ready, total int) {
		const minNodes = 100 // fewer start too fast to see it
		if total >= minNodes && !c.wantsJSON() && !c.quiet {
			show("%d of %s are ready", ready, text.Amount(total, "node"))
		}
	}
}
