package everyday

import (
	"context"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/core/tag"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/real/node"
)

// startNetworkOptions are the arguments and flags of start-network. parse turns them into the StartOptions.
type startNetworkOptions struct {
	cluster.StartOptions

	network    netspec.NetworkArgs
	placement  placementArgs
	plot       plotfile.GraphFlag
	tags       []string // the values of --tag, each NODES:NAME=VALUE
	subscribe  []string // the values of --subscribe, each TOPIC[=NODES]
	open       nodecmd.OpenFlag
	resume     bool
	foreground bool

	// parse sets these fields.
	started      time.Time      // when the command began
	plotFile     plotfile.Graph // the file of --plot
	resumesSaved bool           // --resume is for a saved network, and does not start a new one
	given        settingTexts   // if resumesSaved, the settings that must match those of that network
}

func (o *startNetworkOptions) addFlags(cmd *cobra.Command, c *running.Command) {
	fs := cmd.Flags()
	o.network.AddTo(cmd, settings.StartNetwork)
	netspec.ExplainRefusals(cmd, settings.StartNetwork)
	plot := fs.VarPF(&o.plot, "plot", "P",
		"plot the topology to FILE (.svg, .png or .pdf); --plot alone writes "+plotfile.DefaultName)
	plot.NoOptDefVal = plotfile.DefaultName

	fs.Var(flags.Int(&o.PortsOrigin, 7000, 0, 65534), "ports-origin",
		"base `port`: node N listens on this port plus N; 0 picks free ports")
	fs.StringVar(&o.Host, "host", "127.0.0.1", "IP `address` that the nodes listen on")

	netprint.AddListFlags(c, cmd)
	fs.BoolVar(&o.foreground, "foreground", false, "stay in the foreground, and stop the network on Ctrl-C")
	fs.DurationVar(&o.ReadyTimeout, "timeout", 0,
		"maximum time to wait for the nodes to start (default: 10s, plus 20ms per node and 1ms per link)")

	fs.StringArrayVar(&o.tags, "tag", nil,
		"`tag` for a set of nodes, as NODES:NAME=VALUE, such as 1..4:role=cache; can be repeated")
	fs.StringArrayVar(&o.subscribe, "subscribe", nil,
		"subscribe nodes to a `topic`, as TOPIC for all nodes or TOPIC=NODES, such as blocks=1..4 or "+
			"blocks=30%; can be repeated")

	fs.BoolVar(&o.Durable, "durable", false,
		"store messages and shared state on disk, so that they survive a restart")
	fs.BoolVar(&o.resume, "resume", false, "restart a durable network with its saved settings and data")
	o.open.AddTo(fs)
	o.placement.addFlags(cmd)

	settings.MarkEveryday(fs, "plot", "ports-origin")
	sections := map[settings.Section]string{
		settings.WorkloadSection: "subscribe tag *",
		settings.LinkSection:     "* ports-origin host open",
		settings.StorageSection:  "durable resume *",
		settings.RunSection:      "scenario * foreground timeout",
		settings.OutputSection:   "plot quiet verbose",
	}
	clusterFlags := helppage.FlagGroup{
		Title: "Cluster Flags:",
		Flags: "slices key-file on hosts node-pool program host-memory print-job",
	}
	helppage.GroupFlags(cmd, netspec.FlagGroups(sections, clusterFlags)...)
	complete.Register(cmd, map[string]complete.Func{"plot": complete.Files(plotfile.GraphEndings()...)})
}

// parseNew is parse for a new network. It fills in the StartOptions.
func (o *startNetworkOptions) parseNew(ctx context.Context, c *running.Command, args []string) (err error) {
	if err := o.parseHosts(c); err != nil {
		return err
	}
	if o.plotFile, err = o.plot.File(c.Network); err != nil {
		return err
	}

	if err := o.network.Read(ctx, args, o.Hosts()); err != nil {
		return err
	}
	if err := o.network.CheckOverwrite("--plot", o.plotFile.Path); err != nil {
		return err
	}

	o.passSettings()
	if o.Topics, o.Rules.Topics, err = chooseSubscribers(o.subscribe, o.Graph, o.Spec.Seed); err != nil {
		return err
	}
	return o.passTags()
}

// parseHosts decides where the nodes run, and which callers they accept.
func (o *startNetworkOptions) parseHosts(c *running.Command) (err error) {
	if net.ParseIP(o.Host) == nil && o.Host != "localhost" {
		return problem.Usagef("--host must be an IP address of this machine, not %q", o.Host).
			WithHint("the default is 127.0.0.1; use 0.0.0.0 for all interfaces, or --slices for other machines")
	}
	if o.Placement, err = o.placement.parse(c, o.network.IsGiven); err != nil {
		return err
	}

	// GOSSIP_OPEN can stand in for --open, but only for nodes on the loopback address of this machine.
	o.Open = o.open.IsSet()
	if o.Hosts() == 0 && node.IsLoopback(o.Host) {
		if o.Open, err = o.open.OnLoopback(c.Getenv); err != nil {
			return err
		}
	}
	o.TLS = !node.IsLoopback(o.Host) && !o.Open

	if o.Hosts() > 0 && !o.network.IsGiven("ports-origin") {
		// Use free ports, for two reasons. Other users share the hosts. And slices listen on port 7400, which the
		// default origin of 7000 would give to node 400.
		o.PortsOrigin = 0
	}
	return nil
}

// passSettings copies the parsed settings of the network into the StartOptions.
func (o *startNetworkOptions) passSettings() {
	setup := o.network.Setup
	o.Spec = setup.Topology
	o.Graph = o.network.Graph
	o.Node = setup.Node
	o.Links = setup.Links
	if o.network.HasSeed() {
		o.Seed = new(o.Spec.Seed)
	}

	o.Protocol = setup.Protocol.Info().Name
	o.Membership = setup.Protocol.Membership().Name
	o.Params = o.network.Params.Values()

	o.Data = setup.Data
	o.OwnArgs = make(map[int][]string) // the arguments that differ between the nodes, by node ID
	for i, value := range setup.Values.ForNodes(o.Graph.Len(), o.Spec.Seed) {
		o.OwnArgs[o.Graph.ID(i)] = []string{record.InputArg(value)}
	}
	if setup.Values.Uniform {
		o.Rules.Inputs = &record.Range{Low: setup.Values.Low, High: setup.Values.High}
	}
}

// passTags adds the tags of --tag to the arguments of their nodes. If a node gets two tags with the same name, the last
// one wins.
func (o *startNetworkOptions) passTags() error {
	tags := make(map[int][]string) // the tags of each node, by node ID
	for _, arg := range o.tags {
		nodes, newTag := cutTag(arg)
		ids, err := o.taggedNodes(arg, nodes, newTag)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if tags[id], err = tag.Add(tags[id], newTag); err != nil {
				return invalidTagError(arg, err)
			}
		}
		if fault.MeansAll(nodes) {
			o.Rules.Tags, _ = tag.Add(o.Rules.Tags, newTag) // each node has accepted these tags, and perhaps more
		}
	}

	for id := range tags {
		o.OwnArgs[id] = append(o.OwnArgs[id], record.TagArgs(tags[id])...)
	}
	return nil
}

// taggedNodes returns the nodes of the value arg of --tag, whose parts are nodes and newTag. As for the topics of
// --subscribe, each tag draws with a seed of its own.
func (o *startNetworkOptions) taggedNodes(arg, nodes, newTag string) ([]int, error) {
	fileNames := nodename.FromFile(o.Graph.FileInfo())
	if _, isDrawn := fault.ParseDraw(nodes, fileNames); isDrawn {
		all := slices.Collect(o.Graph.IDs())
		ids, _, err := fault.ChooseNodes(nodes, fileNames, all, fault.DegreesIn(o.Graph), seedFor(newTag, o.Spec.Seed))
		if err != nil {
			return nil, problem.Wrap(err, "--tag %s", arg)
		}
		return ids, nil
	}

	idList, err := fileNames.ReplaceNames(nodes, "all") // all is a keyword, not a name
	if err != nil {
		return nil, problem.Wrap(problem.AsUsage(err), "--tag %s", arg)
	}
	ids, err := fault.ParseIDs(idList, o.Graph.Len())
	if err != nil {
		return nil, invalidTagError(arg, err)
	}
	return ids, nil
}

func invalidTagError(arg string, err error) error {
	return problem.Usagef("--tag %s: %v", arg, err).
		WithHint("use NODES:NAME=VALUE, such as 1..4:role=cache or all:zone=a")
}

// cutTag splits NODES:NAME=VALUE at the first colon that is not part of the name of a node.
func cutTag(arg string) (nodes, tag string) {
	nodes = nodename.Split(arg, ":")[0]
	return nodes, strings.TrimPrefix(arg[len(nodes):], ":")
}
