package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/cluster"
	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/node"
	"gossip/internal/problem"
	"gossip/internal/secure"
	"gossip/internal/wire"
	"gossip/topology"
)

type nodeOptions struct {
	node.Config
	protocol protocolArgs
	logLevel slog.Level
	inherit  bool
	keyFile  string
	tls      bool
}

func newNodeCommand(c *cli) *cobra.Command {
	o := nodeOptions{Config: node.DefaultConfig()}
	cmd := &cobra.Command{
		Use:   "node --id ID --listen HOST:PORT [--peer ID=HOST:PORT]...",
		Short: "Run one node in the foreground",
		Long: `
Run one node of a network in the foreground, by hand or under any process manager. start-network runs one
such process for each node. The node logs to standard error. On SIGTERM, Ctrl-C or the request /STOP it
first hands on what it accepted, and then ends.

Two nodes are linked when each names the other as a --peer. Both must speak the same protocol. The weight
of a peer, 1 unless given, is for protocols with peers=weighted.

With a --membership one --peer that runs is enough to join. Nodes that share a --key-file use UDP, too.

The node serves only the user who runs it, and root. Beyond loopback it serves those who prove its
--key-file, over TLS and without UDP. With --open it serves everybody.

` + exitStatus(exitBusy),
		Example: `  gossip node --id 1 --listen 127.0.0.1:9001 --peer 2=127.0.0.1:9002
  gossip node --id 2 --listen 127.0.0.1:9002 --peer 1=127.0.0.1:9001
  gossip node --id 3 --listen 127.0.0.1:9003 --protocol averaging --value 36.6`,
		Args: wants(),
		RunE: func(cmd *cobra.Command, _ []string) error { return runNode(cmd.Context(), c, o) },
	}
	o.addFlags(cmd.Flags())
	registerProtocolCompletions(cmd)
	for _, name := range []string{"id", "listen"} {
		_ = cmd.MarkFlagRequired(name) // the flag is there
	}
	return cmd
}

func (o *nodeOptions) addFlags(fs *pflag.FlagSet) {
	fs.Var(human.IntFlag(&o.ID, 0, 1, gossip.MaxNodeID), "id", "`number` of the node")
	fs.StringVar(&o.Addr, "listen", "", "`address` to listen on, as host:port")
	fs.Func("peer", "a `peer`, as ID=HOST:PORT[@WEIGHT]; repeat for each", o.addPeer)
	o.protocol.addFlags(fs)
	fs.Func("value", "`number` to average (default its id)", func(text string) error {
		x, err := parseInput(text)
		o.Value = &x
		return err
	})
	addTagFlag(fs, &o.Tags, "a tag, as `NAME=VALUE`; repeat for each")
	fs.StringVar(&o.StartID, "run", "", "`token` that all nodes of the network share")
	fs.Var(human.IntFlag(&o.MaxNodes, gossip.DefaultMaxNodes, 1, gossip.MaxNodeID), "max-nodes",
		"largest `number` of a node, the same at every node")
	fs.Var(human.IntFlag(&o.Nodes, o.Nodes, 1, gossip.MaxNodeID), "num-nodes",
		"`number` of nodes, the same at every node; bounds paths")
	fs.StringVar(&o.keyFile, "key-file", "", "`file` with the key of the network")
	fs.BoolVar(&o.tls, "tls", false, "use TLS also on loopback")
	fs.BoolVar(&o.Open, "open", false, "serve everybody")
	fs.StringVar(&o.DurableDir, "durable", "", "keep messages and state in this `directory`")
	addRetainFlag(fs, &o.Retain)
	addGraceFlag(fs, &o.Grace)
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

func addRetainFlag(fs *pflag.FlagSet, retain *time.Duration) {
	fs.Func("retain", "forget messages of this `age`, like 10m", func(text string) (err error) {
		if *retain, err = time.ParseDuration(text); err != nil || *retain != 0 && *retain < time.Second {
			return errors.New("it must be a time of 1s or more, like 10m, or 0 to keep all")
		}
		return nil
	})
}

// noteOpen warns about --open at an address that other machines can reach.
func (c *cli) noteOpen(host string) {
	if !node.IsLoopback(host) {
		c.note("warning: everybody who can reach %s can read, change and stop the network", host)
	}
}

// addPeer reads a peer, ID=HOST:PORT[@WEIGHT].
func (o *nodeOptions) addPeer(text string) error {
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

// gcNode is by how many percent the memory of a node may grow before garbage is collected. A node keeps
// nearly all that it gets, so there is little garbage: twice the usual growth saves a fifth of the CPU time
// under load.
const gcNode = 200

func runNode(ctx context.Context, c *cli, o nodeOptions) error {
	protocol, err := o.protocol.parse()
	if err != nil {
		return err
	}
	if info := protocol.Info(); o.Value != nil && !info.Aggregates {
		return problem.Usagef("--value is for a protocol that aggregates, and %s does not", info.Name).
			WithHint("leave it out, or choose one: gossip describe-protocol")
	}
	o.Protocol, o.Network, o.Version = protocol, c.network, version
	if err := o.readKey(); err != nil {
		return err
	}
	o.logTo(c.err)
	c.setGCPercent(gcNode)
	if o.inherit {
		return runSpawned(ctx, o)
	}
	if o.Listener, err = listen(ctx, o.Addr); err != nil {
		return err
	}
	o.Addr = o.Listener.Addr().String()
	if o.Key != nil {
		if o.Datagrams, err = new(net.ListenConfig).ListenPacket(ctx, "udp", o.Addr); err != nil {
			return errors.Join(listenError(err, o.Addr), o.Listener.Close())
		}
	}
	n, err := node.New(o.Config)
	if err != nil {
		return errors.Join(problem.AsUsage(err), o.Listener.Close())
	}
	if o.Open {
		c.noteOpen(o.Listener.Addr().(*net.TCPAddr).IP.String())
	}
	return n.Run(ctx)
}

// readKey reads the key, which is either for TLS or for datagrams.
func (o *nodeOptions) readKey() (err error) {
	host, _, _ := net.SplitHostPort(o.Addr)
	switch {
	case o.keyFile == "" && o.tls:
		return problem.Usagef("--tls needs a --key-file")
	case o.keyFile == "":
		return nil
	case o.tls || !o.Open && !node.IsLoopback(host):
		o.TLS, err = secure.ReadKey(o.keyFile)
	default:
		o.Key, err = readInput(o.keyFile, 4<<10)
	}
	if err != nil {
		return problem.Usagef("--key-file: %v", err).
			WithHint("make one: (umask 77; head -c 32 /dev/urandom > key)")
	}
	return nil
}

func (o *nodeOptions) logTo(w io.Writer) {
	o.Log = slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: o.logLevel}))
}

// listen opens the port of --listen. If that is 0, the system chooses one.
func listen(ctx context.Context, addr string) (net.Listener, error) {
	if _, _, err := net.SplitHostPort(addr); err != nil {
		return nil, problem.Usagef("--listen %q is not host:port", addr).
			WithHint("write it like 127.0.0.1:7001")
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", addr)
	if err != nil {
		return nil, listenError(err, addr)
	}
	return listener, nil
}

func listenError(err error, addr string) error {
	failed := problem.Wrap(err, "listen on %s", addr)
	failed.Hint = "choose another port, or 0 for any that is free"
	if errors.Is(err, syscall.EADDRINUSE) {
		failed.Kind = problem.Busy
	}
	return failed
}

// runSpawned runs a node for start-network or compare, and reports when it is ready. If the starter dies
// before it has recorded the node, the node ends, because nobody else knows of it.
func runSpawned(ctx context.Context, o nodeOptions) error {
	in, err := cluster.TakeOver()
	if err != nil {
		return err
	}
	o.Listener = in.Listener
	o.logTo(in.Log())
	if o.Protocol.HasMembership() {
		o.Datagrams, o.Peers, err = in.ForMembership(o.TLS == nil)
	}
	if err := cmp.Or(err, o.Validate()); err != nil {
		return in.Failed(err)
	}
	signals := ctx // ends when a signal asks the node to end
	ctx, cancel := context.WithCancelCause(signals)
	defer cancel(nil)
	abandon := func(err error) { cancel(fmt.Errorf("%w: %w", node.ErrAbandoned, err)) }
	go func() {
		if err := in.Released(); err != nil {
			abandon(err)
		}
	}()
	if in.IsSuccessor() {
		if o.Peers, err = in.AwaitTurn(ctx); err != nil {
			return err
		}
	}
	o.NotBefore = in.Now()
	n, err := node.New(o.Config)
	if err == nil && o.Protocol.HasMembership() {
		err = in.AwaitOthers()
	}
	if err != nil {
		return in.Failed(err)
	}
	go func() {
		if down := n.Ready(ctx); len(down) > 0 {
			return // the node is ending
		}
		if err := in.Ready(); err != nil {
			abandon(err)
		}
	}()
	err = n.Run(ctx)
	if signals.Err() == nil { // the starter may have died
		err = errors.Join(context.Cause(ctx), err)
	}
	return err
}
