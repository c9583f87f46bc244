package diagnosis

import (
	"slices"
	"strings"
	"time"

	"gossip/internal/files/agentlog"
)

// longestProbe is how many probe intervals a probe can take. An agent with bad health waits up to 8 of them.
const longestProbe = 10

// A pool adds to the logs of a pool what holds for all of its incidents.
type pool struct {
	*agentlog.Pool
	timing
	givenSize int    // the value of --members, or 0
	domain    string // the end that the names of all members share, such as .example.net; may be empty

	// hasViews says that the logs have Serf's events, which show whom each agent lists as failed, and for how long.
	hasViews bool

	coverage census // the census of the times that the logs cover

	byAddress    map[string][]id // the members that advertise each address
	clues        []clue          // the error lines
	hasOneWriter bool            // all lines of the pool are from one log

	// The other fields hold as far as the events were read.
	presence   [][]agentlog.Span      // when the events show each member as part of the pool
	firstSigns []time.Duration        // the time of the first line by or about each member, or never
	arrivals   map[id]time.Duration   // when each member joined or started, if that is the first sign of it
	leaves     map[id][]time.Duration // when each member left in good order
	allLeaves  []time.Duration        // the same times for all members together, ascending
	contacts   []contact              // the joins of each member
	lastEvent  time.Duration

	causes       map[*agentlog.Hint]bool // the hints that explain an incident
	unreachables set                     // the members for which that hint is agentlog.Unreachable
}

func newPool(logs *agentlog.Pool, givenSize int) *pool {
	p := &pool{
		Pool:         logs,
		timing:       timingOf(logs),
		givenSize:    givenSize,
		domain:       domainOf(logs.Members),
		hasViews:     hasViews(logs),
		presence:     make([][]agentlog.Span, len(logs.Members)),
		arrivals:     make(map[id]time.Duration),
		leaves:       make(map[id][]time.Duration),
		contacts:     newContacts(len(logs.Members)),
		byAddress:    membersByAddress(logs.Members),
		hasOneWriter: hasOneWriter(logs),
		causes:       make(map[*agentlog.Hint]bool),
		unreachables: make(set),
	}
	p.clues = p.cluesOf(logs.Errors)

	var covered []agentlog.Span
	for _, m := range logs.Members {
		first := never
		for _, c := range m.Covered {
			first = min(first, c.From)
			covered = append(covered, widened(c, p.interval))
		}
		p.firstSigns = append(p.firstSigns, first)
	}
	p.coverage = newCensus(covered)
	return p
}

func domainOf(members []agentlog.Member) string {
	if len(members) == 0 {
		return ""
	}

	_, domain, _ := strings.Cut(members[0].Name, ".")
	domain = "." + domain
	isAddress := strings.Trim(domain, "0123456789.") == ""
	hasOtherDomain := func(m agentlog.Member) bool { return !strings.HasSuffix(m.Name, domain) }
	if isAddress || slices.ContainsFunc(members, hasOtherDomain) {
		return ""
	}
	return domain
}

func hasViews(logs *agentlog.Pool) bool {
	if logs.Product == agentlog.Dskit || logs.Product == agentlog.Alertmanager {
		return false
	}

	for event := range logs.Events() {
		if event.Kind == agentlog.Failed || event.Kind == agentlog.Joined {
			return true
		}
	}
	return false
}

// title returns a name such as "Consul LAN".
func (p *pool) title() string { return strings.TrimSpace(string(p.Product) + " " + p.Name) }

// theWriter stands for the agent of a single log that does not have its name.
const theWriter = "the writer"

func (p *pool) nameOf(member id) string {
	switch {
	case member == agentlog.Nobody:
		return "an unknown agent"
	case p.hasOneWriter && p.Members[member].IsNameGuessed:
		return theWriter
	}
	return p.Members[member].Name
}

func (p *pool) namesOf(members []id) []string {
	names := []string{}
	for _, member := range members {
		names = append(names, p.nameOf(member))
	}
	return names
}

// timeOf converts a time of package agentlog.
func (p *pool) timeOf(at time.Duration) time.Time { return time.Unix(0, int64(at)).UTC() }
