package fault

import "slices"

// cut begins a Cut if it drops all packets, and else a Lose.
func cut(f Fault, net *network) ([]Change, error) {
	c := Change{Kind: Cut, IsBothWays: f.isBothWays}
	if from, to := f.targets[0], f.targets[1]; from.Which == Rest {
		sides := net.pickApart([]Nodes{to, from})
		c.Nodes, c.Others = sides[1], sides[0]
	} else {
		sides := net.pickApart(f.targets)
		c.Nodes, c.Others = sides[0], sides[1]
	}
	if f.isPartialCut() {
		c.Kind, c.Percent, c.IsOnUDP = Lose, f.amount, f.isOnUDP
	}
	return f.beginAndEnd(c), nil
}

func (f Fault) isPartialCut() bool {
	return f.Kind == Cut.Fault() && (f.amount < allPackets || f.isOnUDP)
}

// IsOnUDP reports whether the fault is a cut of datagrams only.
func (f Fault) IsOnUDP() bool { return f.isOnUDP }

// LosesPackets reports whether a cut of the plan drops some, but not all, packets of the protocol.
func (p Plan) LosesPackets() bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.isPartialCut() && f.amount > 0 && !f.isOnUDP })
}

// checkCut refuses two sides that cannot be drawn without a node in both.
func checkCut(f Fault, n int) error {
	from, to := f.targets[0], f.targets[1]
	isDrawn := from.isDrawn() || to.isDrawn()
	if !isDrawn || from.Which == Rest || to.Which == All || to.Which == Rest || from.Count(n)+to.Count(n) <= n {
		return nil
	}
	return refuse("select fewer nodes, or write all or rest after the arrow",
		"%s and %s add up to more nodes than the network has", from, to)
}

// NoDatagramsNote is for a cut on UDP in a network without a membership.
const NoDatagramsNote = `a cut "on udp" has no effect with static peers, because only memberships send datagrams`
