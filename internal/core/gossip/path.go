package gossip

import "gossip/internal/core/slab"

// Path lists the nodes that one copy of a message visited, from its origin to the node that holds it. A
// node can be in it more than once. A nil Path is empty. Paths never change, so they can share their
// beginnings: a longer path costs one element more.
type Path struct {
	before *Path // the path without its last node
	last   NodeID
	length int32  // of the whole path
	digits int32  // decimal digits in all its ids
	hash   uint32 // of all its ids
}

// NewPath returns the path through the given nodes, nil for none.
func NewPath(ids []NodeID) *Path { return new(PathAllocator).New(ids) }

// Append returns a new path: p, then the given node.
func (p *Path) Append(node NodeID) *Path { return new(PathAllocator).Append(p, node) }

// PathAllocator allocates paths. Without a cache it does so in blocks, which stay in memory as long as any
// path in them. With a cache it cannot: each block would point to an older one, and none would ever be freed.
type PathAllocator struct {
	blocks slab.Allocator[Path]
	// recent caches paths by their hash, so that a path that comes again takes no memory. In a small
	// network nearly all do. It is nil without a cache.
	recent []*Path
	newest *Path
	bytes  int64 // taken by the elements that were made since takeBytes
}

const pathBytes = 24 // of one element

// recentPaths is the length of PathAllocator.recent.
const recentPaths = 4096

// enableCache turns the cache on.
func (a *PathAllocator) enableCache() { a.recent = make([]*Path, recentPaths) }

// New returns the path through the given nodes, nil for none.
func (a *PathAllocator) New(ids []NodeID) (p *Path) {
	a.discard()
	for _, id := range ids {
		p = a.Append(p, id)
	}
	return p
}

// Reuse reports whether New would return p for the nodes of p, and allocate nothing. If so, it has the same
// effect as that call.
func (a *PathAllocator) Reuse(p *Path) bool {
	a.discard()
	return a.recent != nil && a.recent[p.hash%recentPaths] == p
}

// Append returns a new path: p, then the given node.
func (a *PathAllocator) Append(p *Path, node NodeID) *Path {
	hash := uint32(node)
	if p != nil {
		hash += p.hash
	}
	hash *= 0x9e3779b1 // 2^32 divided by the golden ratio: spreads neighboring numbers
	hash ^= hash >> 15
	if a.recent != nil {
		same := a.recent[hash%recentPaths]
		if same != nil && same.before == p && same.last == node {
			return same
		}
	}
	a.bytes += pathBytes
	var next *Path
	if a.recent == nil {
		next = &a.blocks.Take(1)[0]
	} else {
		next = new(Path)
		a.recent[hash%recentPaths], a.newest = next, next
	}
	next.before, next.last, next.hash = p, node, hash
	next.length, next.digits = int32(p.Len()+1), int32(p.Digits())+digits(node)
	return next
}

// takeBytes returns the memory of the paths that were made since the last call.
func (a *PathAllocator) takeBytes() int64 {
	bytes := a.bytes
	a.bytes = 0
	return bytes
}

// discard takes the elements out of the cache that were made since takeBytes. Nobody has counted their
// memory, so no later path may get them for free.
func (a *PathAllocator) discard() {
	for p, left := a.newest, a.takeBytes(); p != nil && left > 0; p, left = p.before, left-pathBytes {
		a.recent[p.hash%recentPaths] = nil
	}
}

// Len returns the number of nodes on the path.
func (p *Path) Len() int {
	if p == nil {
		return 0
	}
	return int(p.length)
}

// Digits returns the number of decimal digits in all ids of the path. It tells how long the path is on
// the wire.
func (p *Path) Digits() int {
	if p == nil {
		return 0
	}
	return int(p.digits)
}

func digits(id NodeID) int32 {
	d := int32(1)
	for bound := NodeID(10); id >= bound && d < 9; bound *= 10 {
		d++
	}
	return d
}

// Last returns the node at which the path ends, 0 for the empty path.
func (p *Path) Last() NodeID {
	if p == nil {
		return 0
	}
	return p.last
}

// Before returns the node before the last one, 0 if there is none.
func (p *Path) Before() NodeID {
	if p == nil {
		return 0
	}
	return p.before.Last()
}

// Origin returns the node at which the path begins, 0 for the empty path.
func (p *Path) Origin() (origin NodeID) {
	for ; p != nil; p = p.before {
		origin = p.last
	}
	return origin
}

// AppendIDs appends the nodes of the path, origin first.
func (p *Path) AppendIDs(ids []NodeID) []NodeID {
	end := len(ids) + p.Len()
	ids = append(ids, make([]NodeID, p.Len())...)
	for ; p != nil; p = p.before {
		end--
		ids[end] = p.last
	}
	return ids
}

// inspect returns the origin, and the last node that comes twice in a row, or 0 if none does.
func (p *Path) inspect() (origin, repeated NodeID) {
	for ; p != nil; p = p.before {
		if p.last == origin && repeated == 0 {
			repeated = origin
		}
		origin = p.last
	}
	return origin, repeated
}
