package nodecmd

import (
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/real/node"
)

// Options are the command line of a node.
type Options struct {
	node.Config
	Settings *settings.Given // the flags that package settings declares; a command may add to them before Run
	StateDir string          // the state directory with the default key; empty means statedir.DefaultRoot

	open     OpenFlag
	signing  signingFlags
	data     dataFlags
	logLevel slog.Level
	inherit  bool // the node was spawned, and inherits its resources; see package handover
	keyFile  string
	tls      bool

	notes []string // the notes on the settings; Check sets them
}

// NewOptions returns the defaults. The caller sets Network.
func NewOptions() *Options {
	cfg := node.DefaultConfig()

	// If a test makes commands wait longer for a node, nodes must also wait longer for a peer, or a peer that waits for
	// a CPU would confirm no message. The node must still give up well before the command does.
	cfg.StallTime = max(cfg.StallTime, statedir.RaisedStallTimeout()/4)
	return &Options{Config: cfg}
}

// RequiredFlags lists the flags that have no default.
func RequiredFlags() []string { return []string{"id", "listen"} }

// AddFlags declares the flags of a node.
func (o *Options) AddFlags(fs *pflag.FlagSet) {
	fs.Var(flags.Int(&o.ID, 0, 1, gossip.MaxNodeID), "id",
		"`ID` of this node, a positive integer (required)")
	fs.StringVar(&o.Addr, "listen", "", "`address` to listen on, as HOST:PORT (required)")
	fs.Func("peer", "`peer` to link to, as ID=HOST:PORT[@WEIGHT]; can be repeated\n"+
		"append ,outbound or ,inbound if the protocol cares which side opened the link", o.addPeer)

	o.Settings = settings.Bind(fs, settings.NodeProcess)
	const valueUsage = "`number` that this node contributes if the protocol computes a mean (default: its ID)"
	fs.Func("value", valueUsage, func(text string) error {
		x, err := ParseInput(text)
		o.Value = &x
		return err
	})
	o.data.addTo(fs)
	AddTagFlag(fs, &o.Tags, "tag of this node, as `NAME=VALUE`; can be repeated")
	AddSubscribeFlag(fs, &o.Topics)

	fs.StringVar(&o.StartID, "run", "",
		"`token` shared by all nodes of a network, which keeps different networks apart; not a secret")
	fs.Var(flags.Int(&o.MaxNodes, gossip.DefaultMaxNodes, 1, gossip.MaxNodeID), "max-nodes",
		"highest node `ID` allowed in the network; must be the same on every node")
	fs.Var(flags.Int(&o.Nodes, o.Nodes, 1, gossip.MaxNodeID), "num-nodes",
		"`number` of nodes in the network, used to limit path lengths and to deal --data; must be the same on "+
			"every node")

	fs.StringVar(&o.keyFile, "key-file", "",
		"`file` with the network's secret key, for TLS or for signing UDP packets")
	fs.BoolVar(&o.tls, "tls", false, "use TLS even on a loopback address; requires --key-file")
	o.open.AddTo(fs)
	o.signing.addTo(fs)

	fs.StringVar(&o.DurableDir, "durable", "",
		"store messages, shared state, peers and subscriptions on disk in this `directory`")
	fs.Var(flags.Size(&o.TextLimit, o.TextLimit), "text-limit", "maximum `size` of a message's text")
	fs.Var(flags.Size(&o.OutboxLimit, o.OutboxLimit), "outbox-limit",
		"maximum `size` of the send queue for each peer; messages that do not fit are sent later")
	fs.Var(flags.Int(&o.MaxConnections, o.MaxConnections, 1, 1<<20), "max-connections",
		"maximum `number` of client connections; a new connection beyond that replaces the longest idle one")

	fs.TextVar(&o.logLevel, "log-level", slog.LevelInfo,
		"minimum `level` to log: debug, info, warn or error")
	fs.BoolVar(&o.inherit, "inherit", false, "use the resources inherited from start-network")
	_ = fs.MarkHidden("inherit") // fails only for an unknown flag
}

// AddSubscribeFlag declares --subscribe for one node.
func AddSubscribeFlag(fs *pflag.FlagSet, topics *[]string) {
	fs.Func("subscribe", "`topic` that the node subscribes to; can be repeated", func(topic string) error {
		*topics = append(*topics, topic)
		return gossip.CheckTopic(topic)
	})
}

// addPeer reads a peer, ID=HOST:PORT[@WEIGHT][,DIRECTION].
func (o *Options) addPeer(arg string) error {
	idText, rest, ok := strings.Cut(arg, "=")
	id, err := text.ParseNode(idText)
	if !ok || err != nil {
		return errors.New("it must be ID=HOST:PORT, such as 2=127.0.0.1:9002")
	}

	rest, direction, isDirected := strings.Cut(rest, ",")
	addr, weightText, isWeighted := strings.Cut(rest, "@")
	if err := node.CheckAddr(addr); err != nil {
		return fmt.Errorf("the address %q %w", addr, err)
	}
	peer := wire.Peer{ID: id, Addr: addr, Direction: wire.Direction(direction)}
	if isDirected && (direction == "" || !peer.Direction.Valid()) {
		return fmt.Errorf("the direction %q must be outbound or inbound; repeat --peer for several peers", direction)
	}

	if isWeighted {
		const low, high = wire.MinWeight, wire.MaxWeight
		peer.Weight, err = strconv.ParseFloat(weightText, 64)
		inRange := peer.Weight >= low && peer.Weight <= high // false for NaN
		if err != nil || !inRange {
			return fmt.Errorf("the weight %q must be a number from %g to %g", weightText, low, high)
		}
	}
	o.Peers = append(o.Peers, peer)
	return nil
}

// applySettings copies o.Settings into the configuration of the node. It returns notes for the user about settings
// that were adapted or have no effect.
func (o *Options) applySettings() (notes []string, err error) {
	if o.Protocol, err = o.Settings.Protocol(); err != nil {
		return nil, err
	}

	network := &settings.Network{Protocol: o.Protocol}
	o.Settings.Apply(network, nil)
	o.signing.isSigned = network.Node.Signed
	o.Compress = network.Node.Compress
	o.NoSpares = network.Node.NoSpares
	o.StoreLimit = network.Node.StoreLimit
	o.Retain = network.Node.Retain
	o.Grace = network.Node.Grace

	for _, a := range o.Protocol.Adaptations() {
		notes = append(notes, a.String())
	}
	unusedNotes, err := o.Settings.Check(network)
	return append(notes, unusedNotes...), err
}
