package wire

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

// testedNode is a node with a simple driver. It receives lines from its peers 1 and 2.
type testedNode struct {
	t      *testing.T
	node   *gossip.Node
	peer   *gossip.Node // checks what the tested node sends
	now    time.Duration
	timers gossip.Timers
	held   map[gossip.Key]bool
}

func newTestedNode(t *testing.T, protocol *gossip.Protocol) *testedNode {
	v := &testedNode{t: t, now: time.Hour, held: map[gossip.Key]bool{}}
	var err error
	random := func() *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }
	peers := &gossip.PeerList{1, 2, 3}
	v.node, err = gossip.New(gossip.Config{ID: 9, Peers: peers, Protocol: protocol, Rand: random()})
	require.NoError(t, err)
	v.peer, err = gossip.New(gossip.Config{ID: 3, Peers: &gossip.PeerList{9}, Rand: random(),
		Protocol: defaultProtocol()})
	require.NoError(t, err)
	v.step(gossip.Event{Kind: gossip.Start}, 0)
	for range 40 { // enough for fingerprints
		v.step(gossip.Event{Kind: gossip.Publish, Text: "a", Relays: 2}, 0)
	}
	for _, peer := range []gossip.NodeID{1, 2, 3} {
		v.step(gossip.Event{Kind: gossip.LinkUp, Peer: peer}, 0)
	}
	return v
}

// receive lets the node handle one line, if it is valid.
func (v *testedNode) receive(from gossip.NodeID, line []byte) {
	if p, err := Decode(line, from, v.node); err == nil {
		v.step(gossip.Event{Kind: gossip.Receive, Peer: from, Packet: p}, len(line))
	}
}

// step lets the node handle an event and checks its actions. Their number may only grow with the length of
// the line and with the number of stored messages.
func (v *testedNode) step(ev gossip.Event, length int) {
	actions, err := v.node.Step(v.now, ev, nil)
	require.NoError(v.t, err)
	const reconciliation = 600 // actions of one step of a reconciliation
	require.LessOrEqual(v.t, len(actions), 10*length+10*v.node.Store().Len()+reconciliation)
	for _, a := range actions {
		switch a.Kind {
		case gossip.SetTimer:
			v.timers.Set(a.At, a.Timer)
		case gossip.Deliver:
			key := a.Packet.Message.Key
			require.False(v.t, v.held[key], "delivered twice")
			v.held[key] = true
			require.Equal(v.t, gossip.NodeID(9), a.Packet.Path.Last())
			require.Equal(v.t, key.Origin, a.Packet.Path.Origin())
		case gossip.Send:
			line := AppendPacket(nil, a.Packet)
			_, err := Decode(line, 9, v.peer)
			require.NoError(v.t, err, "%q", line)
		}
	}
}

// parseLine parses a line with its newline.
func parseLine(line []byte) (gossip.Packet, error) {
	parser := Parser{Kinds: defaultProtocol().Kinds()}
	return parser.Line(bytes.TrimSuffix(line, []byte("\n")))
}

// advance moves the clock and fires the timers.
func (v *testedNode) advance(d time.Duration) {
	until := v.now + d
	for range 1000 {
		at, _ := v.timers.Next()
		timer, due := v.timers.Due(until)
		if !due {
			break
		}
		v.now = max(v.now, at)
		v.step(gossip.Event{Kind: gossip.TimerFired, Timer: timer}, 0)
	}
	v.now = until
}

// FuzzNode lets two peers send any lines to a node of any protocol.
func FuzzNode(f *testing.F) {
	lines := packetLines()
	for i := range catalog.Protocols() {
		f.Add(uint8(i), []byte(strings.Join(lines, "\n")))
		for _, line := range testenv.Sample(10, lines) {
			f.Add(uint8(i), []byte(line+"\n"+line))
		}
	}
	plumtree := uint8(slices.IndexFunc(catalog.Protocols(), func(info gossip.ProtocolInfo) bool {
		return info.Name == "plumtree"
	}))
	f.Add(plumtree, []byte("/IHAVE:[[1,7,2],[1,9,2],[2,7,0]]\n/IHAVE:[[1,7,0]]\n/PRUNE:\n/PRUNE:\n"+
		"/GRAFT:[]\n"+`/RELAY:1|["a_7", [1]]`+"\n"+`/RELAY:1|["a_7", [1, 2]]`))
	f.Add(plumtree, []byte("/GRAFT:["+strings.Repeat("[9,3600000000009,1],", 100)+"[9,3600000000009,1]]"))
	emptyRange := `{"from":[1,1],"to":[9,3600000000009],"fingerprint":"00000000000000000000000000000000"},`
	f.Add(uint8(0), []byte(`/SYNC:{"session":1,"give":true,"take":true,"ranges":[`+
		strings.Repeat(emptyRange, 50)+`{"keys":[]}]}`))
	f.Fuzz(func(t *testing.T, number uint8, input []byte) {
		protocols := catalog.Protocols()
		name := protocols[int(number)%len(protocols)].Name
		params := map[string]string{}
		if name == "rumor" || name == "hybrid" {
			params["mode"] = "pushpull"
		}
		protocol, err := catalog.NewProtocol(name, params)
		require.NoError(t, err)
		v := newTestedNode(t, protocol)
		for i, line := range bytes.Split(input, []byte("\n")) {
			if i == 100 {
				break
			}
			v.receive(gossip.NodeID(1+i%2), line)
			v.advance(30 * time.Millisecond)
		}
		v.step(gossip.Event{Kind: gossip.LinkDrained, Peer: 1}, 0)
		v.step(gossip.Event{Kind: gossip.LinkDown, Peer: 1}, 0)
		v.step(gossip.Event{Kind: gossip.Leave}, 0)
		v.advance(3 * time.Second)
	})
}

// Nodes send the fingerprints that doc/spec/wire-protocol.md defines.
func TestFingerprintsAreThoseOfTheProtocol(t *testing.T) {
	mix := func(x uint64) uint64 {
		x ^= x >> 30
		x *= 0xbf58476d1ce4e5b9
		x ^= x >> 27
		x *= 0x94d049bb133111eb
		return x ^ x>>31
	}
	v := newTestedNode(t, defaultProtocol())
	n := v.node.Store().Len()
	sync := gossip.SyncPacket{Push: true, Pull: true, Ranges: []gossip.Range{{To: gossip.LastBound()}}}
	packet := gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &sync}}
	actions, err := v.node.Step(v.now, gossip.Event{Kind: gossip.Receive, Peer: 1, Packet: &packet}, nil)
	require.NoError(t, err)
	ranges := actions[len(actions)-1].Packet.Control.Sync.Ranges
	require.Len(t, ranges, 16)
	for i, r := range ranges {
		var want gossip.Fingerprint
		for rank := i * n / 16; rank < (i+1)*n/16; rank++ {
			m := v.node.Store().At(rank).Message // published in order
			first := mix(uint64(m.Time) ^ mix(uint64(m.Origin)+0x9e3779b97f4a7c15))
			want[0] += first
			want[1] += mix(first + 0xd1b54a32d192ed03 + xxhash.Sum64String(m.Text)&0xffffffff)
		}
		require.Equal(t, want, r.Fingerprint, "part %d", i)
		require.Equal(t, (i+1)*n/16-i*n/16, r.Count)
	}
}
