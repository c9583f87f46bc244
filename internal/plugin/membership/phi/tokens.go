package phi

import (
	"time"

	"gossip/internal/core/gossip"
)

// TokenOwners implements gossip.TokenKeeper. It includes the contacts of which nothing is known yet, so a node
// that restarts has the whole ring at once. A Cassandra node reads it from its disk.
func (p *phi) TokenOwners(yield func(gossip.NodeID) bool) {
	for i := range p.members {
		if m := &p.members[i]; m.state != gossip.Left && !yield(m.ID) {
			return
		}
	}
}

// Evict implements gossip.TokenKeeper. Like nodetool removenode, it gossips a new generation of the member in
// which that has left. The generation is above that of any process that has started so far, because other nodes
// may know a later one than this node.
func (p *phi) Evict(e gossip.MemberEnv, id gossip.NodeID) {
	m := p.find(id)
	if m == nil {
		m = p.add(id)
	}
	if id != p.self && m.state != gossip.Left {
		m.Generation, m.Heartbeat = max(m.Generation, uint32(e.Now()/time.Second))+1, lastHeartbeat
		p.setState(e, m, gossip.Left, p.self)
	}
}
