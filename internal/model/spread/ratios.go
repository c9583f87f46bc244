package spread

// Coverage returns the fraction of the live nodes that have a message. It is 0 if no node is live.
func Coverage(reached, live int) float64 { return float64(reached) / float64(max(live, 1)) }

// Redundancy returns copies/deliveries - 1. deliveries counts only the deliveries from a peer, and copies includes
// these deliveries. Without a delivery the redundancy is not defined, and the result is 0.
func Redundancy(copies, deliveries int) (rmr float64, defined bool) {
	if deliveries == 0 {
		return 0, false
	}
	return float64(copies)/float64(deliveries) - 1, true
}

// Traffic returns the packets sent with a message, per message and node (m in Demers et al. 1987). Unlike
// the metrics of a Tally, it includes lost packets and crashed nodes.
func Traffic(sent int64, messages, nodes int) float64 {
	return float64(sent) / (float64(messages) * float64(nodes))
}

// Rank returns the given percentage of n, rounded up. This is also the position, counted from 1, of that percentile
// among n ascending values.
func Rank(percent, n int) int { return (n*percent + 99) / 100 }
