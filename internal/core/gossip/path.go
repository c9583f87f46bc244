package gossip

import "gossip/internal/core/slab"

// Path lists the nodes that one copy of a message visited, from its origin to the node that holds it. A
// node can occur more than once. A nil Path is empty. Paths never change, so they can share their prefixes: a path is
// a linked list, and extending it by one node allocates one element.
type Path struct {
	before *Path // the path without its last node
	last   NodeID
	length int32  // the number of nodes on the whole path
	digits int32  // the number of decimal digits in all node IDs of the path
	hash   uint32 // the hash of all node IDs of the path
}

// NewPath returns the path through the given nodes, nil for none.
func NewPath(ids []NodeID) *Path { return new(PathAllocator).New(ids) }

// Append returns a new path: p, then the given node.
func (p *Path) Append(node NodeID) *Path { return new(PathAllocator).Append(p, node) }

// PathAllocator allocates the elements of paths, in one of two ways:
//
//   - Without a cache, it allocates them in blocks. A block stays in memory as long as any of its paths does.
//   - With a cache, it allocates each element separately. New paths extend cached paths, so with blocks, each block
//     would point to an older block, and no block would ever be freed.
type PathAllocator struct {
	blocks slab.Allocator[Path]

	// recent caches paths by their hash, so that a recurring path takes no new memory. In a small network nearly all
	// paths recur. It is nil without a cache.
	recent []*Path
	newest *Path // the element that was added to the cache last

	// bytes is the memory of the uncharged elements. An element is uncharged from its allocation until a message adds
	// its size to Store.Bytes; see takeBytes.
	bytes int64
}

const pathBytes = 24 // the size of one element of a path

// recentPaths is the length of PathAllocator.recent.
const recentPaths = 4096

// enableCache turns the cache on.
func (a *PathAllocator) enableCache() { a.recent = make([]*Path, recentPaths) }

// New returns the path through the given nodes, nil for none.
func (a *PathAllocator) New(ids []NodeID) (p *Path) {
	a.dropUncharged()
	for _, id := range ids {
		p = a.Append(p, id)
	}
	return p
}

// Reuse reports whether the caller can use p instead of calling New with the nodes of p. This is the case if p is in
// the cache, because New would then return p itself. Like New, Reuse first drops the uncharged elements.
func (a *PathAllocator) Reuse(p *Path) bool {
	a.dropUncharged()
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
		a.recent[hash%recentPaths] = next
		a.newest = next
	}

	next.before = p
	next.last = node
	next.hash = hash
	next.length = int32(p.Len() + 1)
	next.digits = int32(p.Digits()) + digits(node)
	return next
}

// takeBytes returns the memory of the uncharged elements, for the caller to charge to a message. It resets that count.
func (a *PathAllocator) takeBytes() int64 {
	bytes := a.bytes
	a.bytes = 0
	return bytes
}

// dropUncharged removes the uncharged elements from the cache. Otherwise a later path could reuse them, and no message
// would ever be charged for their memory. The uncharged elements are a.newest and the elements right before it on its
// path.
func (a *PathAllocator) dropUncharged() {
	uncharged := a.takeBytes()
	for p := a.newest; p != nil && uncharged > 0; p = p.before {
		a.recent[p.hash%recentPaths] = nil
		uncharged -= pathBytes
	}
}

// Len returns the number of nodes on the path.
func (p *Path) Len() int {
	if p == nil {
		return 0
	}
	return int(p.length)
}

// Digits returns the number of decimal digits in all node IDs of the path, which determines its size on the wire.
func (p *Path) Digits() int {
	if p == nil {
		return 0
	}
	return int(p.digits)
}

// digits returns the number of decimal digits of an ID.
func digits(id NodeID) int32 {
	const maxDigits = 9 // enough for MaxNodeID, and keeps bound from overflowing

	d := int32(1)
	for bound := NodeID(10); id >= bound && d < maxDigits; bound *= 10 {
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
	end := len(ids) + p.Len() // the list runs backward, so fill in the nodes from the end
	ids = append(ids, make([]NodeID, p.Len())...)
	for ; p != nil; p = p.before {
		end--
		ids[end] = p.last
	}
	return ids
}

// inspect returns the origin of the path, and the last node that occurs twice in a row, or 0 if no node does.
func (p *Path) inspect() (origin, repeated NodeID) {
	var following NodeID // the node after p.last; the loop goes from the end of the path to its origin
	for ; p != nil; p = p.before {
		if p.last == following && repeated == noNode {
			repeated = following
		}
		following = p.last
	}

	origin = following // the node that the loop has visited last
	return origin, repeated
}
