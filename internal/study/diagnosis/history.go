package diagnosis

import (
	"iter"
	"math"
	"slices"
	"time"

	"gossip/internal/files/agentlog"
)

const (
	never = time.Duration(math.MaxInt64)

	// These numbers bound the memory. A history with enoughRecords ends at the next pause in the trouble, and one with
	// maxRecords ends at once.
	enoughRecords, maxRecords = 1 << 19, 1 << 20

	// An accusation needs more memory than other records, because the evidence lists it for both of its ends.
	recordsPerAccusation = 6
)

type id = agentlog.ID

// An accusation is a probe that has failed, at least over UDP.
type accusation struct {
	at               time.Duration
	accuser, accused id // the accuser is agentlog.Nobody if a merged log does not name it
	isOnlyTCP        bool

	// isHearsay says that the accuser's log is missing, and that the accusation comes from the accused's refutation.
	isHearsay bool
}

// ends returns the member whose log has the accusation, and the member that the line names.
func (a accusation) ends() (writer, named id) {
	if a.isHearsay {
		return a.accused, a.accuser
	}
	return a.accuser, a.accused
}

// A listing is a time in which an agent lists a member as failed.
type listing struct {
	agent, member id
	from, until   time.Duration // until is never if the logs show no end
}

// A history has what the logs of a pool say about a long time. All its lists are in the order of time.
type history struct {
	*pool
	accusations []accusation
	listings    []listing

	refutations   map[id][]time.Duration // when each agent refuted a suspicion
	revivals      map[id][]time.Duration // when each agent refuted its death
	starts        map[id][]time.Duration
	probes        map[id][]time.Duration // the times of each agent's failed probes that complete has excused
	confirmations map[id][]time.Duration // when each member was marked as failed with the support of other members

	open        map[id]map[id]int // the index of each listing that has not ended, by member and agent
	records     int
	lastTrouble time.Duration // the time of the latest accusation or listing

	stays      [][]agentlog.Span // the result of presences, once the history is complete
	population census            // the census of the stays
}

// histories reads the events of a pool once. All but very large logs fit into one history.
func (p *pool) histories() iter.Seq[*history] {
	return func(yield func(*history) bool) {
		h := p.newHistory()
		for event := range p.Events() {
			if subjectOf(event) == agentlog.Nobody {
				continue
			}

			isPause := event.At-h.lastTrouble > p.intervals(briefTime)
			if h.records >= maxRecords || (h.records >= enoughRecords && isPause) {
				h.interrupt(event.At)
				if !yield(h.complete()) {
					return
				}
				h = p.newHistory()
			}

			p.notePresence(event)
			p.noteContact(event)
			h.add(event)
		}
		yield(h.complete())
	}
}

// subjectOf returns the member that an event is about.
func subjectOf(e agentlog.Event) id {
	switch e.Kind {
	case agentlog.Refuted, agentlog.RefutedDeath, agentlog.Started, agentlog.Leaving:
		return e.Agent
	}
	return e.Member
}

func (p *pool) newHistory() *history {
	return &history{
		pool:          p,
		refutations:   make(map[id][]time.Duration),
		revivals:      make(map[id][]time.Duration),
		starts:        make(map[id][]time.Duration),
		probes:        make(map[id][]time.Duration),
		confirmations: make(map[id][]time.Duration),
		open:          make(map[id]map[id]int),
	}
}

func (h *history) add(e agentlog.Event) {
	switch e.Kind {
	case agentlog.ProbeFailed, agentlog.OnlyTCP:
		isOnlyTCP := e.Kind == agentlog.OnlyTCP
		h.addAccusation(accusation{at: e.At, accuser: e.Agent, accused: e.Member, isOnlyTCP: isOnlyTCP})
	case agentlog.Refuted:
		h.addSignOfLife(h.refutations, e)
		h.addHearsay(e)
	case agentlog.RefutedDeath:
		h.addSignOfLife(h.revivals, e)
	case agentlog.Started:
		h.addSignOfLife(h.starts, e)
	case agentlog.Marked, agentlog.Confirmed:
		h.addTimeout(e)
	case agentlog.Failed:
		h.beginListing(e)
	case agentlog.Joined:
		h.endListing(e.Member, e.Agent, e.At)
	case agentlog.Left:
		h.addLeft(e)
	case agentlog.Leaving:
		h.addLeave(e.Agent, e.At)
	}
}

func (h *history) addAccusation(a accusation) {
	if a.accused == a.accuser {
		return
	}
	h.accusations = append(h.accusations, a)
	h.lastTrouble = a.at
	h.records += recordsPerAccusation

	// Nobody probes a dead member. So a probe shows that the member is back, unless it was under way at the death.
	if !h.hasViews {
		h.endListingsBefore(a.accused, a.at-h.intervals(longestProbe), a.at)
	}
}

// addHearsay lets a refutation stand in for the failed probe, if no log would show that probe.
func (h *history) addHearsay(e agentlog.Event) {
	if e.Member != agentlog.Nobody && !h.covers(e.Member, e.At) && !h.hasAccusedLately(e.Member, e.Agent) {
		h.addAccusation(accusation{at: e.At, accuser: e.Member, accused: e.Agent, isHearsay: true})
	}
}

// hasAccusedLately reports whether one of the latest failed probes has these ends. It may be the last line of its log,
// which then does not cover the refutation.
func (h *history) hasAccusedLately(accuser, accused id) bool {
	const latest = 100
	recent := h.accusations[max(0, len(h.accusations)-latest):]
	return slices.ContainsFunc(recent, func(a accusation) bool {
		return a.accuser == accuser && a.accused == accused && !a.isHearsay
	})
}

// addSignOfLife adds the time of an event that makes the others list its agent as alive.
func (h *history) addSignOfLife(times map[id][]time.Duration, e agentlog.Event) {
	times[e.Agent] = append(times[e.Agent], e.At)
	h.records++
	if !h.hasViews {
		h.endListingsBefore(e.Agent, never, e.At)
	}
}

// addTimeout records that a suspicion has timed out. With Serf, a further line begins the listing.
func (h *history) addTimeout(e agentlog.Event) {
	if e.Kind == agentlog.Confirmed {
		h.confirmations[e.Member] = append(h.confirmations[e.Member], e.At)
		h.records++
	}
	if !h.hasViews {
		h.beginListing(e)
	}
}

func (h *history) beginListing(e agentlog.Event) {
	h.endListing(e.Member, e.Agent, e.At)
	if h.open[e.Member] == nil {
		h.open[e.Member] = make(map[id]int)
	}

	h.open[e.Member][e.Agent] = len(h.listings)
	h.listings = append(h.listings, listing{agent: e.Agent, member: e.Member, from: e.At, until: never})
	h.lastTrouble = e.At
	h.records++
}

func (h *history) endListing(member, agent id, at time.Duration) {
	if i, isOpen := h.open[member][agent]; isOpen {
		h.listings[i].until = at
		delete(h.open[member], agent)
	}
}

// endListingsBefore ends all listings of a member that began before a limit.
func (h *history) endListingsBefore(member id, limit, at time.Duration) {
	for agent, i := range h.open[member] {
		if h.listings[i].from < limit {
			h.endListing(member, agent, at)
		}
	}
}

// addLeft handles the news that a member has left. For a member that had failed before, the news only means that
// somebody has removed it, and its listing goes on.
func (h *history) addLeft(e agentlog.Event) {
	i, isListed := h.open[e.Member][e.Agent]
	if !isListed || e.At-h.listings[i].from < h.intervals(beforeLeave) {
		h.addLeave(e.Member, e.At)
	}
}

// A member that leaves in good order may miss probes for so many probe intervals before and after the news.
const beforeLeave, afterLeave = 10, 30

// addLeave records a leave once, however many agents log it.
func (h *history) addLeave(member id, at time.Duration) {
	known := h.leaves[member]
	if len(known) > 0 && at-known[len(known)-1] < h.intervals(beforeLeave) {
		return
	}
	h.leaves[member] = append(known, at)
	h.allLeaves = append(h.allLeaves, at)
}

// interrupt ends the young listings of a history that ends before the logs do. They would look as if they lasted.
func (h *history) interrupt(at time.Duration) {
	for i, l := range h.listings {
		if l.until == never && at-l.from < h.intervals(lastingTime) {
			h.listings[i].until = at
		}
	}
}

// complete prepares a history for its judgment. It excuses the members that were new or left in good order.
func (h *history) complete() *history {
	isLeaving := func(member id, at time.Duration) bool {
		return len(between(h.leaves[member], at-h.intervals(afterLeave), at+h.intervals(beforeLeave))) > 0
	}

	h.accusations = slices.DeleteFunc(h.accusations, func(a accusation) bool {
		isExcused := isLeaving(a.accused, a.at) || h.isStartingUp(a.accused, a.at)
		if isExcused && !a.isHearsay {
			h.probes[a.accuser] = append(h.probes[a.accuser], a.at)
		}
		return isExcused
	})
	h.listings = slices.DeleteFunc(h.listings, func(l listing) bool { return isLeaving(l.member, l.from) })
	h.open = nil

	h.stays = h.presences()
	h.population = newCensus(slices.Concat(h.stays...))
	return h
}

// between returns the part of a sorted list that lies between two times, both included.
func between(times []time.Duration, from, until time.Duration) []time.Duration {
	first, _ := slices.BinarySearch(times, from)
	end, _ := slices.BinarySearch(times, until+1)
	return times[first:max(first, end)]
}
