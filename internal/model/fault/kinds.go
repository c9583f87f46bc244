package fault

import (
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/link"
)

// Fault is one thing that goes wrong. Only Parse makes one.
type Fault struct {
	Kind string // a Kind.Name

	targets  []Nodes       // one choice of nodes, the two sides of an arrow, or groups
	factor   float64       // of slow
	value    *float64      // of lie; nil if it has none
	from, to time.Duration // since the start; to is 0 if the fault has no end
	every    time.Duration // from one occurrence to the next; 0 if the fault happens once
	clock    Clock

	drawsLive           bool // see Plan.DrawingLive
	mayBeEmpty, isEmpty bool // see Template.ParsePoint
}

// Kind is a row of the table of faults. It has everything that sets one kind apart from the others.
type Kind struct {
	Name     string   // what users type, and Fault.Kind
	Synopsis string   // its grammar
	Doc      string   // what happens
	Examples []string // in durations
	Timed    bool     // it only changes how long things take, so it has no effect in the synchronous model

	aliases     []string // not accepted, but the error then suggests this kind
	separator   string   // between its choices of nodes: arrow or bar; "" if it has only one
	hasFactor   bool
	takesValue  bool   // it may have a value after "with"
	crashes     bool   // it crashes nodes
	isByzantine bool   // it makes nodes misbehave
	repeats     bool   // it has a time after "every", and changes is called for each occurrence
	end         string // the word before its end: keyFor after "at", keyTo after "from", or "" if it has none

	effect link.Effect // on its links while it lasts; nil for a fault of nodes

	// check refuses a fault that is impossible in a network of n nodes. It may be nil.
	check func(f Fault, n int) error
	// changes returns what the fault changes, ascending by time. It is called when the fault begins, and the
	// first change happens then.
	changes func(f Fault, net *network) ([]Change, error)
}

// The separators.
const (
	arrow = "->" // NODES -> NODES
	bar   = "|"  // GROUP | GROUP ...
)

// ChangeKind says what changes.
type ChangeKind uint8

// The changes that a driver has to make. Nodes, Others, Groups, Factor, Value and Number are fields of Change.
const (
	Down       ChangeKind = iota + 1 // Nodes crash without notice
	Up                               // crashed Nodes restart without their data
	Split                            // links between Groups break; the nodes in no group are one more group
	SplitEnd                         // the Split with the same Number is over
	Cut                              // nothing gets from Nodes to Others any more, and no node notices
	CutEnd                           // the Cut with the same Number is over; its links are opened again
	Slow                             // packets from and to Nodes take Factor times as long
	SlowEnd                          // the Slow with the same Number is over
	Reset                            // all links of Nodes break, lose what is on its way, and come up at once
	Pause                            // Nodes are suspended, and packets to them wait; a crash ends it
	Resume                           // the Pause with the same Number is over; others may still hold Nodes
	Drop                             // Nodes have the conduct gossip.Drops, also after a restart
	Corrupt                          // Nodes have the conduct gossip.Corrupts, also after a restart
	ConductEnd                       // the Drop, Corrupt or Lie with the same Number is over
	Lie                              // Nodes have the conduct gossip.Lies, also after a restart, and claim Value
)

// Outages returns the changes that stop nodes or links.
func Outages() []ChangeKind { return []ChangeKind{Down, Split, Cut, Reset, Pause} }

// Fault returns the name of the kind of fault that begins with such a change.
func (k ChangeKind) Fault() string {
	return map[ChangeKind]string{Down: "crash", Up: "restart", Split: "partition", Cut: "cut", Slow: "slow",
		Reset: "reset", Pause: "pause", Drop: "drop", Corrupt: "corrupt", Lie: "lie"}[k]
}

// Kinds returns the table of faults, in the order of the help. The caller owns it.
func Kinds() []Kind {
	return []Kind{
		{
			Name:     "crash",
			Synopsis: "crash NODES at TIME [for TIME]",
			Doc: "The nodes terminate without notice and lose everything they stored. With \"for\", they " +
				"restart empty after that time.",
			Examples: []string{"crash 30% at 2s", "crash 3,7 at 2s for 5s"},
			aliases:  []string{"kill", "fail", "stop", "down", "die", "remove", "end"},
			crashes:  true,
			end:      keyFor,
			changes:  crash,
		},
		{
			Name:     "restart",
			Synopsis: "restart NODES at TIME",
			Doc: "Crashed nodes restart empty; live nodes are not affected. A percentage refers to the " +
				"nodes that are down.",
			Examples: []string{"restart 3,7 at 9s", "restart all at 9s"},
			aliases:  []string{"recover", "start", "revive", "up", "rejoin", "reboot"},
			changes:  restart,
		},
		{
			Name:     "churn",
			Synopsis: "churn PERCENT every TIME [from TIME] [to TIME]",
			Doc: "At each interval, the nodes that crashed in the previous interval restart empty, and " +
				"then PERCENT of the live nodes crash, as with crash. When the churn ends, all of them are " +
				"back. Without \"to\", it lasts until " +
				"--until, or else for " + text.Amount(defaultIntervals, "interval") + ".",
			Examples: []string{"churn 5% every 10s from 1s", "churn 10% every 2s from 1s to 9s"},
			aliases:  []string{"turnover"},
			crashes:  true,
			repeats:  true,
			end:      keyTo,
			check:    checkChurn,
			changes:  crash,
		},
		{
			Name:     "pause",
			Synopsis: "pause NODES at TIME [for TIME]",
			Doc:      "The nodes are suspended, and packets to them are held until they resume.",
			Examples: []string{"pause 7 at 2s for 5s"},
			aliases:  []string{"suspend", "freeze", "stall", "hang", "sleep"},
			end:      keyFor,
			changes:  pause,
		},
		{
			Name:     "partition",
			Synopsis: "partition GROUP [| GROUP]... from TIME [to TIME]",
			Doc: "Links between different groups break, and reconnect when the partition ends. A GROUP has " +
				"the syntax of NODES. Nodes that are in no group form one more group.",
			Examples:  []string{"partition 1..50 | 51..100 from 1s to 4s", "partition 50% from 1s to 4s"},
			aliases:   []string{"split", "divide", "separate", "isolate"},
			separator: bar,
			end:       keyTo,
			check:     checkPartition,
			changes:   partition,
			effect:    link.Separate,
		},
		{
			Name:     "cut",
			Synopsis: "cut NODES -> NODES from TIME [to TIME]",
			Doc: "Packets from the first set of nodes to the second are silently dropped; the opposite " +
				"direction still works. After the arrow, \"rest\" means all nodes that are " +
				"not in the first set.",
			Examples:  []string{"cut 1,2 -> 3,4 from 1s to 2s", "cut 10% -> all from 1s to 4s"},
			aliases:   []string{"block", "sever", "mute", "blackhole"},
			separator: arrow,
			end:       keyTo,
			check:     checkCut,
			changes:   cut,
			effect:    link.Cut,
		},
		{
			Name:      "slow",
			Synopsis:  "slow NODES by FACTOR from TIME [to TIME]",
			Doc:       "Packets from and to the nodes take FACTOR times as long (1 to 1000).",
			Timed:     true,
			Examples:  []string{"slow 10% by 10 from 1s to 5s"},
			aliases:   []string{"delay", "lag", "latency", "degrade"},
			hasFactor: true,
			end:       keyTo,
			changes:   slow,
			effect:    link.Slow,
		},
		{
			Name:     "reset",
			Synopsis: "reset NODES at TIME",
			Doc:      "All links of the nodes break, lose the packets in flight, and reconnect immediately.",
			Examples: []string{"reset 5% at 1s"},
			aliases:  []string{"break", "disconnect", "reconnect", "flap"},
			changes:  reset,
			effect:   link.Separate,
		},
		{
			Name:     "drop",
			Synopsis: "drop NODES [from TIME] [to TIME]",
			Doc: "The nodes are Byzantine: they answer probes and store what they receive, but neither " +
				"forward nor announce the messages of other nodes. Metrics count only the honest nodes.",
			Examples:    []string{"drop 30% from 1s to 5s"},
			aliases:     []string{"byzantine", "censor", "withhold", "selfish", "droppers"},
			isByzantine: true,
			end:         keyTo,
			changes:     drop,
		},
		{
			Name:     "corrupt",
			Synopsis: "corrupt NODES [from TIME] [to TIME]",
			Doc: "The nodes are Byzantine: they forward the messages of other nodes with a changed, " +
				"shorter text. Metrics count only the honest nodes.",
			Examples:    []string{"corrupt 10% from 1s to 5s"},
			aliases:     []string{"forge", "tamper", "modify", "change"},
			isByzantine: true,
			end:         keyTo,
			changes:     corrupt,
		},
		{
			Name:     "lie",
			Synopsis: "lie NODES [with VALUE] [from TIME] [to TIME]",
			Doc: "The nodes are Byzantine: in an aggregation they always report VALUE, or else their input, and " +
				"in peer sampling they offer only each other. Metrics count only the honest nodes.",
			Examples:    []string{"lie 1% with 1000 from 1s to 5s", "lie 30 nodes from 1s"},
			aliases:     []string{"liar", "liars", "lying", "cheat", "collude", "eclipse", "hub"},
			takesValue:  true,
			isByzantine: true,
			end:         keyTo,
			changes:     lie,
		},
	}
}

func crash(f Fault, net *network) ([]Change, error) {
	net.anyCrash = true
	net.anyDrawnCrash = net.anyDrawnCrash || f.targets[0].isDrawn()
	net.takeSoleSpared()
	return f.beginAndEnd(Change{Kind: Down, Nodes: net.pick(f.targets[0], living)}, Up), nil
}

// restart refuses nodes that certainly did not crash before.
func restart(f Fault, net *network) ([]Change, error) {
	const hint = "restart applies only to nodes that crashed earlier"
	if !net.anyCrash {
		return nil, refuse(hint, "no node is dead at %s", f.clock.Format(f.from))
	}
	if !net.anyDrawnCrash {
		for _, id := range f.targets[0].ids() {
			if net.down[id-1] == 0 {
				return nil, refuse(hint, "node %d is alive at %s", id, f.clock.Format(f.from))
			}
		}
	}
	return []Change{{At: f.from, Kind: Up, Nodes: net.pick(f.targets[0], crashed)}}, nil
}

func pause(f Fault, net *network) ([]Change, error) {
	net.takeSoleSpared()
	return f.beginAndEnd(Change{Kind: Pause, Nodes: net.pick(f.targets[0], living)}, Resume), nil
}

// partition leaves the spared nodes in the group of the unlisted nodes. If several groups leave no other node
// for that one, as in 50% | 50%, it spares none: they would be cut off from all others.
func partition(f Fault, net *network) ([]Change, error) {
	unlisted := net.alive
	for _, group := range f.targets {
		unlisted -= group.Count(net.alive)
	}
	if spared := net.spared; len(f.targets) > 1 && unlisted <= len(spared) {
		net.spared = nil
		defer func() { net.spared = spared }()
	}
	groups := slices.DeleteFunc(net.pickApart(f.targets), func(ids []int) bool { return len(ids) == 0 })
	return f.beginAndEnd(Change{Kind: Split, Groups: groups}, SplitEnd), nil
}

func checkPartition(f Fault, n int) error {
	total := 0
	for _, group := range f.targets {
		total += group.Count(n)
	}
	switch {
	case total > n:
		return refuse("make the groups smaller",
			"the groups need %s, but the network has only %d", text.Amount(total, "node"), n)
	case total == n && len(f.targets) == 1:
		return refuse("list only some of the nodes; the others form one more group",
			"a single group of all %d nodes does not partition the network", n)
	}
	return nil
}

func cut(f Fault, net *network) ([]Change, error) {
	sides := net.pickApart(f.targets)
	return f.beginAndEnd(Change{Kind: Cut, Nodes: sides[0], Others: sides[1]}, CutEnd), nil
}

// checkCut refuses two sides that cannot be drawn without a node in both.
func checkCut(f Fault, n int) error {
	from, to := f.targets[0], f.targets[1]
	isDrawn := from.isDrawn() || to.isDrawn()
	if !isDrawn || to.Which == All || to.Which == Rest || from.Count(n)+to.Count(n) <= n {
		return nil
	}
	return refuse("select fewer nodes, or write all or rest after the arrow",
		"%s and %s add up to more nodes than the network has", from, to)
}

func slow(f Fault, net *network) ([]Change, error) {
	nodes := net.pick(f.targets[0], anyone)
	return f.beginAndEnd(Change{Kind: Slow, Nodes: nodes, Factor: f.factor}, SlowEnd), nil
}

func reset(f Fault, net *network) ([]Change, error) {
	return []Change{{At: f.from, Kind: Reset, Nodes: net.pick(f.targets[0], living)}}, nil
}

// beginAndEnd returns the change that begins the fault. If the fault has an end, a second change of the given
// kind ends it.
func (f Fault) beginAndEnd(begin Change, endKind ChangeKind) []Change {
	begin.At = f.from
	if f.to == 0 {
		return []Change{begin}
	}
	end := begin
	end.At, end.Kind = f.to, endKind
	return []Change{begin, end}
}
