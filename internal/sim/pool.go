package sim

import "gossip/internal/core/gossip"

// pool holds the packets in flight, so that events need no pointers. A packet that a node sends to several
// peers in one step is stored once.
type pool struct {
	blocks[pooledPacket]
	free []int32
	last int32 // place of the last packet of this step, or -1
}

type pooledPacket struct {
	packet gossip.Packet
	events int32 // events that refer to the packet
	_      int32 // padding: an element fills a cache line
}

func (p *pool) reset() { p.free, p.len, p.last = p.free[:0], 0, -1 }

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
	at := p.at(int(p.last))
	at.packet.Set(packet)
	at.events = 1
	return p.last
}

// packet returns the packet of an event. It is valid until its release.
func (p *pool) packet(place int32) *gossip.Packet { return &p.at(int(place)).packet }

// release frees the place of a packet after its last event.
func (p *pool) release(place int32) {
	at := p.at(int(place))
	if at.events--; at.events == 0 {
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

// add appends an element and returns it. It may hold old data.
func (b *blocks[T]) add() *T {
	if b.len == len(b.all)*blockSize {
		b.all = append(b.all, make([]T, blockSize))
	}
	b.len++
	return b.at(b.len - 1)
}

func (b *blocks[T]) at(i int) *T { return &b.all[uint(i)/blockSize][uint(i)%blockSize] }

// batch returns up to batchSize elements from i on that are adjacent in memory.
func (b *blocks[T]) batch(i int) []T {
	at := i % blockSize
	return b.all[i/blockSize][at:min(at+batchSize, blockSize, at+b.len-i)]
}

func (b *blocks[T]) reuse() blocks[T] { return blocks[T]{all: b.all} }
