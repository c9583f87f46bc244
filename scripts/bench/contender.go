package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/live/load"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// These are the names of the contenders that serve as baselines for the others.
const (
	referenceName = "raw"    // the minimal forwarder of package rawflood, called "the reference"
	libp2pName    = "libp2p" // go-libp2p-pubsub
)

const (
	// memberlistCapacity is the contender.capacity of memberlist: 4,000 messages/s with 16 nodes. It was found by
	// experiment.
	memberlistCapacity = 64_000
	// extraRunsFactor multiplies the number of runs of a contender that has extra runs.
	extraRunsFactor = 5
	// meshTime is long enough for every GossipSub node to run a heartbeat after its links are up.
	meshTime = 1500 * time.Millisecond
)

// errUnavailable means that the modules of a library can be neither found nor downloaded.
var errUnavailable = errors.New("its modules could not be downloaded")

// A contender is a program or a protocol that spreads messages: a row of a comparison.
type contender struct {
	name  string // the name on the command line
	title string // the name in the table, in Markdown

	options cluster.StartOptions // the options for starting the network, if the contender is a protocol of gossip
	module  string               // the directory of the node program, if the contender is a library
	command []string             // the command that starts a node, without the node ID; nil for a protocol of gossip

	// hasExtraRuns is set if the contender is measured extraRunsFactor times as often as the others. A contender needs
	// this if the ratio of its throughput to the reference's varies by a third from run to run.
	hasExtraRuns bool

	needsFullGraph bool          // all nodes know each other, so the network must be a complete graph
	settle         time.Duration // the time between the start of the network and the first message

	// rate is the load in messages/s. If it is 0, the clients send as fast as the nodes acknowledge.
	rate float64
	// capacity is the most deliveries per second that the contender can take, summed over all nodes. It is 0 unless the
	// contender loses messages when it is overloaded. The rate is limited to capacity divided by the number of nodes.
	capacity float64
}

// A network is the running network of a contender.
type network interface {
	load.Network
	Stop(ctx context.Context) error
}

// contenders returns the rows of the section "throughput", in the order in which they run.
func contenders() []contender {
	gossipsub := protocol("gossipsub")
	gossipsub.settle = meshTime

	durable := protocol("flood")
	durable.name = "flood/durable"
	durable.title = "`flood`, `--durable`"
	durable.options.Durable = true

	encrypted := protocol("flood")
	encrypted.name = "flood/tls"
	encrypted.title = "`flood` with TLS"
	encrypted.options.TLS = true

	return []contender{
		protocol("dedup"),
		{name: referenceName, title: "`raw`"},
		protocol("flood"),
		protocol("plumtree"),
		// In each cycle, a node sends all its rumors to the same peer, so under load many messages miss the same node.
		protocol("rumor"),
		protocol("hybrid"),
		protocol("antientropy"),
		lingering("dedup", 5*time.Millisecond),
		durable,
		encrypted,
		gossipsub,
		{name: libp2pName, title: "go-libp2p-pubsub", module: "scripts/libp2p", settle: meshTime},
		{name: "memberlist", title: "memberlist", module: "scripts/memberlist", needsFullGraph: true,
			capacity: memberlistCapacity},
	}
}

// protocol returns the contender for one of gossip's protocols with its default parameters.
func protocol(name string) contender {
	return contender{name: name, title: "`" + name + "`", options: cluster.StartOptions{Protocol: name}}
}

// lingering returns the contender for one of gossip's protocols with the parameter linger set.
func lingering(name string, linger time.Duration) contender {
	return contender{
		name:    name + "/" + linger.String(),
		title:   "`" + name + "`, `linger=" + linger.String() + "`",
		options: cluster.StartOptions{Protocol: name, Params: map[string]string{"linger": linger.String()}},
	}
}

// chooseContenders returns the reference and the named contenders, in the order in which they run. A name may also be a
// protocol that is not in contenders. If no name is given, it returns all contenders, and gives three of them extra
// runs.
func chooseContenders(names []string) ([]contender, error) {
	all := contenders()
	if len(names) == 0 {
		for i := range all {
			all[i].hasExtraRuns = slices.Contains([]string{"dedup", referenceName, "flood"}, all[i].name)
		}
		return all, nil
	}

	chosen := map[string]bool{referenceName: true}
	for _, name := range names {
		who, err := contenderNamed(name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(c contender) bool { return c.name == who.name }) {
			all = append(all, who)
		}
		chosen[who.name] = true
	}
	return slices.DeleteFunc(all, func(c contender) bool { return !chosen[c.name] }), nil
}

// contenderNamed returns the contender with the given name. Besides the names in contenders, it accepts any protocol
// that spreads messages, optionally with a linger, as in "dedup/5ms".
func contenderNamed(name string) (contender, error) {
	var known []string
	for _, c := range contenders() {
		isOldName := c.name == "memberlist" && name == "memberlist-fast" // its name in release 8fedcfe
		if c.name == name || isOldName {
			return c, nil
		}
		known = append(known, c.name)
	}

	protocolName, suffix, hasLinger := strings.Cut(name, "/")
	isProtocol := slices.ContainsFunc(catalog.Protocols(), func(p gossip.ProtocolInfo) bool {
		return p.Name == protocolName && p.SpreadsMessages()
	})
	linger, err := time.ParseDuration(suffix)
	hasBadLinger := hasLinger && (err != nil || linger < 0)
	if !isProtocol || hasBadLinger {
		return contender{}, fmt.Errorf("unknown contender %q; use a protocol that spreads messages, or %s",
			name, strings.Join(known, ", "))
	}

	if hasLinger {
		return lingering(protocolName, linger), nil
	}
	return protocol(name), nil
}

// prepare sets c.command if the contender is not a protocol of gossip. The nodes of the reference run this very
// program. For a library, prepare first builds the node program in dir.
func (c *contender) prepare(ctx context.Context, dir string) error {
	if c.name == referenceName {
		self, err := os.Executable()
		c.command = []string{self, rawNode}
		return err
	}
	if c.module == "" {
		return nil
	}

	if err := findModules(ctx, c.module); err != nil {
		return err
	}
	c.command = []string{filepath.Join(dir, c.name)}
	_, err := output(command(ctx, "go", "build", "-C", c.module, "-o", c.command[0], "."))
	return err
}

// findModules downloads the dependencies of the Go module in the given directory, unless they are in the cache. Listing
// the dependencies has that effect.
func findModules(ctx context.Context, module string) error {
	if _, err := output(command(ctx, "go", "list", "-C", module, "-deps", "-test", ".")); err != nil {
		return fmt.Errorf("%w: %w", errUnavailable, err)
	}
	return nil
}

// start starts a network of the contender with the graph g, or with a complete graph of the same size if it needs one.
func (c contender) start(ctx context.Context, home cluster.StateDir, g *topology.Graph) (network, error) {
	if c.command == nil {
		return startOurs(ctx, home, g, c.options)
	}
	if c.needsFullGraph {
		var err error
		if g, err = topology.Generate(topology.Spec{Kind: topology.Full, N: g.Len()}); err != nil {
			return nil, err
		}
	}
	return startForeign(ctx, g, c.command...)
}
