package fault

// ChangeKind says what changes.
type ChangeKind uint8

// The changes that a driver has to make. The comments name fields of Change. State files store these numbers.
const (
	Down       ChangeKind = iota + 1 // Nodes crash without notice, or shut down if IsOrderly
	Up                               // crashed Nodes restart without their data
	Split                            // links between Groups break; the nodes in no group form one more group
	SplitEnd                         // the Split with the same Number is over
	Cut                              // packets from Nodes to Others are dropped, and no node notices
	CutEnd                           // the Cut with the same Number is over; its links are opened again
	Slow                             // packets from and to Nodes take Factor times as long
	RuleEnd                          // the Slow, Lose or Lag with the same Number is over
	Reset                            // all links of Nodes break, lose the packets in flight, and reconnect at once
	Pause                            // Nodes are suspended, and packets to them wait; a crash ends the pause
	Resume                           // the Pause with the same Number is over; other pauses of Nodes may go on
	Drop                             // Nodes have the conduct gossip.Drops, also after a restart
	Corrupt                          // Nodes have the conduct gossip.Corrupts, also after a restart
	ConductEnd                       // the Drop, Corrupt or Lie with the same Number is over
	Lie                              // Nodes have the conduct gossip.Lies, also after a restart, and claim Value
	Lose                             // Percent of the packets from Nodes to Others are lost; if IsOnUDP, only datagrams
	Lag                              // Nodes get all packets later by Delay
	Join                             // Nodes start for the first time; they have been absent since the start
)

// Outages returns the changes of the faults in which nodes or links do not work for some time.
func Outages() []ChangeKind { return []ChangeKind{Down, Split, Cut, Reset, Pause, Join} }

// Fault returns the name of the kind of fault that begins with a change of kind k, or "" if there is none.
func (k ChangeKind) Fault() string {
	names := map[ChangeKind]string{
		Down:    "crash",
		Up:      "restart",
		Split:   "partition",
		Cut:     "cut",
		Slow:    "slow",
		Reset:   "reset",
		Pause:   "pause",
		Drop:    "drop",
		Corrupt: "corrupt",
		Lie:     "lie",
		Lose:    "cut",
		Lag:     "lag",
		Join:    "join",
	}
	return names[k]
}

// End returns the change that ends a fault which begins with k, or 0 if there is none.
func (k ChangeKind) End() ChangeKind {
	switch k {
	case Down:
		return Up
	case Split:
		return SplitEnd
	case Cut:
		return CutEnd
	case Pause:
		return Resume
	case Slow, Lose, Lag:
		return RuleEnd
	case Drop, Corrupt, Lie:
		return ConductEnd
	}
	return 0
}

// Fault returns the name of the kind of fault that begins with the change.
func (c Change) Fault() string {
	if c.IsOrderly {
		return "leave"
	}
	return c.Kind.Fault()
}
