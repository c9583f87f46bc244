package sim

import (
	"reflect"
	"unsafe"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// stateReader prefetches the struct to which the Behavior of a node points, so that protocols need no prefetching
// code of their own.
type stateReader struct {
	itab    unsafe.Pointer // identifies the type of the behaviors that are read; see interfaceValue
	offsets []uintptr      // the bytes to read, at least one per cache line of the struct; nil if there is no struct
	isDeep  bool           // all behaviors are deepPrefetchers

	// These buffers are reused for each batch.
	states []unsafe.Pointer
	deep   []deepPrefetcher
}

// deepPrefetcher is a built-in protocol whose struct has a pointer that nearly every event follows. Prefetch reads the
// memory behind that pointer.
type deepPrefetcher interface{ Prefetch() int }

// interfaceValue is how Go represents a protocol.Behavior. Using package reflect instead would take more time than
// prefetching saves.
type interfaceValue struct{ itab, data unsafe.Pointer }

func unpack(b protocol.Behavior) interfaceValue { return *(*interfaceValue)(unsafe.Pointer(&b)) }

const (
	cacheLine     = 64 // bytes
	maxStateBytes = 4 * cacheLine
)

// newStateReader returns a reader for behaviors that have the type of example.
func newStateReader(example protocol.Behavior) stateReader {
	t := reflect.TypeOf(example)
	if t.Kind() != reflect.Pointer {
		return stateReader{}
	}

	r := stateReader{itab: unpack(example).itab}
	size := min(t.Elem().Size(), maxStateBytes)
	for offset := uintptr(0); offset < size; offset += cacheLine {
		r.offsets = append(r.offsets, offset)
	}
	if size > cacheLine { // a struct that begins in the middle of a cache line can reach into one more line
		r.offsets = append(r.offsets, size-1)
	}
	_, r.isDeep = example.(deepPrefetcher)
	return r
}

// read prefetches the state of the nodes with the given indexes. The value of the returned sum has no meaning.
func (r *stateReader) read(all []gossip.Node, nodes []uint32) (sum int) {
	if r.offsets == nil {
		return 0
	}

	states := r.states[:0]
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

	deep := r.deep[:0]
	if r.isDeep {
		for _, i := range nodes {
			deep = append(deep, all[i].Behavior().(deepPrefetcher))
		}
	}
	r.states, r.deep = states, deep // keep the buffers
	return sum + readDeep(deep)
}

func readDeep(behaviors []deepPrefetcher) (sum int) {
	for _, b := range behaviors {
		sum += b.Prefetch()
	}
	return sum
}
