package diagnosis

import (
	"time"

	"gossip/internal/files/agentlog"
)

// A Report is the result for all logs.
type Report struct {
	Verdict   Verdict     `json:"verdict"`  // the most definite verdict of any incident or warning
	Culprits  []Culprit   `json:"culprits"` // the culprits of all incidents, once for each kind of trouble
	Pools     []Pool      `json:"pools"`
	Incidents []*Incident `json:"incidents"`       // the deaths in the order of time
	Draft     *Draft      `json:"draft,omitempty"` // the draft of the shown incident; see AddDraft
	Notes     []string    `json:"notes"`

	// shown is the incident that the text, the plot and the draft are about, or nil if there is none. It is the largest
	// of those with the most definite verdict, unless Show has chosen another one.
	shown *Incident
}

// A Verdict is the answer in one word or two.
type Verdict string

// The verdicts.
const (
	Healthy      Verdict = "healthy"
	CannotTell   Verdict = "cannot tell"
	SpreadEvenly Verdict = "spread evenly"
	WrongSetup   Verdict = "wrong setup"
	Partition    Verdict = "partition"
	HasCulprits  Verdict = "culprits"
)

// verdicts is in ascending order of importance.
var verdicts = []Verdict{Healthy, CannotTell, SpreadEvenly, WrongSetup, Partition, HasCulprits}

// A Culprit is a member that is at fault.
type Culprit struct {
	Name     string `json:"name"`
	Kind     Kind   `json:"kind"`
	Evidence string `json:"evidence"` // sentences for people
	Address  string `json:"address"`  // the address that the member advertises; empty if no line has it
}

// Kind is the kind of trouble that a culprit has.
type Kind string

// The kinds of trouble.
const (
	LosesPackets Kind = "loses packets"
	NoUDP        Kind = "no UDP"
	Stalls       Kind = "stalls"
	Crashed      Kind = "crashed"
	Restarted    Kind = "restarted"
	Unknown      Kind = "unknown" // only the culprit's own log could tell
)

// A Pool says what the logs have about a set of members that probe each other.
type Pool struct {
	Name     string    `json:"name"` // such as "Consul LAN"
	Members  int       `json:"members"`
	Logs     int       `json:"logs"`
	From     time.Time `json:"from"`
	Until    time.Time `json:"until"`
	Leaves   int       `json:"leaves"` // how often a member left in good order
	Warnings []Warning `json:"warnings"`
	Fetch    []string  `json:"fetch"` // some members whose logs are missing

	hasEnoughLogs bool // the logs can show that the pool is healthy
}

// A Warning says what the error lines of one kind mean.
type Warning struct {
	Phrase  string `json:"phrase"` // the words to search the logs for
	Meaning string `json:"meaning"`
	Lines   int    `json:"lines"`

	Cause  string `json:"cause"` // the name of the hint
	Status Status `json:"status"`
	Line   string `json:"line"` // one of the lines, without its time and level
	Remedy string `json:"remedy"`

	Members   []string `json:"members"`   // the members that the lines are about
	Addresses []string `json:"addresses"` // the addresses that the lines are about

	origin string // the start of a sentence that says who wrote the lines, about whom, and when
	focus  string // a sentence that says where to look first; may be empty

	hint         *agentlog.Hint
	namesNoCause bool // the lines are not understood, or do not keep their writer out of the pool
	isOverByJoin bool // the writers could not start or join at first, but have joined later
}

// A Status says what a warning proves.
type Status string

// The statuses.
const (
	ShowsWrongSetup Status = Status(WrongSetup)
	Persists        Status = "persists"        // the logs show no end of the lines, but no proof of a wrong setup
	DuringIncident  Status = "during incident" // the lines may be its cause or its consequence
	Harmless        Status = "harmless"
	Transient       Status = "transient" // the lines have stopped
)

// statuses is in descending order of importance.
var statuses = []Status{ShowsWrongSetup, Persists, DuringIncident, Harmless, Transient}

// An Incident is a time in which probes failed or members were declared failed.
type Incident struct {
	Number int       `json:"number"` // the position in Report.Incidents, from 1
	Pool   string    `json:"pool"`
	From   time.Time `json:"from"`
	Until  time.Time `json:"until"`

	// IsScattered says that this is no single incident, but the occasional failures outside the other incidents.
	IsScattered bool `json:"scattered"`

	Members      int `json:"members"`
	Logs         int `json:"logs"`
	Accusations  int `json:"accusations"`   // see Count
	FailedProbes int `json:"failed_probes"` // the lines "Suspect X has failed"
	OnlyTCP      int `json:"only_tcp"`      // the probes that were answered only over TCP
	Refutations  int `json:"refutations"`   // the lines "Refuting a suspect message"

	Verdict  Verdict    `json:"verdict"`
	Reason   string     `json:"reason"` // sentences for people
	Culprits []Culprit  `json:"culprits"`
	Sides    [][]string `json:"sides"` // the sides of a partition, the smallest first
	Leads    []string   `json:"leads"` // members that stand out, but may be healthy
	Fetch    []string   `json:"fetch"` // the members whose logs would help most

	Counts []Count `json:"counts"` // the culprits, the leads, and the other members with the most accusations
	Deaths []Death `json:"deaths"` // the deaths in the order of time

	doubt   string // the part of the reason that says why nobody is blamed; empty unless the verdict is CannotTell
	picture picture
	plan    plan
}

// A Count says how often a member was at either end of an accusation. An accusation is a probe that failed, or that
// was answered only over TCP. If the accuser's log is missing, a refutation shows the accusation.
type Count struct {
	Name    string `json:"name"`
	Accused int    `json:"accused"`
	Accuses int    `json:"accuses"`
	HasLog  bool   `json:"has_log"`
}

// A Death says that some agents declared a member failed at about the same time.
type Death struct {
	Name   string    `json:"name"`
	At     time.Time `json:"at"`
	Until  time.Time `json:"until,omitzero"` // when most of the agents took the member back, if the logs show it
	Agents int       `json:"agents"`
	By     []string  `json:"by"`      // the first few of the agents
	ByMost bool      `json:"by_most"` // the agents are several, and have written most of the logs
}
