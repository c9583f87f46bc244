package sim

import "gossip/internal/core/gossip"

// pool holds the packets in flight, so that events need no pointers: an event has the place of its packet, which is an
// index into the pool. A packet that a node sends to several peers in one step is stored once.
type pool struct {
	blocks[pooledPacket]
	free []int32 // the places that can be reused
	last int32   // the place of the last packet of this step, or -1
}

type pooledPacket struct {
	packet gossip.Packet
	events int32 // the number of events that refer to the packet
	_      int32 // padding: an element fills a cache line
}

func (p *pool) reset() {
	p.free = p.free[:0]
	p.len = 0
	p.last = -1
}

// startStep begins the step of a node. Only packets of the same step share a place.
func (p *pool) startStep() { p.last = -1 }

// put stores a packet for one event, and returns its place.
func (p *pool) put(packet *gossip.Packet) int32 {
	if p.last >= 0 {
		if same := p.at(int(p.last)); same.packet == *packet {
			same.events++
			return p.last
		}
	}

	if n := len(p.free); n > 0 {
		p.last = p.free[n-1]
		p.free = p.free[:n-1]
	} else {
		p.last = int32(p.len)
		p.add()
	}

	pooled := p.at(int(p.last))
	pooled.packet.Set(packet)
	pooled.events = 1
	return p.last
}

// packet returns the packet at a place. The pointer is valid until the place is released.
func (p *pool) packet(place int32) *gossip.Packet { return &p.at(int(place)).packet }

// release frees the place of a packet after its last event.
func (p *pool) release(place int32) {
	pooled := p.at(int(place))
	pooled.events--
	if pooled.events == 0 {
		p.free = append(p.free, place)
	}
}

// blocks is a list that grows by blocks, so that millions of elements are never copied. Setting len to 0
// empties it and keeps the memory.
type blocks[T any] struct {
	all [][]T
	len int
}

const blockSize = 1 << 10

// add appends an element and returns it. The element may hold old data.
func (b *blocks[T]) add() *T {
	if b.len == len(b.all)*blockSize {
		b.all = append(b.all, make([]T, blockSize))
	}
	b.len++
	return b.at(b.len - 1)
}

func (b *blocks[T]) at(i int) *T { return &b.all[uint(i)/blockSize][uint(i)%blockSize] }

// batch returns up to batchSize elements that begin at index i and are adjacent in memory.
func (b *blocks[T]) batch(i int) []T {
	begin := i % blockSize
	remaining := b.len - i
	end := min(begin+batchSize, begin+remaining, blockSize)
	return b.all[i/blockSize][begin:end]
}

// reuse returns an empty list that has the memory of b.
func (b *blocks[T]) reuse() blocks[T] { return blocks[T]{all: b.all} }
