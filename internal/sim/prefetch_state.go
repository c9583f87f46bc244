package sim

import (
	"reflect"
	"unsafe"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// stateReader reads the struct to which the Behavior of a node points, for the prefetcher. So no protocol needs code
// for that.
type stateReader struct {
	itab   unsafe.Pointer // identifies the type of the behaviors that it reads; nil: none
	last   uintptr        // the offset of the last byte that it reads
	isDeep bool           // all behaviors are deepPrefetchers, which it calls instead
}

// deepPrefetcher is a built-in protocol that follows a pointer at nearly every event.
type deepPrefetcher interface{ Prefetch() int }

// interfaceValue is how Go represents a protocol.Behavior. Package reflect would take longer than the prefetch saves.
type interfaceValue struct{ itab, data unsafe.Pointer }

func unpack(b protocol.Behavior) interfaceValue { return *(*interfaceValue)(unsafe.Pointer(&b)) }

const (
	cacheLine     = 64 // bytes
	maxStateBytes = 4 * cacheLine
)

func newStateReader(example protocol.Behavior) stateReader {
	t := reflect.TypeOf(example)
	if t.Kind() != reflect.Pointer || t.Elem().Size() == 0 {
		return stateReader{}
	}
	if _, isDeep := example.(deepPrefetcher); isDeep {
		return stateReader{isDeep: true}
	}
	return stateReader{itab: unpack(example).itab, last: min(t.Elem().Size(), maxStateBytes) - 1}
}

// read reads the state of the nodes with some indexes. The result means nothing.
func (r stateReader) read(all []gossip.Node, nodes []uint32) (sum int) {
	if r.isDeep {
		for _, i := range nodes {
			sum += all[i].Behavior().(deepPrefetcher).Prefetch()
		}
	}
	if r.itab == nil {
		return sum
	}
	for _, i := range nodes {
		if b := unpack(all[i].Behavior()); b.itab == r.itab && b.data != nil {
			for offset := uintptr(0); offset < r.last; offset += cacheLine {
				sum += int(*(*byte)(unsafe.Add(b.data, offset)))
			}
			sum += int(*(*byte)(unsafe.Add(b.data, r.last)))
		}
	}
	return sum
}
