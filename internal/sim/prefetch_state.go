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
	itab    unsafe.Pointer // identifies the type of the behaviors that it reads
	offsets []uintptr      // at least one in each cache line of their state; nil if there is none
	isDeep  bool           // all behaviors are deepPrefetchers

	states []unsafe.Pointer // of the current batch, like the next
	deep   []deepPrefetcher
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
	if t.Kind() != reflect.Pointer {
		return stateReader{}
	}
	r, size := stateReader{itab: unpack(example).itab}, min(t.Elem().Size(), maxStateBytes)
	for offset := uintptr(0); offset < size; offset += cacheLine {
		r.offsets = append(r.offsets, offset)
	}
	if size > cacheLine { // it may begin in the middle of a line
		r.offsets = append(r.offsets, size-1)
	}
	_, r.isDeep = example.(deepPrefetcher)
	return r
}

// read reads the state of the nodes with some indexes. The result means nothing.
func (r *stateReader) read(all []gossip.Node, nodes []uint32) (sum int) {
	if r.offsets == nil {
		return 0
	}
	states, deep := r.states[:0], r.deep[:0]
	for _, i := range nodes {
		if b := unpack(all[i].Behavior()); b.itab == r.itab && b.data != nil {
			states = append(states, b.data)
		}
	}
	for _, offset := range r.offsets {
		for _, state := range states {
			sum += int(*(*byte)(unsafe.Add(state, offset)))
		}
	}
	for k := 0; r.isDeep && k < len(nodes); k++ {
		deep = append(deep, all[nodes[k]].Behavior().(deepPrefetcher))
	}
	r.states, r.deep = states, deep
	return sum + readDeep(deep)
}

func readDeep(behaviors []deepPrefetcher) (sum int) {
	for _, b := range behaviors {
		sum += b.Prefetch()
	}
	return sum
}
