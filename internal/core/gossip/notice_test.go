package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/protocol"
)

var noticeKind = &protocol.Kind{Name: "notice", Notices: true}

// sendNotices sends a packet for each time, as in one Step.
func sendNotices(n *Node, times ...int64) []Action {
	n.arena.actions = n.arena.actions[:0]
	for _, ns := range times {
		n.env().SendNotice(2, noticeKind, Notice{Key: Key{Origin: 1, Time: ns}})
	}
	return n.arena.actions
}

func timeOfNotice(a Action) int64 { return a.Packet.Control.Notices[0].Time }

func TestANoticeStaysAsItIsWhileItsPacketMayBeKept(t *testing.T) {
	keeping, lingering := newTestNode(t, 2), newTestNode(t, 2)
	lingering.arena.driverEncodes, lingering.lingers = true, true
	for _, n := range []*Node{keeping, lingering} {
		first := sendNotices(n, 1)[0]
		assert.Same(t, first.Packet.Control, sendNotices(n, 1)[0].Packet.Control)
		assert.EqualValues(t, 2, timeOfNotice(sendNotices(n, 2)[0]))
		assert.EqualValues(t, 1, timeOfNotice(first))
	}
}

func TestNoticesOfADriverThatEncodesThemNeedNoMemory(t *testing.T) {
	n := newTestNode(t, 2)
	n.arena.driverEncodes = true
	for i, a := range sendNotices(n, 1, 2, 3) {
		assert.EqualValues(t, i+1, timeOfNotice(a), "those of one Step stay apart")
	}
	var ns int64
	assert.Zero(t, testing.AllocsPerRun(10, func() {
		ns++
		sendNotices(n, ns)
	}))
	assert.Equal(t, ns, timeOfNotice(n.arena.actions[0]))
}
