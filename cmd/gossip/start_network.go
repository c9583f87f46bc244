package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/cluster"
	"gossip/internal/experiment"
	"gossip/internal/fault"
	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/node"
	"gossip/internal/nodecmd"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/render"
	"gossip/topology"
)

type startNetworkOptions struct {
	cluster.StartOptions
	topology   topologyArgs
	protocol   nodecmd.ProtocolFlags
	placement  placementArgs
	nodes      int
	plot       plotFlag
	storeLimit int64
	retain     time.Duration
	grace      time.Duration
	tags       []string // NODES:NAME=VALUE
	values     string
	open       bool
	resume     bool
	foreground bool
	latency    fault.Latency
	between    fault.Latency
	loss       float64
}

type startNetworkResult struct {
	Network  string           `json:"network"`
	Topology cluster.Topology `json:"topology"`
	Protocol struct {
		Name   string            `json:"name"`
		Params map[string]string `json:"params"` // all parameters
	} `json:"protocol"`
	Membership string              `json:"membership"`
	Nodes      []startedNodeResult `json:"nodes"`
	ReadyMS    int64               `json:"ready_ms"`
	FileIDs    []int               `json:"file_ids,omitempty"` // see topology.Graph.Renumbered
	Damaged    []cluster.Damage    `json:"damaged,omitempty"`  // journals, at --resume
}

func newStartNetworkCommand(c *cli) *cobra.Command {
	var opts startNetworkOptions
	cmd := &cobra.Command{
		Use:        "start-network [KIND [PARAM]]",
		Short:      "Start a network",
		SuggestFor: []string{"up", "create"},
		Long: `
Start a network of nodes, each a process of its own, and return when every node answers and has its peers.
If anything fails, nothing is left running. Without a KIND of topology it is random 3: everybody has 3
random peers. gossip help topologies lists the kinds.

Without --latency many first copies come by a detour: the nodes race for the processors. After a stop or a
reboot, --resume brings a --durable network back with its messages and keys; a new one of the same name
deletes them.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: `  gossip start-network zones 4 -n 32 --latency 2ms --latency-between 80ms
  gossip start-network -n 100 --membership swim --tag 1..4:role=cache
  gossip start-network random 5 --seed 7 -N demo --ports-origin 0 --plot=a.png
  gossip start-network file edges.txt --protocol rumor --param fanout=2`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			started := time.Now()
			opts.Network, opts.Progress = c.network, c.readyProgress()
			if opts.ReadyTimeout < 0 {
				return problem.Usagef("--timeout cannot be negative").
					WithHint("leave it out, and it depends on the number of nodes")
			}
			if opts.resume {
				return runResume(cmd, c, &opts, started)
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
	fs.VarP(human.IntFlag(&opts.nodes, 16, 1, topology.MaxNodes), "num-nodes", "n", "number of nodes")
	plot := fs.VarPF(&opts.plot, "plot", "P", "draw the network; write --plot=FILE")
	plot.NoOptDefVal = plotDefault
	opts.topology.addFlags(fs)
	opts.protocol.AddFlags(fs)
	addLinkFlags(fs, &opts.latency, &opts.between, &opts.loss)
	fs.Var(human.IntFlag(&opts.PortsOrigin, 7000, 0, 65534), "ports-origin",
		"node 1 gets the port after this; 0 finds free ones")
	fs.StringVar(&opts.Host, "host", "127.0.0.1", "`address` to listen on")
	c.addListFlags(cmd)
	fs.BoolVar(&opts.foreground, "foreground", false, "stay, and stop the network on Ctrl-C")
	fs.DurationVar(&opts.ReadyTimeout, "timeout", 0,
		"longest start (default 10s and 20ms a node)")
	fs.Var(human.SizeFlag(&opts.storeLimit, 512<<20), "store-limit",
		"what each node may store")
	nodecmd.AddRetainFlag(fs, &opts.retain)
	nodecmd.AddGraceFlag(fs, &opts.grace)
	fs.StringArrayVar(&opts.tags, "tag", nil, "a `tag`, like 1..4:role=cache; repeatable")
	fs.StringVar(&opts.values, "values", "ids", "`inputs` of a mean: uniform:0..100, a file")
	fs.Lookup("values").DefValue = "" // it would take another line
	fs.BoolVar(&opts.Durable, "durable", false, "keep messages and keys on disk")
	fs.BoolVar(&opts.resume, "resume", false, "bring a durable network back as it was")
	fs.BoolVar(&opts.open, "open", false, "serve everybody, not only you and root")
	opts.placement.addFlags(cmd)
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
	if err := o.plot.checkArgs(args); err != nil {
		return file, err
	}
	if net.ParseIP(o.Host) == nil && o.Host != "localhost" {
		return file, problem.Usagef("--host must be an address of this machine, and %q is none", o.Host).
			WithHint("127.0.0.1 is the default; 0.0.0.0 listens everywhere; --slices names other machines")
	}
	o.TLS = !node.IsLoopback(o.Host) && !o.open
	if o.Placement, err = o.placement.parse(c, given); err != nil {
		return file, err
	}
	if o.Hosts() > 0 && !given("ports-origin") {
		o.PortsOrigin = 0 // others use these machines too, and node 400 would get the port of a slice
	}
	if file, err = o.plot.graphFile(c.network); err != nil {
		return file, err
	}
	o.Protocol, o.Params = protocol.Info().Name, o.protocol.Params.Values()
	o.Membership = protocol.Membership().Name
	o.NodeArgs = []string{"--store-limit", human.FormatSize(o.storeLimit)}
	if o.retain > 0 {
		o.NodeArgs = append(o.NodeArgs, "--retain", o.retain.String())
	}
	if o.grace > 0 {
		o.NodeArgs = append(o.NodeArgs, "--grace", o.grace.String())
	}
	if o.open {
		o.NodeArgs = append(o.NodeArgs, "--open")
	}
	o.Links = []cluster.Fault{cluster.Latency(o.latency), cluster.LatencyBetween(o.between),
		cluster.Loss(o.loss)}
	o.Spec, o.Graph, err = o.topology.layOut(args, o.nodes, given("num-nodes"), o.Hosts())
	if err != nil {
		return file, err
	}
	o.OwnArgs = make(map[int][]string)
	if given("values") {
		err = o.passValues(protocol.Info())
	}
	return file, cmp.Or(err, o.passTags())
}

// passValues gives each node its input.
func (o *startNetworkOptions) passValues(protocol gossip.ProtocolInfo) error {
	if !protocol.Aggregates {
		return problem.Usagef("protocol %s computes nothing, so --values has no meaning", protocol.Name).
			WithHint("add --protocol pushsum")
	}
	values, err := experiment.ReadValues(o.values)
	inputs, n := values.ForNodes(o.Graph.Len(), o.Spec.Seed), o.Graph.Len()
	if inputs != nil && len(inputs) != n {
		return problem.Usagef("%s has %s for %s", o.values,
			human.Amount(len(inputs), "value"), human.Amount(n, "node")).
			WithHint("a number in each line, the first for node 1")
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
		which, tag, _ := strings.Cut(text, ":")
		ids, err := fault.ParseIDs(which, o.Graph.Len())
		for i := 0; i < len(ids) && err == nil; i++ {
			tags[ids[i]], err = nodecmd.AddTag(tags[ids[i]], tag)
		}
		if err != nil {
			return problem.Usagef("--tag %s: %v", text, err).
				WithHint("write it like 1..4:role=cache, or all:zone=a")
		}
	}
	for id := range tags {
		for _, tag := range tags[id] {
			o.OwnArgs[id] = append(o.OwnArgs[id], "--tag="+tag)
		}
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
	opts.topology.noteSeedAndIDs(c, opts.Spec, opts.Graph)
	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), FileIDs: opts.Graph.FileIDs()}
	if err := printStarted(c, network.State(), result); err != nil {
		return err
	}
	plotErr := file.save(network.State(), opts.Graph, render.Options{})
	if plotErr != nil {
		plotErr = fmt.Errorf("the network runs, but its picture was not written: %w", plotErr)
		plotErr = problem.WithHint(plotErr, "gossip plot draws a running network")
	}
	if opts.foreground {
		if plotErr != nil {
			c.note("warning: %s", human.Printable(plotErr.Error()))
		}
		return stayInForeground(ctx, c, network)
	}
	return plotErr
}

func runResume(cmd *cobra.Command, c *cli, opts *startNetworkOptions, started time.Time) error {
	allowed := strings.Fields("resume durable ports-origin foreground timeout quiet verbose")
	extra := cmd.Flags().Args()
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(allowed, f.Name) {
			extra = append(extra, "--"+f.Name)
		}
	})
	if len(extra) > 0 {
		return problem.Usagef("--resume brings a network back as it was, and cannot change it").
			WithHint("leave out " + human.Printable(strings.Join(extra, " ")))
	}
	stateDir, err := c.findStateDir()
	if err != nil {
		return err
	}
	network, damaged, err := stateDir.Resume(cmd.Context(), cluster.ResumeOptions{
		StartOptions: opts.StartOptions, MovePorts: cmd.Flags().Changed("ports-origin")})
	c.eraseProgress()
	if err != nil {
		return err
	}
	for _, d := range damaged {
		c.noteDamage(d.Node, d.What)
	}
	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), Damaged: damaged}
	if err := printStarted(c, network.State(), result); err != nil || !opts.foreground {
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
			show("%d of %s are ready", ready, human.Amount(total, "node"))
		}
	}
}

// printStarted completes a result with the nodes and their peers, and prints it.
func printStarted(c *cli, state cluster.State, r startNetworkResult) error {
	c.noteLoss(state)
	if state.KeyFile == "" {
		nodecmd.WarnIfOpenBeyondLoopback(c.err, state.Host)
	}
	r.Network, r.Topology, r.Membership = state.Network, state.Topology,
		cmp.Or(state.Membership, gossip.Static)
	if state.HasMembership() && !c.quiet {
		c.noteUnlessJSON("the nodes choose their peers by %s; gossip list-nodes shows them", state.Membership)
	}
	r.Protocol.Name, r.Protocol.Params = state.Settings()
	var nodes []cluster.NewPeers
	for _, node := range state.Nodes {
		peers := state.PeerIDs(node.ID)
		r.Nodes = append(r.Nodes, newStartedNode(&state, node, peers))
		nodes = append(nodes, cluster.NewPeers{ID: node.ID, Peers: peers})
	}
	err := errors.Join(c.printNodes(r, state, "Started", "Starting %s with", nodes), c.out.Flush())
	if err != nil {
		return problem.WithHint(fmt.Errorf("the network runs, but its nodes could not be listed: %w", err),
			"gossip stop-network -N "+c.network)
	}
	return nil
}

// addListFlags declares the flags for how much a command says about all nodes.
func (c *cli) addListFlags(cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&c.quiet, "quiet", "q", false, "print only warnings and errors")
	cmd.Flags().BoolVarP(&c.verbose, "verbose", "v", false, "list the nodes, even if there are many")
	cmd.MarkFlagsMutuallyExclusive("quiet", "verbose")
}

// printNodes prints a result as JSON, or its nodes with their peers: each after an intro with its name, or
// all in one line if they are many.
func (c *cli) printNodes(result any, of cluster.State, done, intro string, nodes []cluster.NewPeers) error {
	switch {
	case c.wantsJSON():
		return c.printJSON(result)
	case c.quiet:
		return nil
	}
	p := c.page(of)
	if len(nodes) >= 50 && !c.verbose {
		p.Printf("%s %d nodes: %s\n", done, len(nodes), topologyText(of.Topology))
		return nil
	}
	for _, node := range nodes {
		printPeers(p, fmt.Sprintf(intro, p.Name(node.ID)), node.Peers)
	}
	return nil
}

// stayInForeground waits until the user ends the command, and then stops the network. It also returns when
// another command has stopped the network.
func stayInForeground(ctx context.Context, c *cli, network *cluster.Network) error {
	c.note("the network runs until Ctrl-C")
	over, err := observe.AwaitEnd(ctx, network)
	if err != nil {
		return err
	}
	if over {
		c.note("the network was stopped by another command")
		return nil
	}
	// ctx has ended, so stopping needs another context.
	if err := network.Stop(context.WithoutCancel(ctx)); err != nil {
		return err
	}
	return c.print(stopNetworkResult{Stopped: []string{c.network}})
}
