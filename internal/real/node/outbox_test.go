package node

import (
	"bytes"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Bytes that are added during a write come after it. None is lost or sent twice.
func TestAnOutboxKeepsTheOrder(t *testing.T) {
	t.Parallel()
	out := newOutbox()
	const limit = 10 * maxWrite
	line := func(letter byte, size int) []byte { return bytes.Repeat([]byte{letter}, size) }
	require.True(t, out.append(line('a', maxWrite+10), limit))
	first := out.next(0)
	assert.Equal(t, line('a', maxWrite), first)
	require.True(t, out.append(line('b', 5), limit))
	assert.Equal(t, maxWrite+15, out.backlog())

	assert.Equal(t, line('a', 10), out.next(len(first)))
	assert.EqualValues(t, maxWrite, out.written, "a peer that takes some of it is slow, and not stalled")
	assert.Equal(t, line('b', 5), out.next(10))
	assert.Equal(t, 5, out.backlog())
	assert.Empty(t, out.next(5))
	assert.Zero(t, out.backlog())
}

func TestAnOutboxHasALimit(t *testing.T) {
	t.Parallel()
	out := newOutbox()
	require.True(t, out.append(make([]byte, 100), 10), "an empty outbox takes a line of any size")
	assert.False(t, out.append(make([]byte, 1), 10))
	out.next(0)
	assert.False(t, out.append(make([]byte, 1), 10), "bytes that are being written count toward the limit")
	out.next(100)
	assert.True(t, out.append(make([]byte, 10), 10))
	out.close()
	assert.False(t, out.append(nil, 10))
	assert.Len(t, out.next(0), 10, "a closed outbox still sends the bytes that it has")
	out.discard()
	assert.Zero(t, out.backlog())
}

func TestAnOutboxKeepsALargeBufferOnlyForAWhile(t *testing.T) {
	o := newOutbox()
	send := func(now time.Duration, size int) {
		require.True(t, o.append(make([]byte, size), math.MaxInt))
		o.shrink(now)
		sent := 0
		for chunk := o.next(0); len(chunk) > 0; chunk = o.next(len(chunk)) {
			sent += len(chunk)
			o.shrink(now)
		}
		require.Equal(t, size, sent)
	}
	capacity := func() int { return cap(o.filling) + cap(o.sending) }

	send(time.Hour, 4*smallBuffer)
	for range 3 {
		send(time.Hour+shrinkDelay, 10)
	}
	assert.GreaterOrEqual(t, capacity(), 4*smallBuffer)
	for range 3 {
		send(time.Hour+shrinkDelay+1, 10)
	}
	assert.Less(t, capacity(), smallBuffer)
}
