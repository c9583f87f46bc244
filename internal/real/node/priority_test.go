package node

import (
	"bytes"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// putLines adds lines of a size that consist of one letter.
func putLines(o *outbox, letter string, count, size int) {
	o.append([]byte(strings.Repeat(strings.Repeat(letter, size-1)+"\n", count)), math.MaxInt)
}

// writeRest takes all from an outbox like its writer, who holds a chunk. It returns the letter of each line.
func writeRest(t *testing.T, o *outbox, chunk []byte) (letters string) {
	var all []byte
	for ; len(chunk) > 0; chunk = o.nextByPriority(len(chunk)) {
		all = append(all, chunk...)
	}
	for line := range bytes.Lines(all) {
		require.Equal(t, len(line)-1, bytes.Count(line, line[:1]), "two lines are mixed")
		letters += string(line[:1])
	}
	return letters
}

func TestUrgentLinesOvertakeInTheOutboxOfASlowPeer(t *testing.T) {
	o := newOutbox()
	putLines(o, "o", 3, maxWrite+100)
	begun := o.nextByPriority(0)
	putLines(o.priority, "u", 2, maxWrite+100)
	assert.Equal(t, "ouuoo", writeRest(t, o, begun))

	o = newOutbox()
	putLines(o, "g", 1, 10)
	putLines(o, "o", 1, 10)
	putLines(o.priority, "u", 1, 10)
	assert.Equal(t, "guo", writeRest(t, o, o.nextByPriority(0)), "the greeting is first")
}

func TestOrdinaryLinesKeepATenthOfTheWrites(t *testing.T) {
	for _, closed := range []bool{false, true} {
		o := newOutbox()
		putLines(o, "o", 600, 1000)
		putLines(o.priority, "u", 3000, 1000)
		if closed {
			o.close()
		}
		flood := strings.TrimRight(writeRest(t, o, o.nextByPriority(0)), "o")
		if share := float64(strings.Count(flood, "o")) / float64(len(flood)); closed {
			assert.Less(t, share, 0.001, "the last line of a link must be the last")
		} else {
			assert.InDelta(t, 0.1, share, 0.01)
		}
	}
}

func TestEachClassOverflowsByItself(t *testing.T) {
	for _, isUrgent := range []bool{false, true} {
		u := newUploadingNode(t, wire.Conditions{})
		u.cfg.OutboxLimit = 1000
		l := u.peers[0].link
		publish := func(isUrgent bool) {
			must(u.publish(wire.PostRequest{Text: strings.Repeat("x", 600), Relays: 1, IsUrgent: isUrgent}))(t)
		}
		publish(isUrgent)
		assert.Len(t, u.congested(isUrgent), 3)
		assert.Empty(t, u.congested(!isUrgent), "clients of the other class do not wait")
		publish(isUrgent)
		publish(!isUrgent)
		assert.True(t, *l.droppingOf(isUrgent))
		assert.False(t, *l.droppingOf(!isUrgent))
		assert.NotEmpty(t, l.out.ofClass(!isUrgent).held)

		full := l.out.ofClass(isUrgent)
		full.releaseParts(math.MaxInt64)
		full.next(len(full.next(0)))
		u.drained(l)
		assert.False(t, *l.droppingOf(isUrgent), "although the other class still waits")
	}
}

func TestAnUrgentLineDoesNotPassOneThatIsOnItsWay(t *testing.T) {
	o := newOutbox()
	assert.Equal(t, 5*time.Second, o.arrival(false, 5*time.Second))
	assert.Equal(t, 5*time.Second, o.arrival(true, time.Second))
	o.loseHeld()
	assert.Equal(t, time.Second, o.arrival(true, time.Second))
}

func TestAnUrgentMessageIsConfirmedAheadOfOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, patient)
		peer := nw.play(1, 9)
		nw.linked()
		post := func(isUrgent bool) <-chan int {
			holders, c := make(chan int, 1), nw.client(9)
			go func() {
				reply, _ := c.Post(t.Context(), wire.PostRequest{Text: "x", Relays: 1, IsUrgent: isUrgent})
				holders <- reply.Holders
			}()
			return holders
		}
		ordinary := post(false)
		for peer.line() != keptRequest+"\n" {
		}
		urgent := post(true)
		for peer.line() != urgentKeptRequest+"\n" {
		}
		peer.say(urgentKeptAll + "\n")
		assert.Equal(t, 2, <-urgent)
		peer.say(keptNotAll + "\n")
		assert.Equal(t, 1, <-ordinary)
	})
}

func TestAPeerWithoutPrioritiesGetsOrdinaryMessages(t *testing.T) {
	u := newUploadingNode(t, wire.Conditions{})
	l := u.peers[0].link
	l.out.priority.written = 1
	u.noteOldPeer(l, []byte(`{"error":"expected a string in ...; /RELAY takes ..."}`))
	require.True(t, l.lacksPriority)
	m := must(u.publish(wire.PostRequest{Text: "x", Relays: 1, IsUrgent: true}))(t)
	assert.True(t, m.IsUrgent)
	assert.Contains(t, string(l.out.priority.held), gossip.Relay.Verb)
	assert.NotContains(t, string(l.out.priority.held), "urgent")
	assert.Contains(t, string(u.peers[1].link.out.priority.held), "urgent")
}

// putText sends a line of one letter that compresses well, and fills a batch.
func (u uploadingNode) putText(letter string, priority gossip.Priority) bool {
	u.line = []byte(strings.Repeat(letter, wire.MaxBatch/2) + "\n")
	return u.carry(u.peers[0], &gossip.Packet{Kind: gossip.Relay}, priority, u.cfg.OutboxLimit)
}

// writeFrames plays the writer of a link without an upload limit. It returns the letter of each frame.
func writeFrames(t *testing.T, n *Node, l *link) (letters string) {
	for chunk, _ := n.nextChunk(l, 0); len(chunk) > 0; chunk, _ = n.nextChunk(l, len(chunk)) {
		for frame := range bytes.Lines(chunk) {
			letters += string(must(wire.Unpack(frame[:len(frame)-1], wire.MaxBatch))(t)[:1])
		}
	}
	return letters
}

func TestUrgentBatchesOvertakeWithoutAnUploadLimit(t *testing.T) {
	t.Parallel()
	n, u, l := batchingNode(t, wire.Conditions{})
	u.peers[0].Upload, u.cfg.OutboxLimit = 0, 2*wire.MaxBatch
	for range 3 {
		require.True(t, u.putText("o", gossip.Ordinary))
	}
	assert.False(t, u.putText("o", gossip.Ordinary))
	assert.True(t, u.putText("u", gossip.Urgent), "each class has its own limit")
	assert.False(t, l.out.priority.isEmpty())
	assert.Equal(t, "uooo", writeFrames(t, n, l))
	assert.EqualValues(t, l.out.totalWritten(), u.traffic.BytesSent)
}

func TestOrdinaryBatchesKeepTheirShare(t *testing.T) {
	t.Parallel()
	n, u, l := batchingNode(t, wire.Conditions{})
	u.peers[0].Upload = 0
	u.putText("o", gossip.Ordinary)
	for range 70 {
		u.putText("u", gossip.Urgent)
	}
	u.putText("a", gossip.AfterUrgent)
	assert.Equal(t, strings.Repeat("u", 32)+"o"+strings.Repeat("u", 38)+"a", writeFrames(t, n, l))
}
