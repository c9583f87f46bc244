package phi

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
)

// tokens holds the positions of a member on the ring, ascending. They never change, so simulated nodes share them.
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

// setTokens stores the tokens that a member has announced, unless usualTokensOf can compute them.
func (p *phi) setTokens(id gossip.NodeID, t *tokens) {
	usual := p.cfg.usualTokensOf(id)
	if t == usual || slices.Equal(*t, *usual) {
		delete(p.otherTokens, id)
		return
	}

	if p.otherTokens == nil {
		p.otherTokens = make(map[gossip.NodeID]*tokens)
	}
	p.otherTokens[id] = t
}

// usualTokensOf returns the tokens that a member has if it uses the same parameters as this node. The nodes of a
// network do use the same parameters, so a node can compute the tokens of a contact that it has not heard from yet.
func (c *config) usualTokensOf(id gossip.NodeID) *tokens {
	t := c.usualTokens[id]
	if t == nil {
		drawn := tokens(ring.Tokens(c.tokenSeed, id, c.tokens))
		t = &drawn
		c.usualTokens[id] = t
	}
	return t
}

// TokenOwners implements gossip.TokenKeeper. It includes the contacts of which nothing is known yet, so a node
// that restarts has the whole ring at once, like a Cassandra node, which reads the ring from its disk.
func (p *phi) TokenOwners(yield func(gossip.NodeID) bool) {
	for i, id := range p.list.ids {
		if p.list.statuses[i].state == gossip.Left {
			continue
		}
		if !yield(id) {
			return
		}
	}
}

// Evict implements gossip.TokenKeeper. Like nodetool removenode, it gossips a new generation of the member, in which
// the member has left. The new generation must also exceed generations that only other nodes know. A generation is the
// Unix time at which a process started, so Evict chooses a generation above the current time.
func (p *phi) Evict(e gossip.MemberEnv, id gossip.NodeID) {
	m := p.ensure(id)
	if id == p.self || m.state == gossip.Left {
		return
	}

	latest := max(m.generation(), uint32(e.Now()/time.Second))
	*m.version = newVersion(latest+1, lastHeartbeat)
	p.setState(e, m, gossip.Left, p.self)
}
