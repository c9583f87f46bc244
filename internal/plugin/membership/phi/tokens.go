package phi

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
)

// tokens is the positions of a member on the ring, ascending. They never change, so simulated nodes share them.
type tokens []uint64

// Tokens implements gossip.TokenKeeper.
func (p *phi) Tokens(id gossip.NodeID) []uint64 {
	if m, found := p.list.find(id); found && m.state != gossip.Left {
		return *p.tokensOf(id)
	}
	return nil
}

func (p *phi) tokensOf(id gossip.NodeID) *tokens {
	if t := p.otherTokens[id]; t != nil {
		return t
	}
	return p.cfg.usualTokensOf(id)
}

// setTokens stores the tokens that a member has announced.
func (p *phi) setTokens(id gossip.NodeID, t *tokens) {
	if usual := p.cfg.usualTokensOf(id); t == usual || slices.Equal(*t, *usual) {
		delete(p.otherTokens, id)
		return
	}
	if p.otherTokens == nil {
		p.otherTokens = make(map[gossip.NodeID]*tokens)
	}
	p.otherTokens[id] = t
}

// usualTokensOf returns the tokens of a member that has the same parameters, as the nodes of a network do. So a node
// can compute the tokens of a contact that it has not heard yet.
func (c *config) usualTokensOf(id gossip.NodeID) *tokens {
	t := c.usualTokens[id]
	if t == nil {
		t = new(tokens(ring.Tokens(c.tokenSeed, id, c.tokens)))
		c.usualTokens[id] = t
	}
	return t
}

// TokenOwners implements gossip.TokenKeeper. It includes the contacts of which nothing is known yet, so a node
// that restarts has the whole ring at once. A Cassandra node reads it from its disk.
func (p *phi) TokenOwners(yield func(gossip.NodeID) bool) {
	for i, id := range p.list.ids {
		if p.list.statuses[i].state != gossip.Left && !yield(id) {
			return
		}
	}
}

// Evict implements gossip.TokenKeeper. Like nodetool removenode, it gossips a new generation of the member in
// which that has left. The generation is above that of any process that has started so far, because other nodes
// may know a later one than this node.
func (p *phi) Evict(e gossip.MemberEnv, id gossip.NodeID) {
	if m := p.ensure(id); id != p.self && m.state != gossip.Left {
		*m.version = newVersion(max(m.generation(), uint32(e.Now()/time.Second))+1, lastHeartbeat)
		p.setState(e, m, gossip.Left, p.self)
	}
}
