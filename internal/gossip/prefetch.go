package gossip

// A driver of a million nodes waits for memory most of the time. If it first reads what the next events
// need, the processor loads all of that in parallel.

// Prefetch reads what the next event at the node will most likely need, and changes nothing. The result
// means nothing; without it, the compiler would remove the reads.
func (n *Node) Prefetch() int { return n.store.shared.prefetch(n) }

// prefetchStore is for protocols whose state is small or in the Node. The others have a function of their own in
// their ProtocolInfo. These functions have to be short, so that many reads overlap. That is why they use p, _ := ...
// on the protocol: without a possible panic they need no stack frame.
func prefetchStore(n *Node) int {
	if arrivals := n.store.first.Arrivals; len(arrivals) > 0 {
		return int(arrivals[len(arrivals)-1].At)
	}
	return 0
}

// prefetchView is for nodes with a membership, which has most of their events.
func prefetchView(n *Node) int {
	if peers := n.peers.Len(); peers > 0 {
		return int(n.peers.At(0) + n.peers.At(peers-1))
	}
	return 0
}

func prefetchFlood(n *Node) int {
	f, _ := n.protocol.(*flood)
	if len(f.first.counts) == 0 {
		return 0
	}
	return prefetchStore(n) + int(f.first.counts[0].sent)
}

func prefetchRumor(n *Node) int {
	r, _ := n.protocol.(*rumor)
	return prefetchStore(n) + len(r.hot)
}

func prefetchAntiEntropy(n *Node) int {
	a, _ := n.protocol.(*antiEntropy)
	return prefetchStore(n) + a.lastCount
}

func prefetchHybrid(n *Node) int {
	h, _ := n.protocol.(*hybrid)
	return prefetchStore(n) + len(h.rumor.hot) + h.backstop.lastCount
}

func prefetchPlumtree(n *Node) int {
	t, _ := n.protocol.(*plumtree)
	return prefetchStore(n) + len(t.lazy)
}

// prefetchAveraging reads both ends of the state, because they may be in two cache lines.
func prefetchAveraging(n *Node) int {
	a, _ := n.protocol.(*averaging)
	return int(a.cfg.rounds) + int(a.replyCycles)
}

func prefetchPushSum(n *Node) int {
	p, _ := n.protocol.(*pushSum)
	return int(p.cfg.rounds) + len(p.down)
}
