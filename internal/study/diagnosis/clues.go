package diagnosis

import (
	"net/netip"
	"slices"
	"strings"
	"time"

	"gossip/internal/files/agentlog"
)

// A clue has the error lines of a pool that have one hint, the most frequent first.
type clue struct {
	hint  *agentlog.Hint
	lines []*agentlog.ErrorLines
}

// cluesOf groups the error lines of a pool by their hints.
func (p *pool) cluesOf(all []*agentlog.ErrorLines) (clues []clue) {
	for _, lines := range all {
		if lines.Hint.Class == agentlog.Normal {
			continue
		}

		i := slices.IndexFunc(clues, func(c clue) bool { return c.hint == lines.Hint })
		if i < 0 {
			i = len(clues)
			clues = append(clues, clue{hint: lines.Hint})
		}
		clues[i].lines = append(clues[i].lines, lines)
	}

	for i, c := range clues {
		if c.hint == agentlog.UnexpectedPing && p.areOwnPings(c) {
			clues[i].hint = agentlog.SameAddress
		}
	}
	return clues
}

// areOwnPings reports whether the writers of a clue have sent its unexpected pings themselves. A new member at the
// address of an old one does so too, but it gets most such pings from the others.
func (p *pool) areOwnPings(c clue) bool {
	if 2*c.only(p.isOwnPing).count() > c.count() {
		return true
	}

	// Without the addresses of the members, it is a sign that one sender has pinged several of them in vain.
	var senders, members distinct
	for _, lines := range c.lines {
		senders.add(lines.Sender)
		members.add(lines.Member)
	}
	return len(senders.values) == 1 && len(members.values) > 1
}

// isOwnPing reports whether pings for another member have come from the host that has received them.
func (p *pool) isOwnPing(lines *agentlog.ErrorLines) bool {
	sender, err := netip.ParseAddr(lines.Sender)
	if err != nil {
		return false
	}

	isFromWriter := p.addressOf(lines.Agent) == lines.Sender
	isFromTarget := p.addressOf(p.named(lines)) == lines.Sender
	return sender.IsLoopback() || isFromWriter || isFromTarget
}

// only returns the part of a clue whose lines meet a condition.
func (c clue) only(condition func(*agentlog.ErrorLines) bool) clue {
	part := clue{hint: c.hint}
	for _, lines := range c.lines {
		if condition(lines) {
			part.lines = append(part.lines, lines)
		}
	}
	return part
}

// onlyAt returns the part of a clue whose single lines meet a condition.
func (c clue) onlyAt(condition func(lines *agentlog.ErrorLines, at time.Duration) bool) clue {
	part := clue{hint: c.hint}
	for _, lines := range c.lines {
		kept := *lines
		kept.Times = slices.DeleteFunc(slices.Clone(lines.Times), func(at time.Duration) bool {
			return !condition(lines, at)
		})
		if len(kept.Times) > 0 {
			part.lines = append(part.lines, &kept)
		}
	}
	return part
}

func (c clue) count() (count int) {
	for _, lines := range c.lines {
		count += len(lines.Times)
	}
	return count
}

// times returns the times of all lines, ascending.
func (c clue) times() (times []time.Duration) {
	for _, lines := range c.lines {
		times = append(times, lines.Times...)
	}

	slices.Sort(times)
	return times
}

// span returns the time from the first to the last line that has a time, or the zero Span.
func (c clue) span() agentlog.Span {
	times := between(c.times(), 1, never-1)
	if len(times) == 0 {
		return agentlog.Span{}
	}
	return agentlog.Span{From: times[0], Until: times[len(times)-1]}
}

// named returns the member whose name some error lines have, or Nobody.
func (p *pool) named(lines *agentlog.ErrorLines) id {
	byName := func(m agentlog.Member, name string) int { return strings.Compare(m.Name, name) }
	if i, found := slices.BinarySearchFunc(p.Members, lines.Member, byName); found {
		return id(i)
	}
	return agentlog.Nobody
}

// subjectOf returns the member that some error lines are about, by its name or by its address, or Nobody.
func (p *pool) subjectOf(lines *agentlog.ErrorLines) id {
	if lines.Member != "" {
		return p.named(lines)
	}

	owners := p.byAddress[agentlog.HostOf(addressIn(lines))]
	if len(owners) != 1 {
		return agentlog.Nobody
	}
	return owners[0]
}

// addressIn returns the address of the other end in some error lines, or "".
func addressIn(lines *agentlog.ErrorLines) string {
	if lines.Target != "" || lines.Member != "" { // a named member is not the sender
		return lines.Target
	}
	return lines.Sender
}

func (p *pool) addressOf(member id) string {
	if member == agentlog.Nobody {
		return ""
	}
	return p.Members[member].Address
}

func membersByAddress(members []agentlog.Member) map[string][]id {
	byAddress := make(map[string][]id)
	for member, m := range members {
		if m.Address != "" {
			byAddress[m.Address] = append(byAddress[m.Address], id(member))
		}
	}
	return byAddress
}
