package nodecmd

import (
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/node"
	"gossip/internal/wire"
	"gossip/topology"
)

// Options are the command line of a node.
type Options struct {
	node.Config
	protocol ProtocolFlags
	logLevel slog.Level
	inherit  bool
	keyFile  string
	tls      bool
}

// NewOptions returns the defaults. The caller sets Network.
func NewOptions() *Options { return &Options{Config: node.DefaultConfig()} }

// RequiredFlags lists the flags that have no default.
func RequiredFlags() []string { return []string{"id", "listen"} }

// AddFlags declares the flags of a node.
func (o *Options) AddFlags(fs *pflag.FlagSet) {
	fs.Var(human.IntFlag(&o.ID, 0, 1, gossip.MaxNodeID), "id", "`number` of the node")
	fs.StringVar(&o.Addr, "listen", "", "`address` to listen on, as host:port")
	fs.Func("peer", "a `peer`, as ID=HOST:PORT[@WEIGHT]; repeat for each", o.addPeer)
	o.protocol.AddFlags(fs)
	fs.Func("value", "`number` to average (default its id)", func(text string) error {
		x, err := ParseInput(text)
		o.Value = &x
		return err
	})
	AddTagFlag(fs, &o.Tags, "a tag, as `NAME=VALUE`; repeat for each")
	fs.StringVar(&o.StartID, "run", "", "`token` that all nodes of the network share")
	fs.Var(human.IntFlag(&o.MaxNodes, gossip.DefaultMaxNodes, 1, gossip.MaxNodeID), "max-nodes",
		"largest `number` of a node, the same at every node")
	fs.Var(human.IntFlag(&o.Nodes, o.Nodes, 1, gossip.MaxNodeID), "num-nodes",
		"`number` of nodes, the same at every node; bounds paths")
	fs.StringVar(&o.keyFile, "key-file", "", "`file` with the key of the network")
	fs.BoolVar(&o.tls, "tls", false, "use TLS also on loopback")
	fs.BoolVar(&o.Open, "open", false, "serve everybody")
	fs.StringVar(&o.DurableDir, "durable", "", "keep messages and state in this `directory`")
	AddRetainFlag(fs, &o.Retain)
	AddGraceFlag(fs, &o.Grace)
	fs.Var(human.SizeFlag(&o.TextLimit, o.TextLimit), "text-limit", "`size` of the largest text")
	fs.Var(human.SizeFlag(&o.StoreLimit, o.StoreLimit), "store-limit",
		"`size` of all messages that the node stores")
	fs.Var(human.SizeFlag(&o.OutboxLimit, o.OutboxLimit), "outbox-limit",
		"`size` of what may wait for one peer; more is sent later")
	fs.Var(human.IntFlag(&o.MaxConnections, o.MaxConnections, 1, 1<<20), "max-connections",
		"`number` of clients; one more replaces the most silent")
	fs.TextVar(&o.logLevel, "log-level", slog.LevelInfo,
		"`level`: debug, info, warn or error")
	fs.BoolVar(&o.inherit, "inherit", false, "take over what start-network prepared")
	_ = fs.MarkHidden("inherit") // the flag is there
}

// addPeer reads a peer, ID=HOST:PORT[@WEIGHT].
func (o *Options) addPeer(text string) error {
	digits, rest, ok := strings.Cut(text, "=")
	id, err := human.ParseNode(digits)
	if !ok || err != nil {
		return errors.New("it must be the number of a node and its address, like 2=127.0.0.1:9002")
	}
	addr, digits, weighted := strings.Cut(rest, "@")
	if err := node.CheckAddr(addr); err != nil {
		return fmt.Errorf("the address %q %w", addr, err)
	}
	peer := wire.Peer{ID: id, Addr: addr}
	if weighted {
		const low, high = topology.MinWeight, topology.MaxWeight
		peer.Weight, err = strconv.ParseFloat(digits, 64)
		if err != nil || !(peer.Weight >= low && peer.Weight <= high) { // also refuses NaN
			return fmt.Errorf("the weight %q must be a number from %g to %g", digits, low, high)
		}
	}
	o.Peers = append(o.Peers, peer)
	return nil
}
