package diagnosis

import (
	"slices"
	"time"

	"gossip/internal/files/agentlog"
)

// This file answers whether an agent has joined the pool.

// A contact is what the events say about the joins of a member.
type contact struct {
	started  time.Duration // the time of the member's latest start, or 0
	joined   time.Duration // the time of its first line about another member after that start, or 0
	hasPeers bool          // the member's log names another member, or another log names this one
	lastJoin time.Duration // the last time at which another agent saw the member join, or 0

	// firstName is the first member whose join its log has. In an excerpt, that may be the writer itself.
	firstName id
}

func newContacts(members int) []contact {
	return slices.Repeat([]contact{{firstName: agentlog.Nobody}}, members)
}

func (p *pool) noteContact(e agentlog.Event) {
	if e.Member != agentlog.Nobody {
		p.contacts[e.Member].hasPeers = true
	}
	if e.Kind == agentlog.Joined {
		p.contacts[e.Member].lastJoin = e.At
	}
	if e.Agent == agentlog.Nobody {
		return
	}

	c := &p.contacts[e.Agent]
	if e.Kind == agentlog.Joined && c.firstName == agentlog.Nobody {
		c.firstName = e.Member
	}

	mayBeOwnJoin := e.Kind == agentlog.Joined && e.Member == c.firstName && p.Members[e.Agent].IsNameGuessed
	switch {
	case e.Kind == agentlog.Started:
		c.started, c.joined = e.At, 0
	case e.Member != agentlog.Nobody && !mayBeOwnJoin && c.joined == 0:
		c.joined = e.At
		c.hasPeers = true
	}
}

// A writer identifies the log that has some error lines.
type writer struct {
	agent id
	file  string // empty for a known agent
}

func writerOf(lines *agentlog.ErrorLines) writer {
	if lines.Agent == agentlog.Nobody {
		return writer{lines.Agent, lines.File}
	}
	return writer{agent: lines.Agent}
}

// joinTimes returns when each writer joined the pool after its latest start. It omits those that did not.
func (p *pool) joinTimes() map[writer]time.Duration {
	times := make(map[writer]time.Duration)
	for agent, c := range p.contacts {
		if c.joined != 0 {
			times[writer{agent: id(agent)}] = c.joined
		}
	}

	for _, lines := range p.Errors {
		if lines.Hint != agentlog.JoinSucceeded {
			continue
		}

		successes := lines.Times
		if lines.Agent != agentlog.Nobody {
			successes = between(successes, p.contacts[lines.Agent].started, never-1)
		}

		known, isKnown := times[writerOf(lines)]
		if len(successes) > 0 && (!isKnown || successes[0] < known) {
			times[writerOf(lines)] = successes[0]
		}
	}
	return times
}

// wouldShowJoin reports whether the log of some error lines has the start of its agent, and would have a line for a
// successful join.
func (p *pool) wouldShowJoin(lines *agentlog.ErrorLines) bool {
	if lines.Agent == agentlog.Nobody {
		return false
	}

	logsJoins := p.usesSerf() || p.Product == agentlog.Dskit
	return logsJoins && p.hasInfoLog(lines.Agent) && p.contacts[lines.Agent].started != 0
}

func (p *pool) usesSerf() bool {
	return p.Product == agentlog.Consul || p.Product == agentlog.Nomad || p.Product == agentlog.Serf
}

// hasMoved reports whether a clue is about a name with two addresses, and the pool has later taken in a member at the
// second one. Then the member has changed its address, or has been renamed.
func (p *pool) hasMoved(c clue) bool {
	if c.hint != agentlog.SameName {
		return false
	}

	end := c.span().Until
	return slices.ContainsFunc(c.lines, func(lines *agentlog.ErrorLines) bool {
		return slices.ContainsFunc(p.byAddress[agentlog.HostOf(lines.Target)], func(member id) bool {
			return p.contacts[member].lastJoin > end
		})
	})
}

// isolatedAgents returns a line for each agent that has started, and has never met another of several members.
func (p *pool) isolatedAgents() (all []*agentlog.ErrorLines) {
	if !p.usesSerf() || p.Name == agentlog.WAN || len(p.Members) < 2 {
		return nil
	}

	for member, c := range p.contacts {
		if c.started != 0 && !c.hasPeers && p.Members[member].Address != "" {
			all = append(all, p.joinLine(id(member), agentlog.Isolated))
		}
	}
	return all
}

const joinPhrase = "EventMemberJoin"

// joinLine returns the join of a member, which shows its address, as the line of a hint that has no error line.
func (p *pool) joinLine(member id, hint *agentlog.Hint) *agentlog.ErrorLines {
	m := p.Members[member]
	return &agentlog.ErrorLines{
		Complaint: agentlog.Complaint{Hint: hint, Phrase: joinPhrase, Member: m.Name},
		Quote:     joinPhrase + ": " + m.Name + " " + m.Address,
		Agent:     agentlog.Nobody,
		Times:     []time.Duration{0},
	}
}
