package agentlog

import (
	"net/netip"
	"strings"
)

// These kinds of lines are no events. They tell who wrote a log, or which pool it belongs to.
const (
	banner     Kind = Leaving + 1 + iota // an agent starts
	preparing                            // an agent is about to log its own join
	ready                                // an agent has just logged its own join
	named                                // a banner names the agent
	startedAs                            // an agent starts, and the field "node" names it
	notified                             // the field "node" names a member that has joined; the first is the agent
	datacenter                           // a banner names the datacenter
	wanServer                            // the name is that of a member of the WAN pool
	routine                              // the line tells only the software
	mentioned                            // the line tells only that the member exists
	aliased                              // the name is the random ID of the host in the field "node"
)

// isStored reports whether lines of a kind become entries.
func (k Kind) isStored() bool {
	return (ProbeFailed <= k && k <= Leaving) || k == notified || k == mentioned
}

// A phrase is the start of a message. If it has a name, that lies between before and after.
type phrase struct {
	kind          Kind
	before, after string
	software      software
}

var phrases = []phrase{
	{ProbeFailed, "Suspect ", " has failed", anyMemberlist},
	{OnlyTCP, "Was able to connect to ", " over TCP but", anyMemberlist},
	{OnlyTCP, "Was able to connect to ", " but other probes", anyMemberlist},
	{OnlyTCP, "Was able to reach ", " via TCP but", anyMemberlist},
	{Refuted, "Refuting a suspect message (from: ", ")", anyMemberlist},
	{Refuted, "Refuting a suspect message", "", anyMemberlist},
	{RefutedDeath, "Refuting a dead message (from: ", ")", anyMemberlist},
	{RefutedDeath, "Refuting a dead message", "", anyMemberlist},
	{Marked, "Marking ", " as failed, suspect", anyMemberlist},
	{Failed, "EventMemberFailed: ", " ", anySerf},
	{Joined, "EventMemberJoin: ", " ", anySerf},
	{Left, "EventMemberLeave: ", " ", anySerf},

	{Leaving, "Gracefully shutting down agent", "", noSoftware},
	{Leaving, "client starting leave", "", noSoftware},
	{Leaving, "server starting leave", "", noSoftware},
	{Leaving, "requesting graceful leave from Serf", "", serfAgent},
	{Leaving, "Shutdown without a Leave", "", anySerf}, // how servers end on SIGTERM
	{Leaving, "leaving memberlist cluster", "", noSoftware},
	{Leaving, "leaving cluster", "", noSoftware},

	// Nomad's clients do not use memberlist, and Alertmanager hides its lines, so their banners prove no log.
	{banner, "Starting Consul agent...", "", consul},
	{banner, "Starting Serf agent...", "", serfAgent},
	{banner, "Starting Nomad agent...", "", noSoftware},
	{banner, "Starting Alertmanager", "", noSoftware},
	{preparing, "Serf agent starting", "", serfAgent},
	{preparing, "initial configuration", "", noSoftware},
	{ready, "Attempting re-join to previously known node", "", anySerf},
	{ready, "Started DNS server", "", noSoftware},
	{named, "Node name: '", "'", anySerf},
	{startedAs, "Using memberlist cluster ", "", dskit},
	{notified, "NotifyJoin", "", noSoftware},
	{datacenter, "Datacenter: '", "'", consul},

	{wanServer, "Adding WAN server ", " ", consul},
	{wanServer, "adding WAN server ", " ", consul},
	{wanServer, `Handled member-join event for server "`, `" in area "wan"`, consul},
	{wanServer, `Handled member-failed event for server "`, `" in area "wan"`, consul},
	{mentioned, "Initiating push/pull sync with: ", " ", anyMemberlist},
	{mentioned, "Push/Pull with ", " failed", anyMemberlist},
	{aliased, "New memberlist node - Node:", " with config", swarm},
	{aliased, "NetworkDB stats ", ") - ", swarm},
	{routine, "Node join event for ", "", swarm},
	{routine, "Adding LAN server", "", consul},
	{routine, "New leader elected", "", consul},
	{routine, "started state syncer", "", consul}, // no sign of a start, because it may follow the joins of others
	{routine, "Synced node info", "", consul},
	{routine, "Synced check", "", consul},
	{routine, "Synced service", "", consul},
}

// phrasesByInitial has the phrases for each first byte.
var phrasesByInitial = func() (index [256][]*phrase) {
	for i, p := range phrases {
		index[p.before[0]] = append(index[p.before[0]], &phrases[i])
	}
	return index
}()

const (
	maxName    = 255 // in bytes
	maxModules = 4
)

// readMessage finds the phrase of a message. It returns the message without the names of loggers before the library's.
func (l *line) readMessage(text string) (message string) {
	text = strings.TrimPrefix(text, "==> ")
	if l.readPhrase(text) {
		// Only dskit has both the suffix, and messages without "memberlist:" before them.
		if l.software == anyMemberlist && withoutDskitSuffix(l.name) != l.name {
			l.setSoftware(dskit)
		}
		return text
	}

	message = text
	for range maxModules {
		module, rest, _ := strings.Cut(text, " ")
		if !strings.HasSuffix(module, ":") {
			break
		}

		l.readModule(module[:len(module)-1])
		message, text = text, rest
		if l.readPhrase(text) {
			return message
		}
	}

	// The envelope may be unknown, or may be a line of another logger.
	for _, module := range [...]string{"memberlist: ", "serf: "} {
		_, rest, ok := strings.Cut(text, module)
		if ok && l.readPhrase(rest) {
			break
		}
	}
	return message
}

// readPhrase reports whether text begins with a phrase, and stores its meaning.
func (l *line) readPhrase(text string) bool {
	if text == "" {
		return false
	}

	for _, p := range phrasesByInitial[text[0]] {
		name, address, ok := p.match(text)
		if !ok {
			continue
		}

		l.kind = p.kind
		l.name = name
		l.address = address
		l.software = max(l.software, p.software)
		switch p.kind {
		case Marked:
			if confirmationsIn(text) >= 2 {
				l.kind = Confirmed
			}
		case startedAs, notified:
			l.name = l.node
		case aliased:
			l.node, l.name = cutSwarmID(name)
		}
		if !l.isPlausible() {
			l.kind = 0
		}
		return true
	}
	return false
}

// confirmationsIn returns the number in "(2 peer confirmations)", or -1.
func confirmationsIn(text string) int {
	before, _, _ := strings.Cut(text, " peer confirmations)")
	return number(before[strings.LastIndexByte(before, '(')+1:])
}

// isPlausible rejects the phrases that other programs log too, and names that cannot be.
func (l *line) isPlausible() bool {
	switch l.kind {
	case preparing:
		return !l.software.isVague()
	case notified:
		return l.software == alertmanager && l.name != ""
	case Refuted, RefutedDeath, Leaving, banner, ready, routine, startedAs:
		return len(l.name) <= maxName
	}
	return l.name != "" && len(l.name) <= maxName
}

func (p *phrase) match(text string) (name, address string, ok bool) {
	rest, ok := strings.CutPrefix(text, p.before)
	switch {
	case !ok || p.after == "":
		return "", "", ok
	case p.kind == Failed || p.kind == Joined || p.kind == Left:
		return cutMember(rest)
	}

	end := strings.Index(rest, p.after)
	if p.kind == named { // the name is not escaped, and may have an apostrophe
		end = strings.LastIndex(rest, p.after)
	}
	return rest[:max(0, end)], "", end >= 0
}

// cutMember returns a name and the address after it. A name may have spaces, and an address may be redacted.
func cutMember(text string) (name, address string, ok bool) {
	name, rest, ok := strings.Cut(text, " ")
	if !strings.Contains(rest, " ") {
		return name, rest, ok
	}

	end := len(name)
	for word := range strings.SplitSeq(rest, " ") {
		address = strings.TrimSuffix(word, ":")
		if _, err := netip.ParseAddr(address); err == nil {
			return text[:end], address, true
		}
		end += 1 + len(word)
	}
	return name, "", true
}
