package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/keytls"
)

// Config describes one node. Start from DefaultConfig.
type Config struct {
	ID       int
	Addr     string       // the host:port at which other nodes reach this node
	Listener net.Listener // the listener on Addr; the node closes it
	Peers    []wire.Peer  // the static peers, or the contacts if the node has a membership

	Network string
	StartID string // the token of this start of the network; it keeps two networks apart, and is not secret
	Version string

	Protocol *gossip.Protocol // the protocol with its parameters; nil means the default
	Value    *float64         // the node's initial value in an aggregation; nil means its ID
	Examples *dataset.Share   // the node's training data, if the protocol learns
	Tags     []string         // the initial tags, each NAME=VALUE without spaces, ascending
	Topics   []string         // the topics that the node subscribes to initially
	MaxNodes int              // the largest node ID in the network; see gossip.Config
	Log      *slog.Logger

	// Seed and ID determine all random choices, losses and delays of the node; 0 means a random seed. A restarted node
	// needs a new seed, because it recognizes the answers to its own requests for shared state by random numbers.
	Seed uint64

	// Dial, unless nil, replaces TCP for the connections that the node opens. If nothing listens at the address, the
	// error must wrap syscall.ECONNREFUSED. Dial cannot be combined with TLS.
	Dial func(ctx context.Context, addr string) (net.Conn, error)
	// Datagrams is the UDP socket at Addr, which a membership uses. The node closes it. If it is nil, all packets
	// are sent over links.
	Datagrams net.PacketConn
	// Key is the secret key that signs datagrams. All nodes of a network have the same key.
	Key []byte
	// TLS, unless nil, is the key that both ends of every connection must prove they hold. The node then does not
	// ask the kernel to identify callers.
	TLS *keytls.Key
	// Signer, unless nil, signs the messages of this node, and verifies those of all others.
	Signer gossip.Signer
	// Compress makes the node exchange compressed batches with the peers that also set Compress.
	Compress bool
	// Open makes the node serve everybody, not only its own user and root.
	Open bool

	// DurableDir is the directory for the journal of the node's messages, and for its peers and subscriptions. If it is
	// empty, nothing is written.
	DurableDir string
	// RestoresLists makes a durable node start with the peers and subscriptions that it has saved. It is false if the
	// starter has already merged them into Peers and Topics.
	RestoresLists bool
	// OnLargeState is called with true when the shared state has grown to take most of the node's memory, and
	// with false when the messages take most of it again. It must not block, and may be nil.
	OnLargeState func(isLarge bool)

	// Founder says that the node starts together with all other nodes, and still has its journal if it had one.
	// Such a node has missed nothing of the shared state.
	Founder bool
	// HiddenNodes says that an active fault may keep some nodes out of reach. These nodes can be so far away that
	// neither this node nor its peers notice. They may have writes to the shared state that all of the peers lack; see
	// state_fetch.go. The node clears the flag when its peers or their conditions change.
	HiddenNodes bool
	// NotBefore is the earliest time at which the node's clock starts, since the Unix epoch. If the machine's
	// clock was set back, NotBefore keeps a restarted node from reusing the message times of its earlier process.
	NotBefore time.Duration
	// JoinsLate says that the network may already have run without this process. So the contacts may be dead, and
	// another process may be using the node's ID.
	JoinsLate bool

	// Nodes is the initial size of the network. It bounds the length of paths; see gossip.Node.MaxPath.
	Nodes int
	// Retain is the age at which messages are forgotten; 0 means never.
	Retain time.Duration
	// Grace is how long deletions in the shared state are remembered; 0 means gossip.DefaultGrace.
	Grace time.Duration
	// TextLimit is the size of the largest text that the node accepts, in bytes.
	TextLimit int
	// StoreLimit bounds the stored messages, in bytes as estimated by gossip.Store. A full node refuses
	// messages from clients, and forwards messages from peers without storing them.
	StoreLimit int64
	// NoSpares makes the node acknowledge a message without asking a peer to hold a spare copy. The message is
	// then lost if the node dies first, as in the simulator.
	NoSpares bool

	// OutboxLimit bounds the bytes that wait for one link. If an outbox is full, the node drops all packets for it
	// until it is empty, and then tells the peer to reconcile. An empty outbox accepts a line of any size.
	OutboxLimit int
	// InputBudget bounds the total size of the incomplete lines of all connections, in bytes. Links do not count.
	InputBudget int64
	// MaxConnections bounds the number of connections that are not links. At the limit, a new connection evicts the
	// one that has been silent, or has not read its reply, for the longest time. A low limit on open files reduces
	// this bound.
	MaxConnections int

	// RequestTimeout is how long a client may take to send one request. The client has the same time to read the
	// reply, plus one second for each 64 KiB.
	RequestTimeout time.Duration
	// IdleTimeout is how long a connection may be silent before its first request, or between requests.
	IdleTimeout time.Duration
	// StallTime is how long clients wait for a link that makes no progress. The default is far above a round
	// trip to a busy node, and still short for a client.
	StallTime time.Duration
	// StopTimeout is how long a stopping node waits for its peers without making progress. The node then
	// waits up to the same time for its clients to read their replies.
	StopTimeout time.Duration
	// RedialMin and RedialMax bound the pause between attempts to reach a peer. The pause doubles after each failed
	// attempt, and has jitter.
	RedialMin, RedialMax time.Duration
}

// DefaultConfig returns the default limits. The sizes suit a laptop that runs a thousand nodes. The times are
// long enough for somebody who types requests by hand.
func DefaultConfig() Config {
	return Config{
		Nodes:          16,
		TextLimit:      gossip.DefaultTextLimit,
		StoreLimit:     gossip.DefaultStoreLimit,
		OutboxLimit:    16 << 20,
		InputBudget:    64 << 20,
		MaxConnections: 1024,
		RequestTimeout: 10 * time.Second,
		IdleTimeout:    5 * time.Minute,
		StallTime:      500 * time.Millisecond,
		StopTimeout:    2 * time.Second,
		RedialMin:      10 * time.Millisecond,
		RedialMax:      2 * time.Second,
	}
}

// Validate checks the configuration.
func (c Config) Validate() error {
	switch {
	case c.Listener == nil:
		return errors.New("a node needs a listener")
	case c.Datagrams != nil && (len(c.Key) < MinKeySize || !c.hasMembership()):
		return fmt.Errorf("datagrams require a membership and a key of at least %d bytes", MinKeySize)
	case c.TLS != nil && (c.Open || c.Datagrams != nil):
		return errors.New("TLS cannot be combined with --open or with datagrams")
	case c.TLS != nil && c.Dial != nil:
		return errors.New("TLS cannot be combined with a dial function")
	case len(c.Topics) > 0 && c.Protocol != nil && !c.Protocol.Info().SpreadsMessages():
		return errNoTopics(c.Protocol.Info().Name)
	case c.Log == nil:
		return errors.New("a node needs a logger")
	case min(c.TextLimit, c.OutboxLimit, c.MaxConnections, c.Nodes) < 1 || min(c.StoreLimit, c.InputBudget) < 1:
		return errors.New("every limit of a node must be at least 1")
	case min(c.RequestTimeout, c.IdleTimeout, c.StallTime, c.StopTimeout, c.RedialMin) <= 0 ||
		c.RedialMax < c.RedialMin:
		return errors.New("every timeout of a node must be positive")
	}

	_, err := c.checkPeers(c.Peers)
	return cmp.Or(err, c.checkAccess(), c.checkJournal(), c.checkSigner())
}

func (c Config) newCore(peers gossip.Peers, d *driver) (*gossip.Node, error) {
	if pairing := c.Protocol.Pairing(); pairing != "" {
		return nil, fmt.Errorf("pairing=%s works only in the simulator, which chooses the pairs", pairing)
	}

	return gossip.New(gossip.Config{
		ID:       gossip.NodeID(max(c.ID, 0)), // a negative ID becomes 0, which gossip.New refuses
		Peers:    peers,
		MaxNodes: c.MaxNodes,
		Protocol: c.Protocol,
		Examples: c.Examples,
		Value:    c.value(),
		Topics:   c.Topics,
		Limits: gossip.Limits{
			Text:   c.TextLimit,
			Store:  c.StoreLimit,
			Retain: c.Retain,
			Nodes:  c.Nodes,
			Grace:  c.Grace,
		},
		Rand:           d.streams.newCoreGenerator(),
		Signer:         c.Signer,
		IsByzantine:    d.isByzantine,
		IsLiar:         d.isLiar,
		Liars:          &d.lies.liars,
		EncodesPackets: true,
	})
}

// connect opens a connection to another node. It uses TLS unless the key is nil.
func (c Config) connect(ctx context.Context, addr string, key *keytls.Key) (net.Conn, error) {
	if c.Dial != nil {
		return c.Dial(ctx, addr)
	}
	return key.Dial(ctx, addr)
}

// value returns the node's input to an aggregation.
func (c Config) value() float64 {
	if c.Value != nil {
		return *c.Value
	}
	return float64(c.ID)
}

func (c Config) hasMembership() bool { return c.Protocol != nil && c.Protocol.HasMembership() }

func (c Config) largestID() int { return cmp.Or(c.MaxNodes, gossip.DefaultMaxNodes) }

// checkDegree fails if the number of peers exceeds the number of other nodes that the network can have, or the number
// of links that the process can open.
func (c Config) checkDegree(peers int) error {
	limit := c.largestID() - 1
	if !c.hasMembership() { // with a membership the peers are contacts, which need no links
		maxLinks := max(socketLimit()-minConnections, 0)
		limit = min(limit, maxLinks)
	}
	if peers > limit {
		return fmt.Errorf("too many peers (%d): --max-nodes and the open file limit allow at most %d",
			peers, limit)
	}
	return nil
}

// checkPeers validates a list of peers, and returns them by ID.
func (c Config) checkPeers(peers []wire.Peer) (map[gossip.NodeID]wire.Peer, error) {
	if err := cmp.Or(c.checkDegree(len(peers)), c.checkLies(peers)); err != nil {
		return nil, err
	}

	byID := make(map[gossip.NodeID]wire.Peer, len(peers))
	for _, p := range peers {
		if p.ID < 1 || p.ID > gossip.MaxNodeID {
			return nil, fmt.Errorf("peer %d: the ID must be between 1 and %d", p.ID, gossip.MaxNodeID)
		}
		if c.hasMembership() && p.ID > c.largestID() {
			return nil, fmt.Errorf("peer %d: the largest ID in this network is %d", p.ID, c.largestID())
		}
		if p.ID == c.ID {
			return nil, fmt.Errorf("node %d cannot be its own peer", c.ID)
		}
		if _, twice := byID[gossip.NodeID(p.ID)]; twice {
			return nil, fmt.Errorf("peer %d is listed twice", p.ID)
		}

		if err := CheckAddr(p.Addr); err != nil {
			return nil, fmt.Errorf("peer %d: the address %.80q %w", p.ID, p.Addr, err)
		}
		if w := p.Weight; w != 0 && !(w >= wire.MinWeight && w <= wire.MaxWeight) { // negated, so that NaN fails too
			return nil, fmt.Errorf("peer %d: the weight %g is not between %g and %g",
				p.ID, w, wire.MinWeight, wire.MaxWeight)
		}
		if !p.Direction.Valid() {
			return nil, fmt.Errorf("peer %d: the direction %.40q is neither outbound nor inbound", p.ID, p.Direction)
		}
		if err := checkConditions(p.Conditions); err != nil {
			return nil, fmt.Errorf("peer %d: %w", p.ID, err)
		}
		if p.Upload < 0 {
			return nil, fmt.Errorf("peer %d: the upload %d is negative", p.ID, p.Upload)
		}

		byID[gossip.NodeID(p.ID)] = p
	}
	return byID, nil
}

// CheckAddr checks that an address can be dialed. The error reads like "is not host:port".
func CheckAddr(addr string) error {
	const maxLength = 260 // the longest name in DNS, and a port
	_, port, err := net.SplitHostPort(addr)
	if err != nil || len(addr) > maxLength {
		return errors.New("is not host:port")
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return errors.New("needs a port between 1 and 65535")
	}
	return nil
}

func nameOf(id int) string { return fmt.Sprintf("Gossip-Node-%d", id) }

// lineLimit returns the size of the longest line that the node reads. The line has room for a text in which every byte
// is escaped as six bytes, plus 2 MiB for the path. That suffices for any path among ten thousand nodes, even with the
// largest relay limit.
func (c Config) lineLimit() int { return 6*c.TextLimit + (2 << 20) }
