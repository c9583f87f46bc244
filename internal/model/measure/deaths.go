package measure

// Counts has a number for each of some nodes, by ID.
type Counts map[int]int

// Total returns the sum of the numbers.
func (c Counts) Total() (total int) {
	for _, count := range c {
		total += count
	}
	return total
}

// Deaths says which live members were listed as dead, and by whom.
type Deaths struct {
	// Pool counts, for each member, the deaths that more than half of the other running nodes believed.
	Pool Counts `json:"pool,omitempty"`
	// Private counts, for each member, the deaths that fewer nodes believed, for longer than a refutation takes.
	Private Counts `json:"private,omitempty"`
	// Believers counts, for each node, the deaths in Private that it believed for that long.
	Believers Counts `json:"believers,omitempty"`
	// Brief counts, for each member, the remaining deaths, which were refuted before the pool believed them.
	Brief Counts `json:"brief,omitempty"`
}

// NewDeaths returns empty counts, to which Add can add.
func NewDeaths() Deaths {
	return Deaths{Pool: Counts{}, Private: Counts{}, Believers: Counts{}, Brief: Counts{}}
}

// Add adds the counts of other.
func (d Deaths) Add(other Deaths) {
	add := func(to, from Counts) {
		for id, count := range from {
			to[id] += count
		}
	}
	add(d.Pool, other.Pool)
	add(d.Private, other.Private)
	add(d.Believers, other.Believers)
	add(d.Brief, other.Brief)
}

// IsZero reports whether there are no deaths.
func (d Deaths) IsZero() bool { return len(d.Pool)+len(d.Private)+len(d.Brief) == 0 }

// Flap counts the false alarms about one member.
type Flap struct {
	Node       int  `json:"node"`
	IsAffected bool `json:"affected"` // see runspec.Config.Affected
	Count      int  `json:"count"`
}

// The keys of four curves in Result.Series. Each counts the members that at least one live node lists as suspect or as
// dead, among the affected or among the healthy members; see runspec.Config.Affected. The curves have every change,
// because samples would miss a member that is dead for only a moment.
const (
	SuspectedAffected = "suspected affected members"
	SuspectedHealthy  = "suspected healthy members"
	DeadAffected      = "dead affected members"
	DeadHealthy       = "dead healthy members"
)

// ListingCurves has the keys of the curves that Request.Listings asks for.
var ListingCurves = []string{SuspectedAffected, SuspectedHealthy, DeadAffected, DeadHealthy}

// Level says how seriously the other nodes accuse a member.
type Level uint8

// The levels. Sweep parts store these numbers.
const (
	Suspected   Level = iota + 1 // some node lists the member as suspect, and none as dead
	DeadForFew                   // at most half of the other running nodes list the member as dead
	DeadForPool                  // more than half of them do
)

// Period is a time during which a member was accused at one level. It has no length if the pool believed a death
// that was refuted while it spread.
type Period struct {
	Node  int     `json:"node"`
	Level Level   `json:"level"`
	From  float64 `json:"from"`
	Until float64 `json:"until"`

	// IsOpen says that the run ended before the period. Until cannot tell that, because a run may end at a recovery.
	IsOpen bool `json:"open,omitzero"`
}

// PoolDeath says when the pool came to list a live member as dead. One death can have several periods.
type PoolDeath struct {
	Node int
	At   float64
}
