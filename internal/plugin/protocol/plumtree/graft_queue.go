package plumtree

import (
	"time"

	"gossip/protocol"
)

// graftQueue is a binary heap. The earliest time comes first. It does not use container/heap, which would
// allocate twice for each announced message.
type graftQueue []graftDue

// graftDue says when to ask for a missing message.
type graftDue struct {
	key protocol.Key
	at  time.Duration
}

func (q *graftQueue) push(due graftDue) {
	*q = append(*q, due)
	heap := *q

	// Sift the new entry up.
	for i := len(heap) - 1; i > 0; {
		parent := (i - 1) / 2
		if heap[parent].at <= heap[i].at {
			return
		}
		heap[parent], heap[i] = heap[i], heap[parent]
		i = parent
	}
}

// pop removes the first entry. The queue must not be empty.
func (q *graftQueue) pop() graftDue {
	heap := *q
	first := heap[0]
	last := len(heap) - 1
	heap[0] = heap[last]
	heap = heap[:last]
	*q = heap

	// Sift the moved entry down.
	for i := 0; 2*i+1 < len(heap); {
		child := 2*i + 1
		if child+1 < len(heap) && heap[child+1].at < heap[child].at {
			child++
		}
		if heap[i].at <= heap[child].at {
			break
		}
		heap[i], heap[child] = heap[child], heap[i]
		i = child
	}
	return first
}
