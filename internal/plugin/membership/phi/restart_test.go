package phi

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestOnlyCassandraAnnouncesAShutdown(t *testing.T) {
	shutDown := gossip.Event{Kind: gossip.ShutDown}
	members := []gossip.NodeID{2, 3, 4, 5, 6, 7, 8, 9, 10, 11}
	sent := founder(t, "", members...).Do(shutDown)
	assert.Equal(t, members, gossiptest.Receivers(sent, Ack2))
	assert.Regexp(t, `^;1:\d+:4294967295:0:`, bodyIn(t, sent[:1], Ack2))
	assert.Empty(t, founder(t, "phi_system=chitchat", members...).Do(shutDown))
}

func TestAMemberThatHasShutDownIsDeadUntilItRestarts(t *testing.T) {
	n := founder(t, "", 2)
	n.beat(2)
	n.tell(2, Ack2, ";2:5:4294967295:0")
	n.beat(2)
	n.echoed(2)
	assert.Equal(t, "dead", n.state(2))
	assert.NotEmpty(t, n.Tokens(2))

	sent := n.Receive(2, gossip.Packet{Kind: Echo, Control: &gossip.Control{Members: new(gossip.MemberPacket)}})
	assert.Equal(t, []gossip.NodeID{2}, gossiptest.Receivers(sent, Syn))
	n.tell(2, Ack, ";2:6:0:0"+oneToken)
	n.echoed(2)
	assert.Equal(t, "alive", n.state(2))
}

func TestARestartOfALiveMemberIsReported(t *testing.T) {
	n := founder(t, "", 2)
	n.beat(2)
	first, _ := n.Member(2)
	assert.Equal(t, gossip.Contact, first.Cause, "the first generation is no restart")
	n.Elapse(second)
	n.tell(9, Ack2, ";2:6:0:0"+oneToken)
	m, _ := n.Member(2)
	assert.Equal(t, gossip.Member{ID: 2, Incarnation: 6, Since: n.Now, Cause: gossip.Restarted}, m)
}

func TestChitchatTakesHeartbeatsFromTheSyn(t *testing.T) {
	n := founder(t, "phi_system=chitchat", 2, 3)
	n.beat(2)
	n.beat(3)
	own := fmt.Sprintf("1:%d:", n.Now/second)
	n.Now += second
	ack := bodyIn(t, n.tell(2, Syn, own+"0,2:5:9,3:5:4294967295;"), Ack)
	assert.Equal(t, "3:5:1;"+own+"3:0", ack, "it has counted three packets, and asks why 3 has ended")
	assert.Zero(t, n.phi(2))
}
