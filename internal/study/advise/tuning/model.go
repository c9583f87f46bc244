package tuning

import (
	"math"
	"time"

	"gossip/internal/model/link"
)

// Prediction is what the formulas say about one combination of settings.
type Prediction struct {
	DetectMS        float64 `json:"detect_ms"`        // see Goals.Detect
	PauseMS         float64 `json:"longest_pause_ms"` // the longest pause that a node survives; see pauseSurvival
	FalseSuspicions float64 `json:"false_suspicions"` // per node and hour
	FalseAlarms     float64 `json:"false_alarms"`     // per node and hour
	Packets         float64 `json:"packets"`          // per node and second
}

// pauseSurvival defines when a node survives pauses of a given length: at least this fraction of the pauses must cause
// no false alarm.
const pauseSurvival = 0.95

// model has the formulas for one combination of settings in a network. Its times are in seconds, and its rates are per
// node and second.
//
// The formulas assume independent packet loss, one crash or pause at a time, and no overloaded nodes or partitions.
// gossip advise --theory prints them.
type model struct {
	Settings
	net     *network
	nodes   float64
	period  float64 // Settings.Interval in seconds
	arrival float64 // the probability that a packet is not lost
}

// model returns the formulas for the network scaled to a number of nodes.
func (n *network) model(s Settings, nodes int) model {
	return model{
		Settings: s,
		net:      n,
		nodes:    float64(nodes),
		period:   s.Interval.Seconds(),
		arrival:  1 - n.question.Loss,
	}
}

func (m model) predict() Prediction {
	const hour = 3600
	suspicions := m.suspicionRate()
	missed := m.missedRefutations(suspicions)
	return Prediction{
		DetectMS:        math.Round(1000 * m.detectionTime()),
		PauseMS:         float64(m.longestPause(missed).Milliseconds()),
		FalseSuspicions: hour * suspicions,
		FalseAlarms:     hour * suspicions * missed * m.staysUnrepaired(),
		Packets:         m.packetRate(suspicions),
	}
}

// confirmations returns how many other nodes must confirm a suspicion to reduce its timeout to the minimum. In
// memberlist, that is the suspicion multiplier minus 2, or 0 if the network does not have so many other nodes.
func (m model) confirmations() float64 {
	wanted := float64(m.Suspicion - 2)
	others := m.nodes - 2 // all nodes except the suspect and the node that suspects it
	if wanted > 0 && wanted <= others {
		return wanted
	}
	return 0
}

// minSuspicion returns the timeout of a confirmed suspicion.
func (m model) minSuspicion() float64 {
	return float64(m.Suspicion) * max(1, math.Log10(m.nodes)) * m.period
}

// maxSuspicion returns the timeout of a suspicion that no other node confirms.
func (m model) maxSuspicion() float64 {
	if m.confirmations() == 0 {
		return m.minSuspicion()
	}
	return float64(m.SuspicionMax) * m.minSuspicion()
}

// spreadTime returns the time until an update has reached the last node, by Pittel's formula for push gossip. A
// node sends half an interval after it gets the update, on average. Probes and their replies carry updates too.
func (m model) spreadTime() float64 {
	interval := min(m.GossipInterval.Seconds(), m.period)
	fanout := m.arrival * interval * m.maxUpdatePackets() // the members that a node reaches per interval
	rounds := math.Log(m.nodes)/math.Log1p(fanout) + math.Log(m.nodes)/fanout
	return rounds * (interval/2 + m.net.meanLatency.Seconds())
}

// maxUpdatePackets returns the rate at which a node sends packets with updates, as long as it has updates to send.
func (m model) maxUpdatePackets() float64 {
	gossipPackets := min(float64(m.Fanout), m.nodes-1) / m.GossipInterval.Seconds()
	return gossipPackets + m.probePackets()
}

// probePackets returns the rate of a node's direct probes and its replies to probes: one of each per period. Updates
// are piggybacked on both.
func (m model) probePackets() float64 { return 2 / m.period }

// detectionTime returns the mean time from a crash until the last node has declared the crashed node dead. On average,
// some node probes the crashed node after one period, and suspects it one period later. Each further period brings one
// confirmation.
func (m model) detectionTime() float64 {
	spread := m.spreadTime()
	perConfirmation := m.period/m.arrival + spread/2 // a confirmation may be lost, and takes time to spread
	untilConfirmed := m.confirmations() * perConfirmation

	untilSuspected := 2 * m.period
	suspicion := min(max(m.minSuspicion(), untilConfirmed), m.maxSuspicion())
	return untilSuspected + suspicion + spread
}

// longestPause returns the longest pause after which a node's refutation still reaches all nodes in time. It assumes
// that the node is probed just as it stops. If refutations miss nodes too often, it returns the longest pause that
// causes no suspicion at all.
func (m model) longestPause(missedRefutations float64) time.Duration {
	pause := m.period - m.net.longestRoundTrip.Seconds() // the node still answers the probe within the period
	if missedRefutations <= 1-pauseSurvival {
		refutable := m.period + m.minSuspicion() - m.spreadTime()
		pause = max(pause, refutable)
	}

	d := seconds(max(pause, 0))
	unit := 100 * time.Millisecond
	if d < time.Second {
		unit = 10 * time.Millisecond
	}
	return d.Truncate(unit)
}

// suspicionRate returns the rate of failed probes of live members. A probe fails if the direct probe, the probe over
// TCP and the indirect probes through all helpers fail.
func (m model) suspicionRate() float64 {
	twoWay := m.arrival * m.arrival // the probability that neither a request nor its reply is lost
	directFails := 1 - twoWay*fractionBelow(m.net.direct, m.Interval)

	// The other probes start after the timeout, and only the end of the period limits them.
	rest := m.Interval - m.Timeout

	// The probe over TCP takes two round trips, one to connect and one to ask, so a round trip must be shorter than
	// rest/2. fastEnough is the fraction of such round trips, and tcp.Answered adds the effect of loss. RoundTrip is
	// capped below rest/2, because Answered would return 0 for a longer mean, even if some round trips are fast enough.
	fastEnough := fractionBelow(m.net.direct, rest/2)
	tcp := link.TCP{
		Loss:       1 - m.arrival,
		ReturnLoss: 1 - m.arrival,
		RoundTrip:  min(2*m.net.meanLatency, rest/2-time.Nanosecond),
		Timeout:    rest,
	}
	tcpFails := 1 - tcp.Answered(rest)*fastEnough
	if !m.net.probesOverTCP {
		tcpFails = 1
	}

	// An indirect probe has four packets. The helper gives up after the timeout, and the prober after the period.
	inTimeForHelper := fractionBelow(m.net.direct, m.Timeout)
	inTimeForProber := fractionBelow(m.net.indirect, rest)
	indirectFails := 1 - twoWay*twoWay*min(inTimeForHelper, inTimeForProber)

	return directFails * tcpFails * math.Pow(indirectFails, m.helpers()) / m.period
}

// helpers returns the number of members that a node asks for an indirect probe.
func (m model) helpers() float64 { return min(float64(m.Indirect), m.nodes-2) }

// transmissions returns how often a node sends each update, if all updates fit into its packets.
func (m model) transmissions() float64 {
	return float64(m.Retransmit) * math.Ceil(math.Log10(m.nodes+1))
}

// updateRates returns the rate of the updates that a node should send, and the rate of the updates that fit into its
// packets. Each suspicion in the network makes two updates: the suspicion and its refutation.
func (m model) updateRates(suspicions float64) (wanted, sent float64) {
	const updatesPerPacket = 24
	wanted = 2 * suspicions * m.nodes * m.transmissions()
	return wanted, min(wanted, updatesPerPacket*m.maxUpdatePackets())
}

// missedRefutations returns the expected number of nodes that a refutation does not reach in time.
func (m model) missedRefutations(suspicions float64) float64 {
	// copies is how often each node sends the refutation before the suspicion ends.
	copies := min(m.transmissions(), m.maxUpdatePackets()*m.maxSuspicion())
	if wanted, sent := m.updateRates(suspicions); sent < wanted { // not all updates fit into the packets
		copies *= sent / wanted
	}

	getsNoCopy := math.Exp(-copies * m.arrival)
	return (m.nodes - 1) * getsNoCopy
}

// staysUnrepaired returns the probability that a node which has missed a refutation exchanges member lists with no
// other node before the suspicion ends.
func (m model) staysUnrepaired() float64 {
	if m.Sync == 0 {
		return 1
	}

	// memberlist multiplies the interval between exchanges: by 2 above 32 nodes, by 3 above 64 nodes, and so on.
	factor := max(1, math.Floor(math.Log2(m.nodes-1))-3)
	interval := m.Sync.Seconds() * factor

	// In each interval, the node takes part in 2 exchanges on average: its own, and one that another node begins.
	tcp := link.TCP{Loss: 1 - m.arrival, ReturnLoss: 1 - m.arrival, Timeout: m.TCPTimeout}
	succeeds := tcp.Answered(seconds(m.maxSuspicion()))
	exchanges := 2 * succeeds * m.maxSuspicion() / interval
	return math.Exp(-exchanges)
}

// packetRate returns the rate of probes, indirect probes, their replies, and gossip.
func (m model) packetRate(suspicions float64) float64 {
	// A period has one direct probe. If that is unanswered, a probe over TCP follows, and each helper adds two
	// requests: the node asks the helper, and the helper probes the member.
	unanswered := 1 - m.arrival*m.arrival*fractionBelow(m.net.direct, m.Timeout)
	furtherRequests := 2 * m.helpers() * m.arrival
	if m.net.probesOverTCP {
		furtherRequests++
	}
	requests := 1 + unanswered*furtherRequests
	packetsPerRequest := 1 + m.arrival // a request that arrives gets a reply
	probes := packetsPerRequest * requests / m.period

	// A node gossips only while it has an update to send.
	wanted, _ := m.updateRates(suspicions)
	hasUpdates := -math.Expm1(-wanted / m.maxUpdatePackets()) // the probability that the node has one
	gossipPackets := m.maxUpdatePackets() - m.probePackets()  // the probes are already counted
	return probes + hasUpdates*gossipPackets
}

// seconds converts x seconds to a Duration of at most a year, so that a simulation can run that long.
func seconds(x float64) time.Duration {
	const year = 365 * 24 * 3600
	return time.Duration(min(x, year) * float64(time.Second))
}
