package gossip

import "time"

// Workload describes a run for Extension.Notes and MembershipInfo.Notes.
type Workload struct {
	Nodes    int
	Degree   float64 // the mean number of peers
	Messages int
	Size     int           // the size of each text, in bytes
	Gap      time.Duration // the mean time between two messages

	// HasOneMessage says that the whole run has one message. Messages is also 1 if several messages never overlap.
	HasOneMessage bool

	Settle *time.Duration // the warm-up time that the user has chosen; nil means the default

	Upload    int64 // the upload rate of the slowest node, in bytes per second; 0 means unlimited
	Bandwidth int64 // the bandwidth of each link, in bytes per second; 0 means unlimited

	HasProcessing bool // nodes take time to process a message
	LosesPackets  bool // links or faults drop packets at random
	CutsUDP       bool // a fault drops only datagrams
	HasOutages    bool // faults stop nodes or links for a while
	ChangesTexts  bool // nodes corrupt messages that have no signatures

	HasLargePackets bool // see MembershipSetup.HasLargePackets; Protocol.Notes sets this field
}

// Backlog returns the largest number of the run's messages that wait in a queue, if the queue needs the given number of
// seconds for each message.
func (w Workload) Backlog(seconds float64) float64 {
	if w.Gap == 0 { // all messages arrive at once
		return float64(w.Messages)
	}

	servedPerArrival := w.Gap.Seconds() / seconds
	return float64(w.Messages) * max(0, 1-servedPerArrival)
}
