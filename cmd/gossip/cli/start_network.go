package cli

import (
	"cmp"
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
	"gossip/internal/core/gossip"
	"gossip/internal/core/tag"
	"gossip/internal/files/nodename"
	"gossip/internal/live/realrun"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/real/node"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

type startNetworkOptions struct {
	cluster.StartOptions
	topology   topologyArgs
	protocol   nodecmd.ProtocolFlags
	preset     presetArgs
	placement  placementArgs
	nodes      int
	plot       plotFlag
	storeLimit int64
	retain     time.Duration
	grace      time.Duration
	tags       []string // NODES:NAME=VALUE
	subscribe  []string // TOPIC[=NODES]
	values     string
	data       dataArgs
	open       nodecmd.OpenFlag
	resume     bool
	foreground bool
	links      linkArgs
}

func newStartNetworkCommand(c *cli) *cobra.Command {
	var opts startNetworkOptions
	cmd := &cobra.Command{
		Use:        "start-network [TOPOLOGY [PARAM]]",
		Short:      "Start a network",
		SuggestFor: []string{"up", "create"},
		Long: `
Start a network in which each node is a separate process. The command returns when every node responds and
is linked to its peers. If the start fails, no process is left running.

TOPOLOGY and PARAM choose the graph; gossip help topologies lists them. The default is "random 3",
in which every node has 3 random peers. If a protocol is designed for more peers, the default has that many.
--preset NAME chooses the topology, protocol and parameters of a real system; see gossip presets.

Without --latency, CPU scheduling decides which copy of a message arrives first, so many deliveries do not
take the shortest path.

A network started with --durable keeps its messages and shared state on disk, and --resume restarts it with
that data after a stop or a reboot. Starting a new network with the same name deletes the data.

To run the nodes on several machines, use --slices or --on nomad; see gossip help slice.

` + exitStatusWith(map[int]string{exitNotRunning: "with --resume: there is no durable network to resume"},
			exitTimedOut, exitNotRunning, exitBusy),
		Example: `  gossip start-network
  gossip start-network zones 4 -n 32 --latency 2ms --latency-between 80ms
  gossip start-network -n 100 --membership swim --tag 1..4:role=cache
  gossip start-network random 5 --seed 7 -N demo --ports-origin 0 --plot=a.png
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
			args, err := opts.preset.apply(args, opts.nodes, &opts.topology, &opts.protocol)
			if err != nil {
				return err
			}
			file, err := opts.parse(c, args, cmd.Flags().Changed)
			if err != nil {
				return err
			}
			return runStartNetwork(cmd.Context(), c, &opts, file, started)
		},
		ValidArgsFunction: completeTopology,
	}
	fs := cmd.Flags()
	fs.VarP(flags.Int(&opts.nodes, 16, 1, topology.MaxNodes), "num-nodes", "n", "number of nodes")
	plot := fs.VarPF(&opts.plot, "plot", "P",
		"plot the topology to FILE, which must follow an equals sign; --plot alone writes "+plotDefault)
	plot.NoOptDefVal = plotDefault
	opts.topology.addTo(cmd)
	opts.preset.addTo(cmd)
	opts.protocol.AddFlags(fs)
	fs.BoolVar(&opts.Signed, "signed", false, nodecmd.SignedUsage+"; the shared state is not signed")
	fs.BoolVar(&opts.Compress, "compress", false, nodecmd.CompressUsage)
	opts.links.addWithTables(fs, &opts.topology)
	fs.Var(flags.Int(&opts.PortsOrigin, 7000, 0, 65534), "ports-origin",
		"base `port`: node N listens on this port plus N; 0 picks free ports")
	fs.StringVar(&opts.Host, "host", "127.0.0.1", "IP `address` that the nodes listen on")
	c.addListFlags(cmd)
	fs.BoolVar(&opts.foreground, "foreground", false, "stay in the foreground, and stop the network on Ctrl-C")
	fs.DurationVar(&opts.ReadyTimeout, "timeout", 0,
		"maximum time to wait for the nodes to start (default: 10s, plus 20ms per node and 1ms per link)")
	fs.Var(flags.Size(&opts.storeLimit, 512<<20), "store-limit",
		"maximum total size of the messages that each node stores")
	nodecmd.AddRetainFlag(fs, &opts.retain)
	nodecmd.AddGraceFlag(fs, &opts.grace)
	fs.StringArrayVar(&opts.tags, "tag", nil,
		"`tag` for a set of nodes, as NODES:NAME=VALUE, such as 1..4:role=cache; can be repeated")
	fs.StringArrayVar(&opts.subscribe, "subscribe", nil,
		"subscribe nodes to a `topic`, as TOPIC for all nodes or TOPIC=NODES, such as blocks=1..4 or "+
			"blocks=30%; can be repeated")
	fs.StringVar(&opts.values, "values", "ids",
		"`inputs` of the nodes, for a protocol that computes a mean: ids (each node's ID), uniform, "+
			"uniform:LOW..HIGH, or a file with one number per line")
	opts.data.AddTo(fs)
	fs.BoolVar(&opts.Durable, "durable", false,
		"store messages and shared state on disk, so that they survive a restart")
	fs.BoolVar(&opts.resume, "resume", false, "restart a durable network with its saved settings and data")
	opts.open.AddTo(fs)
	opts.placement.addFlags(cmd)
	groupFlags(cmd,
		flagGroup{"Topology Flags:", ""},
		graphFileFlagGroup(),
		flagGroup{"Protocol Flags:", "preset protocol param membership signed compress subscribe tag values data label"},
		flagGroup{"Network Flags:", "latency latency-between latency-matrix rtt-matrix latency-unit latency-jitter " +
			"processing-delay upload loss ports-origin host open"},
		flagGroup{"Storage Flags:", "durable resume store-limit retain grace"},
		flagGroup{"Cluster Flags:", "slices key-file on hosts node-pool program host-memory print-job"},
		flagGroup{"Run Flags:", "foreground timeout"},
		flagGroup{"Output Flags:", "plot quiet verbose"})
	registerProtocolCompletions(cmd)
	registerCompletions(cmd, map[string]completer{"plot": completeFiles(graphFileEndings()...)})
	return cmd
}

// parse reads the arguments, checks the flags, and returns the file to draw to.
func (o *startNetworkOptions) parse(c *cli, args []string, given func(flag string) bool) (
	file graphFile, err error) {
	protocol, err := o.protocol.Parse()
	if err != nil {
		return file, err
	}
	if err := cmp.Or(nodecmd.CheckSigned(protocol, o.Signed), o.plot.checkArgs(args)); err != nil {
		return file, err
	}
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
	c.noteAdaptations(protocol)
	o.Protocol, o.Params = protocol.Info().Name, o.protocol.Params.Values()
	o.Membership = protocol.Membership().Name
	o.NodeArgs = []string{"--store-limit", text.FormatSize(o.storeLimit)}
	if o.retain > 0 {
		o.NodeArgs = append(o.NodeArgs, "--retain", o.retain.String())
	}
	if o.grace > 0 {
		o.NodeArgs = append(o.NodeArgs, "--grace", o.grace.String())
	}
	o.Spec, o.Graph, err = o.topology.layOut(args, o.nodes, given("num-nodes"), o.Hosts(), protocol)
	if err != nil {
		return file, err
	}
	links, err := o.links.network(c, &o.topology, o.Spec, o.Graph, protocol)
	if err != nil {
		return file, err
	}
	o.Links = realrun.LinkSettings(links)
	if o.Topics, err = chooseSubscribers(o.subscribe, o.Graph, o.Spec.Seed); err != nil {
		return file, err
	}
	if o.Data, err = o.data.read(protocol.Info()); err != nil {
		return file, err
	}
	o.DataSeed = o.Spec.Seed
	o.OwnArgs = make(map[int][]string)
	if given("values") {
		err = o.passValues(protocol.Info())
	}
	return file, cmp.Or(err, o.passTags())
}

// passValues gives each node its input.
func (o *startNetworkOptions) passValues(protocol gossip.ProtocolInfo) error {
	if !protocol.Aggregates() {
		return problem.Usagef("protocol %s does not compute a mean, so --values does not apply", protocol.Name).
			WithHint("add --protocol pushsum")
	}
	values, err := scenario.ReadValues(o.values)
	inputs, n := values.ForNodes(o.Graph.Len(), o.Spec.Seed), o.Graph.Len()
	if inputs != nil && len(inputs) != n {
		return problem.Usagef("%s has %s for %s", o.values,
			text.Amount(len(inputs), "value"), text.Amount(n, "node")).
			WithHint("the file needs one number per line and node, starting with node 1")
	}
	for i, x := range inputs {
		o.OwnArgs[o.Graph.ID(i)] = []string{fmt.Sprintf("--value=%g", x)}
	}
	return err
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
	opts.preset.printNotes(c)
	opts.data.printNotes(c, opts.Graph.Len())
	opts.topology.noteSeedAndIDs(c, opts.Spec, opts.Graph)
	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), FileIDs: opts.Graph.FileIDs(),
		Preset: opts.preset.Name}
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
