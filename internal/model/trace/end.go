package trace

// End says why a run ended.
type End string

const (
	Quiet     End = "quiet"     // nothing is left to spread
	Covered   End = "covered"   // every live node has all messages
	Converged End = "converged" // the estimates are as exact as --error or the protocol demands
	Settled   End = "settled"   // no estimate changes any more, but not all are as exact as --error
	Stuck     End = "stuck"     // no node that still spreads something can reach a peer that lacks it
	Expired   End = "until"     // the time limit is reached
)

// Ends returns all reasons, in this order.
func Ends() []End { return []End{Quiet, Covered, Converged, Settled, Stuck, Expired} }
