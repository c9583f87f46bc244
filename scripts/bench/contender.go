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

// The contenders that others are compared with.
const (
	reference = "raw"
	library   = "libp2p"
)

const (
	// memberlistCapacity is 4,000 messages/s with 16 nodes. It was found by trying.
	memberlistCapacity = 64_000
	// steadyFactor is for contender.isSteadied.
	steadyFactor = 5
	// meshTime is enough for every node of GossipSub to have a heartbeat after its links are up.
	meshTime = 1500 * time.Millisecond
)

// errUnavailable means that the modules of a library can be neither found nor downloaded.
var errUnavailable = errors.New("its modules could not be downloaded")

// A contender is a program or a protocol that spreads messages: a row of a comparison.
type contender struct {
	name  string // on the command line
	title string // on the page

	options cluster.StartOptions // of a network of gossip
	module  string               // the directory of a library's node program
	command []string             // starts a node of another program, given its ID; see prepare

	// isSteadied says that it gets steadyFactor times the repetitions, because the ratios of single ones differ by
	// a third.
	isSteadied bool

	isFull bool          // all its nodes know each other
	settle time.Duration // between the start of its network and the first message
	// rate is the messages/s of its load. If it is 0, the clients send as fast as the nodes acknowledge.
	rate float64
	// capacity, divided by the nodes, is the rate for a contender that loses messages when overloaded.
	capacity float64
}

// A network is the running network of a contender.
type network interface {
	load.Network
	Stop(ctx context.Context) error
}

// contenders returns the rows of the section throughput. They run in this order.
func contenders() []contender {
	gossipsub, durable, encrypted := protocol("gossipsub"), protocol("flood"), protocol("flood")
	gossipsub.settle = meshTime
	durable.name, durable.title, durable.options.Durable = "flood/durable", "`flood`, `--durable`", true
	encrypted.name, encrypted.title, encrypted.options.TLS = "flood/tls", "`flood` with TLS", true
	return []contender{
		protocol("dedup"),
		{name: reference, title: "`raw`"},
		protocol("flood"),
		protocol("plumtree"),
		protocol("rumor"),
		protocol("hybrid"),
		protocol("antientropy"),
		lingering("dedup", 5*time.Millisecond),
		durable,
		encrypted,
		gossipsub,
		{name: library, title: "go-libp2p-pubsub", module: "scripts/libp2p", settle: meshTime},
		{name: "memberlist", title: "memberlist", module: "scripts/memberlist", isFull: true,
			capacity: memberlistCapacity},
	}
}

// protocol returns a protocol of gossip with its defaults.
func protocol(name string) contender {
	return contender{name: name, title: "`" + name + "`", options: cluster.StartOptions{Protocol: name}}
}

// lingering returns a protocol with a linger.
func lingering(name string, linger time.Duration) contender {
	return contender{name: name + "/" + linger.String(), title: "`" + name + "`, `linger=" + linger.String() + "`",
		options: cluster.StartOptions{Protocol: name, Params: map[string]string{"linger": linger.String()}}}
}

// chooseContenders returns the reference and the named contenders or protocols, or all contenders if no name is
// given.
func chooseContenders(names []string) ([]contender, error) {
	all := contenders()
	if len(names) == 0 {
		for i := range all {
			all[i].isSteadied = slices.Contains([]string{"dedup", reference, "flood"}, all[i].name)
		}
		return all, nil
	}
	chosen := map[string]bool{reference: true}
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

// contenderNamed returns a row of contenders, or any protocol that spreads messages, with an optional linger.
func contenderNamed(name string) (contender, error) {
	var known []string
	for _, c := range contenders() {
		if c.name == name || c.name == "memberlist" && name == "memberlist-fast" { // its name in release 8fedcfe
			return c, nil
		}
		known = append(known, c.name)
	}
	protocolName, suffix, hasLinger := strings.Cut(name, "/")
	linger, err := time.ParseDuration(suffix)
	spreads := func(p gossip.ProtocolInfo) bool { return p.Name == protocolName && p.SpreadsMessages() }
	switch {
	case !slices.ContainsFunc(catalog.Protocols(), spreads), hasLinger && (err != nil || linger < 0):
		return contender{}, fmt.Errorf("unknown contender %q; use a protocol that spreads messages, or %s",
			name, strings.Join(known, ", "))
	case hasLinger:
		return lingering(protocolName, linger), nil
	}
	return protocol(name), nil
}

// prepare sets the command of a contender that is another program. It builds that of a library in dir.
func (c *contender) prepare(ctx context.Context, dir string) error {
	if c.name == reference {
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

// findModules downloads what the module of a library needs.
func findModules(ctx context.Context, module string) error {
	if _, err := output(command(ctx, "go", "list", "-C", module, "-deps", "-test", ".")); err != nil {
		return fmt.Errorf("%w: %w", errUnavailable, err)
	}
	return nil
}

// start starts a network with the graph g, or one of the same size in which all nodes know each other.
func (c contender) start(ctx context.Context, home cluster.StateDir, g *topology.Graph) (network, error) {
	if c.command == nil {
		return startOurs(ctx, home, g, c.options)
	}
	if c.isFull {
		var err error
		if g, err = topology.Generate(topology.Spec{Kind: topology.Full, N: g.Len()}); err != nil {
			return nil, err
		}
	}
	return startForeign(ctx, g, c.command...)
}
