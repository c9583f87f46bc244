package e2e

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
)

// ledger records what clients published and what nodes accepted, and checks at the end that every node has
// it.
type ledger struct {
	mu        sync.Mutex
	submitted map[string]bool // by text; no text is submitted twice
	streams   []*stream
	edges     map[[2]int]bool // all that there ever were, in both directions
	bulky     bool            // the texts are large: compare what is held without them
}

func newLedger() *ledger {
	return &ledger{submitted: map[string]bool{}, edges: map[[2]int]bool{}}
}

// joined records an edge.
func (l *ledger) joined(a, b int) {
	l.edges[[2]int{a, b}], l.edges[[2]int{b, a}] = true, true
}

// stream is a client that publishes to one node until it is stopped, or has published enough.
type stream struct {
	ledger *ledger
	number int
	node   int
	load   traffic
	stop   context.CancelFunc
	ended  chan struct{}
	err    error // after ended

	accepted []gossip.Key // guarded by the ledger
	promised []gossip.Key // likewise: those with a second holder
	refused  error        // likewise
	mortal   bool         // the node was killed: only the promised messages are owed
}

// traffic says what a stream publishes.
type traffic struct {
	every time.Duration // between two messages; 0: as fast as the node takes them
	size  int           // bytes of each text
	most  int           // messages; 0: no limit
}

// stream starts to publish.
func (l *ledger) stream(t *testing.T, network *cluster.Network, node int, what traffic) *stream {
	t.Helper()
	wanted, stop := context.WithCancel(context.Background())
	l.mu.Lock()
	s := &stream{ledger: l, number: len(l.streams), node: node, load: what, stop: stop,
		ended: make(chan struct{})}
	l.streams = append(l.streams, s)
	l.mu.Unlock()
	c, ctx := dialNode(t, network, node), t.Context()
	number := 0
	next := func(ctx context.Context) (client.PublishRequest, bool) {
		select { // do not make up for lost time: a slow machine would never recover
		case <-time.After(what.every):
		case <-wanted.Done():
		case <-ctx.Done():
		}
		if wanted.Err() != nil || ctx.Err() != nil || what.most > 0 && number == what.most {
			return client.PublishRequest{}, false
		}
		number++
		return client.PublishRequest{Text: l.text(s.number, number, what.size), Relays: 1}, true
	}
	go func() {
		defer close(s.ended)
		submitting := load.Stream{Window: 64, ReplyTimeout: 2 * time.Minute, Answered: s.answered}
		s.err = submitting.Run(ctx, c, next)
	}()
	t.Cleanup(func() { s.stop(); <-s.ended })
	return s
}

// text returns a text that no other message has.
func (l *ledger) text(stream, k, size int) string {
	text := fmt.Sprintf("%d.%d ", stream, k)
	text += strings.Repeat("x", max(0, size-len(text)))
	l.mu.Lock()
	defer l.mu.Unlock()
	l.submitted[text] = true
	return text
}

func (s *stream) answered(_ client.PublishRequest, a wire.PostReply, err error) {
	s.ledger.mu.Lock()
	defer s.ledger.mu.Unlock()
	_, ns, bad := gossip.ParseID(a.ID)
	if err != nil || bad != nil {
		s.refused = cmp.Or(err, bad)
		return
	}
	s.accepted = append(s.accepted, gossip.Key{Origin: gossip.NodeID(s.node), Time: ns})
	if a.Holders > 1 {
		s.promised = append(s.promised, s.accepted[len(s.accepted)-1])
	}
}

// count returns how many messages the node has accepted from this client.
func (s *stream) count() int {
	s.ledger.mu.Lock()
	defer s.ledger.mu.Unlock()
	return len(s.accepted)
}

// close ends all streams. Only those whose node was killed may fail.
func (l *ledger) close(t *testing.T) {
	t.Helper()
	for _, s := range l.streams {
		s.stop()
	}
	for _, s := range l.streams {
		select {
		case <-s.ended:
		case <-testenv.Patience(t).Done():
			require.Fail(t, "a stream does not end", "node %d", s.node)
		}
		if !s.mortal {
			require.NoError(t, s.err, "the stream to node %d", s.node)
		}
		require.NoError(t, s.refused, "node %d refuses messages", s.node)
	}
}

// owed returns the messages that every node must hold.
func (l *ledger) owed() []gossip.Key {
	var all []gossip.Key
	for _, s := range l.streams {
		if s.mortal {
			all = append(all, s.promised...)
		} else {
			all = append(all, s.accepted...)
		}
	}
	return all
}

// settle waits until all nodes have the same messages, including all that are owed. So a message of a killed
// node is at all nodes or at none.
func (l *ledger) settle(t *testing.T, network *cluster.Network) {
	t.Helper()
	l.close(t)
	var nodes []*client.Client
	for _, n := range network.Record().Nodes {
		nodes = append(nodes, dialNode(t, network, n.ID))
	}
	owed := l.owed()
	testenv.Until(t, func() error {
		want := len(owed)
		for i, c := range nodes {
			s, err := c.Status(testenv.Patience(t))
			if err == nil && (s.Messages < want || i > 0 && s.Messages != want) {
				err = fmt.Errorf("node %d holds %d messages, not %d of which %d are owed", s.Node, s.Messages,
					want, len(owed))
			}
			if err != nil {
				return err
			}
			want = s.Messages
		}
		return l.same(t, nodes, owed)
	})
	t.Logf("%d nodes hold %d accepted messages", len(nodes), len(owed))
}

// same compares the messages of all nodes.
func (l *ledger) same(t *testing.T, nodes []*client.Client, owed []gossip.Key) error {
	t.Helper()
	var first map[gossip.Key]bool
	for _, c := range nodes {
		node, held := c.Identity().Node, l.holdings(t, c)
		if first == nil {
			first = held
			for _, key := range owed {
				if !held[key] {
					return fmt.Errorf("node %d does not hold %v", node, key)
				}
			}
		}
		if len(held) != len(first) {
			return fmt.Errorf("node %d holds %d messages, not %d", node, len(held), len(first))
		}
		for key := range held {
			if !first[key] {
				return fmt.Errorf("node %d holds %v, and others do not", node, key)
			}
		}
	}
	return nil
}

// holdings returns the messages of a node. The test fails if a message is there twice, if nobody published
// it, or if a path does not follow edges from the origin to the node.
func (l *ledger) holdings(t *testing.T, c *client.Client) map[gossip.Key]bool {
	t.Helper()
	node, held := c.Identity().Node, map[gossip.Key]bool{}
	if l.bulky {
		deliveries, err := c.Deliveries(testenv.Patience(t), 0)
		require.NoError(t, err)
		for _, d := range deliveries {
			held[gossip.Key{Origin: gossip.NodeID(d[0]), Time: d[1]}] = true
		}
		require.Len(t, held, len(deliveries), "node %d holds a message twice", node)
		require.LessOrEqual(t, len(held), len(l.submitted), "node %d holds messages that nobody submitted",
			node)
		return held
	}
	messages, err := c.Messages(testenv.Patience(t), wire.All)
	require.NoError(t, err)
	texts := make(map[string]bool, len(messages))
	for _, m := range messages {
		if texts[m.Text] || !l.submitted[m.Text] {
			require.Fail(t, "a message is there twice, or nobody submitted it", "%.40q at node %d", m.ID,
				node)
		}
		texts[m.Text] = true
		held[gossip.Key{Origin: gossip.NodeID(m.Origin), Time: m.TimeNS}] = true
		require.NotEmpty(t, m.Paths)
		for _, path := range m.Paths {
			if !l.leads(path, m.Origin, node) {
				require.Fail(t, "a path that cannot be", "%.40q at node %d by %v", m.ID, node, path)
			}
		}
	}
	require.Len(t, held, len(messages), "node %d holds a message twice", node)
	return held
}

func (l *ledger) leads(path []int, from, to int) bool {
	if len(path) == 0 || path[0] != from || path[len(path)-1] != to {
		return false
	}
	for i := 1; i < len(path); i++ {
		if !l.edges[[2]int{path[i-1], path[i]}] {
			return false
		}
	}
	return true
}

// publish publishes one message and waits for the reply.
func (l *ledger) publish(ctx context.Context, c *client.Client) (gossip.Key, error) {
	l.mu.Lock()
	s := &stream{ledger: l, number: len(l.streams), node: c.Identity().Node, stop: func() {},
		ended: make(chan struct{})}
	close(s.ended)
	l.streams = append(l.streams, s)
	l.mu.Unlock()
	accepted, err := c.Publish(ctx, l.text(s.number, 0, 0), 1)
	s.answered(client.PublishRequest{}, accepted, err)
	if err != nil {
		return gossip.Key{}, err
	}
	return s.accepted[0], nil
}
