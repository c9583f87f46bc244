package node

import (
	"bytes"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/erasure"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/real/keytls"
	"gossip/protocol"
)

var pieceKind = &protocol.Kind{Name: "piece", Part: true}

// partRelay forwards each part to all other peers, so it needs a tree. The origin sends only parity parts.
type partRelay struct {
	protocol.Base
	needed  int
	isLate  bool // a timer delivers the message
	pending []protocol.Part
}

func (r *partRelay) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	for k := range r.needed {
		r.forward(e, from, e.Cut(i, r.needed+k, r.needed))
	}
}

func (r *partRelay) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	r.forward(e, from, p.Part)
	r.pending = append(r.pending, p.Part)
	if r.isLate {
		e.SetTimer(1, e.Now())
		return
	}
	e.Deliver(r.pending...)
}

func (r *partRelay) TimerFired(e protocol.Env, _ protocol.Timer) { e.Deliver(r.pending...) }

func (r *partRelay) forward(e protocol.Env, from protocol.NodeID, part protocol.Part) {
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != from {
			e.Send(peer, protocol.Packet{Kind: pieceKind, Part: part})
		}
	}
}

// partProtocol returns the protocol whose nodes are copies of a behavior, and its kind of packet.
func partProtocol(t *testing.T, behavior partRelay) (*gossip.Protocol, *gossip.PacketKind) {
	row, err := declare.Added(protocol.Protocol{
		Name: "pieces", Kinds: []*protocol.Kind{pieceKind},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{New: func() protocol.Behavior { return new(behavior) }}, nil
		},
	})
	require.NoError(t, err)
	row.Packets[0].Code = erasure.ReedSolomon{}

	static, err := catalog.LookupMembership(catalog.Static)
	require.NoError(t, err)
	p, err := gossip.NewProtocol(gossip.Selection{Protocol: row, Membership: static})
	require.NoError(t, err)
	return p, row.Packets[0]
}

// partReceiver is node 4, to which the test sends packets as its peer 1.
type partReceiver struct {
	*driver
	t    *testing.T
	kind *gossip.PacketKind
}

func newPartReceiver(t *testing.T, behavior partRelay, change ...func(*Config)) partReceiver {
	r := partReceiver{t: t}
	cfg := testConfig()
	cfg.ID, cfg.Addr, cfg.Log = 4, "127.0.0.1:7004", slog.New(slog.DiscardHandler)
	cfg.Protocol, r.kind = partProtocol(t, behavior)
	for _, f := range change {
		f(&cfg)
	}

	var err error
	r.driver, err = newDriver(cfg)
	require.NoError(t, err)
	r.alarm = time.NewTimer(time.Hour)
	r.peers = append(r.peers, &peer{id: 1})
	return r
}

// receiveThirds passes parts of a message through the codec to the node. Three of them rebuild the message.
func (r partReceiver) receiveThirds(whole gossip.Packet, indexes ...int) {
	for _, index := range indexes {
		part := whole
		part.Kind, part.Number = r.kind, gossip.PartNumber(index, 3)
		parser := wire.Parser{Kinds: []*gossip.PacketKind{r.kind}}
		parsed, err := parser.Line(bytes.TrimSuffix(wire.AppendPacket(nil, part), []byte("\n")))
		require.NoError(r.t, err)
		require.NoError(r.t, r.receivePacket(1, parsed))
	}
}

// expect checks the number of stored messages, and the unused parts of the message with the time 7.
func (r partReceiver) expect(messages, unusedThirds int) {
	r.t.Helper()
	assert.Equal(r.t, messages, r.status().Messages)
	assert.InDelta(r.t, unusedThirds, 3*r.tracedParts(nil, 7)[0].Unused, 1e-9)
}

func TestPartsCountAsFractions(t *testing.T) {
	t.Parallel()
	hello := relayFrom(1, "hello", 7)
	r := newPartReceiver(t, partRelay{})

	r.receiveThirds(hello, 5, 6)
	r.expect(0, 2)
	r.receiveThirds(hello, 7)
	r.expect(1, 0)
	r.receiveThirds(hello, 8)
	r.expect(1, 1)
	require.NoError(t, r.receivePacket(1, hello))
	r.expect(1, 1)

	status := r.status()
	assert.EqualValues(t, 5, status.Traffic.RelaysReceived)
	assert.InDelta(t, 7.0/3, status.Traffic.CopiesReceived(), 1e-9)
	assert.InDelta(t, 1.0/3, status.Traffic.Parts.DuplicateCopies, 1e-9)
	assert.EqualValues(t, 1, status.Counts.Duplicates)
}

func TestWhichPartsAreUnused(t *testing.T) {
	t.Parallel()
	hello := relayFrom(1, "hello", 7)

	t.Run("a whole copy is faster", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{})
		r.receiveThirds(hello, 5, 6)
		require.NoError(t, r.receivePacket(1, hello))
		r.expect(1, 2)
	})
	t.Run("a spare is delivered", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{})
		r.repairLog = time.NewTimer(time.Hour)
		r.receiveThirds(hello, 5, 6)
		r.core.KeepSpare(hello)
		r.step(gossip.Event{Kind: gossip.LinkDown, Peer: 1})
		r.expect(1, 2)
	})
	t.Run("a timer delivers", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{isLate: true})
		r.receiveThirds(hello, 5, 6, 7, 8)
		r.expect(0, 4)
		r.fireTimers()
		r.expect(1, 1)
	})
	t.Run("another text is an arrival in the store", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{})
		r.receiveThirds(hello, 5, 6, 7)
		r.receiveThirds(relayFrom(1, "hell", 7), 5, 6, 7)
		r.expect(1, 0)
		assert.EqualValues(t, 1, r.core.Store().At(0).WithoutPath)
	})
	t.Run("a rejected text does not count", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{}, func(c *Config) { c.Signer = fixedSigner{isValid: false} })
		r.receiveThirds(hello, 5, 6, 7, 8)
		r.expect(0, 1)
		assert.Equal(t, &wire.Counts{Rejected: 1}, r.status().Counts)
	})
	t.Run("the parts of a forgery are rejected", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{}, func(c *Config) { c.Signer = fixedSigner{isValid: false} })
		r.receiveThirds(relayFrom(1, "!for", 7), 5, 6, 7, 8)
		r.expect(0, 0)
		assert.InDelta(t, 4.0/3, r.status().CopiesRejected(), 1e-9)
		assert.Zero(t, r.traffic.CopiesReceived())
	})
	t.Run("the origin has signed a text that looks forged", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{}, func(c *Config) { c.Signer = fixedSigner{isValid: true} })
		r.receiveThirds(relayFrom(1, "!for", 7), 5, 6, 7, 8)
		r.expect(1, 1)
		assert.Zero(t, r.status().CopiesRejected())
	})
	t.Run("the store is full", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{}, func(c *Config) { c.StoreLimit = 1000 })
		r.receiveThirds(relayFrom(1, strings.Repeat("a", 1000), 7), 5, 6, 7)
		r.expect(0, 3)
	})
	t.Run("another topic", func(t *testing.T) {
		r := newPartReceiver(t, partRelay{})
		other := relayFrom(1, "hello", 7)
		other.Message.Topic = "other"
		r.receiveThirds(other, 5, 6, 7)
		r.expect(0, 0)
		assert.EqualValues(t, 3, r.traffic.OtherTopics)
		assert.Zero(t, r.traffic.CopiesReceived())
	})
}

// fixedSigner has the same verdict for all messages.
type fixedSigner struct {
	gossip.Signer
	isValid bool
}

func (s fixedSigner) Verify(*gossip.Message) bool { return s.isValid }

// A program with several protocols parses the packets of all of them.
func TestThePartsOfAnotherProtocolAreIgnored(t *testing.T) {
	t.Parallel()
	r := newPartReceiver(t, partRelay{}, func(c *Config) { c.Protocol = protocolOf("dedup", nil) })
	r.receiveThirds(relayFrom(1, "hello", 7), 5, 6, 7)
	assert.Zero(t, r.status().Messages)
	assert.Empty(t, r.tracedParts(nil, 7))
}

func TestTheCountsOfPartsAreBounded(t *testing.T) {
	t.Parallel()
	r := newPartReceiver(t, partRelay{})
	r.receiveThirds(relayFrom(1, "hello", 7), 5, 6, 7, 8)
	for ns := range int64(minPruneAt + 10) {
		r.unusedParts.add(gossip.Key{Origin: 1, Time: 8 + ns}, 0.5, r.core.Store())
	}
	assert.Less(t, len(r.unusedParts.byTime), 20)
	r.expect(1, 1)
}

func TestPartsPassAllKindsOfLinks(t *testing.T) {
	t.Parallel()
	keyFile := filepath.Join(t.TempDir(), "key")
	_, err := keytls.CreateKey(keyFile)
	require.NoError(t, err)
	key, err := keytls.ReadKey(keyFile)
	require.NoError(t, err)

	for name, c := range map[string]struct {
		needed int
		change func(*Config)
	}{
		"the largest text in one part": {1, func(*Config) {}},
		"frames":                       {5, func(c *Config) { c.Compress = true }},
		"TLS":                          {5, func(c *Config) { c.TLS, c.Open = key, false }},
		"delays and an upload limit": {5, func(c *Config) {
			for i := range c.Peers {
				c.Peers[i].Latency, c.Peers[i].Processing, c.Peers[i].Upload = "1ms", "1ms", 1e9
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			within := inVirtualTime
			if name == "TLS" {
				within = onRealSockets
			}
			within(t, func(t *testing.T) {
				p, _ := partProtocol(t, partRelay{needed: c.needed})
				nw := start(t, map[int][]int{1: {2}, 2: {1, 3}, 3: {2}}, c.change, func(c *Config) { c.Protocol = p })
				text := strings.Repeat("é\r\n\\|]\x00", gossip.DefaultTextLimit/8)
				nw.nodes[1].node.do(func(d *driver) {
					_, err := d.publish(wire.PostRequest{Text: text, Relays: 1})
					assert.NoError(t, err)
				})

				last := nw.nodes[3].node
				require.True(t, last.await(ctx(t), func(d *driver) bool { return d.core.Store().End() == 1 }))
				last.do(func(d *driver) { assert.True(t, text == d.core.Store().At(0).Message.Text) })
				nw.nodes[2].node.do(func(d *driver) {
					assert.EqualValues(t, c.needed, d.traffic.RelaysSent)
					assert.InDelta(t, 1, d.traffic.CopiesSent(), 1e-9)
				})
			})
		})
	}
}
