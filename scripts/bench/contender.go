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

	"gossip/internal/catalog"
	"gossip/internal/cluster"
	"gossip/internal/gossip"
	"gossip/internal/load"
	"gossip/topology"
)

// The contenders that others are compared with.
const (
	reference = "raw"
	library   = "libp2p"
)

const (
	// memberlistRate is the messages/s that 16 nodes of memberlist can carry. It was found by trying.
	memberlistRate = 4000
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

	isFull bool          // all its nodes know each other
	settle time.Duration // between the start of its network and the first message
	// rate is the messages/s of its load. If it is 0, the clients send as fast as the nodes acknowledge.
	rate float64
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
		lingering(5 * time.Millisecond),
		durable,
		encrypted,
		gossipsub,
		{name: library, title: "go-libp2p-pubsub", module: "scripts/libp2p", settle: meshTime},
		{name: "memberlist", title: "memberlist", module: "scripts/memberlist", isFull: true, rate: memberlistRate},
	}
}

// protocol returns a protocol of gossip with its defaults.
func protocol(name string) contender {
	return contender{name: name, title: "`" + name + "`", options: cluster.StartOptions{Protocol: name}}
}

// lingering returns dedup with a linger.
func lingering(linger time.Duration) contender {
	return contender{name: "dedup/" + linger.String(), title: "`dedup`, `linger=" + linger.String() + "`",
		options: cluster.StartOptions{Protocol: "dedup", Params: map[string]string{"linger": linger.String()}}}
}

// chooseContenders returns the reference and the named contenders or protocols, or all contenders if no name is
// given.
func chooseContenders(names []string) ([]contender, error) {
	all := contenders()
	if len(names) == 0 {
		return all, nil
	}
	var known []string
	for _, c := range all {
		known = append(known, c.name)
	}
	for _, name := range names {
		spreads := func(p gossip.ProtocolInfo) bool { return p.Name == name && p.SpreadsMessages() }
		switch {
		case slices.Contains(known, name):
		case slices.ContainsFunc(catalog.Protocols(), spreads):
			all, known = append(all, protocol(name)), append(known, name)
		default:
			return nil, fmt.Errorf("-contenders: unknown contender %q; use a protocol that spreads messages, or %s",
				name, strings.Join(known, ", "))
		}
	}
	isLeftOut := func(c contender) bool { return c.name != reference && !slices.Contains(names, c.name) }
	return slices.DeleteFunc(all, isLeftOut), nil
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
	if _, err := output(command(ctx, "go", "list", "-C", c.module, "-deps", ".")); err != nil {
		return fmt.Errorf("%w: %w", errUnavailable, err)
	}
	c.command = []string{filepath.Join(dir, c.name)}
	_, err := output(command(ctx, "go", "build", "-C", c.module, "-o", c.command[0], "."))
	return err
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
