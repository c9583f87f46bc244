package gossip

import "time"

// Workload describes a run for Extension.Notes.
type Workload struct {
	Nodes    int
	Degree   float64 // mean number of peers
	Messages int
	Size     int           // bytes of each text
	Gap      time.Duration // mean time between two messages

	Upload    int64 // bytes per second of the slowest node; 0: unlimited
	Bandwidth int64 // the bytes per second of each link

	LosesPackets bool // at random
	HasOutages   bool // faults stop nodes or links for a while
	ChangesTexts bool // nodes corrupt messages that have no signatures
}

// Backlog returns how many messages wait at the most in a queue that takes some seconds for each.
func (w Workload) Backlog(seconds float64) float64 {
	if w.Gap == 0 {
		return float64(w.Messages)
	}
	return float64(w.Messages) * max(0, 1-w.Gap.Seconds()/seconds)
}
