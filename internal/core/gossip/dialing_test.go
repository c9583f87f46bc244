package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// knownDialer knows the directions of the links to some peers.
type knownDialer struct {
	PeerList
	dialed map[NodeID]bool
}

func (d *knownDialer) Dialed(peer NodeID) (dialed, known bool) {
	dialed, known = d.dialed[peer]
	return dialed, known
}

func TestBothEndsAgreeOnWhoDialed(t *testing.T) {
	const nodes = 201
	for a := NodeID(1); a <= nodes; a++ {
		outbound := 0
		for b := NodeID(1); b <= nodes; b++ {
			dialed := (&Env{id: a}).Dialed(b)
			if a != b && dialed == (&Env{id: b}).Dialed(a) {
				t.Fatalf("nodes %d and %d disagree", a, b)
			}
			if dialed {
				outbound++
			}
		}
		assert.InDelta(t, nodes/2, outbound, 30, "node %d", a)
	}
}

func TestTheDriverSaysWhoDialed(t *testing.T) {
	for peer := NodeID(2); peer < 10; peer++ {
		for _, want := range []bool{false, true} {
			e := &Env{id: 1, peers: &knownDialer{dialed: map[NodeID]bool{peer: want}}}
			assert.Equal(t, want, e.Dialed(peer))
			assert.Equal(t, (&Env{id: 1}).Dialed(peer+1), e.Dialed(peer+1), "the driver does not know")
		}
	}
}
