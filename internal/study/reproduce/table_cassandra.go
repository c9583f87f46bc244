package reproduce

import (
	"context"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/membership/phi"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// cassandraCluster holds the arguments for the network on which the targets were measured.
const cassandraCluster = "--preset cassandra -n 100 --latency 0.1ms --messages 0 "

// cassandra measures the failure detector, and how fast the gossip spreads a change.
func cassandra(quick bool) Table {
	withinASecond := func(quantity, metric, value string) figure {
		return target(quantity, ReimplementedTarget, value).within(1).from(metric)
	}

	return Table{
		Name:  "cassandra",
		Title: "Cassandra: phi accrual, and the spread of a change",
		Source: IndependentSource + ", which follows Cassandra's Gossiper.java and FailureDetector.java; the " +
			"silence is our own derivation",
		Setting: "100 nodes with 3 seed nodes and no latency to speak of; times in seconds. A node crashes after " +
			"300 s, and each other node convicts it, that is, declares it dead. The silence is the time from " +
			"the last rise of its heartbeat until then, less half a cycle for the wait until the next check. " +
			"A change of a node's state is made between its cycles, and followed along the exchanges of the run",
		series: []series{{
			args:    cassandraCluster + "--settle 290s --fault 'crash 50 at 10s' --until 45s",
			runs:    pick(quick, 3, 20),
			measure: heartbeatsRun,
			points: []point{{name: "100 nodes", figures: []figure{
				target("mean gap", ReimplementedTarget, "1.15").within(0.03).from("phi_mean_gap"),
				withinASecond("first node convicts", "detect_dead", "20.1"),
				withinASecond("average node convicts", "detect_mean", "23.7"),
				withinASecond("last node convicts", "detect_last", "26.4"),
				target("silence in mean gaps", FormulaTarget, "18.42").withinPercent(2).from("silence").
					byFormula("the threshold 8 times ln 10"),
				target("false convictions", ReimplementedTarget, "0").from("false_positives"),
				target("change at average node", ReimplementedTarget, "2.6").withinPercent(10).from("change_avg"),
				target("change at all nodes", ReimplementedTarget, "4.3").withinPercent(10).from("change_last"),
			}}},
		}},
	}
}

// heartbeatsRun makes a run with one crash. It adds two kinds of values: how long the crashed node is silent before
// it is convicted (declared dead), and how long a change of a node's state takes to spread.
func heartbeatsRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	n := cfg.Graph.Len()
	crashed := gossip.NodeID(cfg.Faults[0].Nodes[0])
	changes := newChanges(n)
	silences := newSilences(n)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		isAck := r.Packet.Kind == phi.Ack || r.Packet.Kind == phi.Ack2
		switch {
		case r.Kind == trace.Received && isAck:
			changes.pass(r.Peer, r.Node, r.At)
			heartbeat := phi.BodyOf(&r.Packet).HeartbeatOf(crashed)
			silences.noteHeartbeat(r.Node, heartbeat, r.At)
		case r.Kind == trace.MemberChanged && r.State == gossip.Dead && r.Peer == crashed:
			silences.noteConviction(r.Node, r.At)
		}
	})
	r, err := w.Run(ctx, cfg)

	// On average, a node waits half a cycle for its next check. That wait does not count as silence.
	silence := silences.mean() - cfg.Protocol.Period()/2
	meanGap, _ := r.Value("phi_mean_gap")
	measured := map[string]float64{"silence": silence.Seconds() / meanGap}
	measured["change_avg"], measured["change_last"] = changes.meanTimes()
	return experiment.Run{Result: r, Measured: measured}, err
}

// changes tracks how a hypothetical change of each node's state, made at the start of the run, would spread. An
// exchange consists of a Syn, an Ack and an Ack2. The last two bring their receiver all changes that the sender has.
//
// Tracking real heartbeats instead would give wrong times. A heartbeat rises just before its node sends a Syn, whereas
// a change is made between two cycles. So a heartbeat needs a third of a cycle less to arrive.
//
// Element [i][k] is the time at which node i+1 got the change of node k+1, or 0 if it has not got that change.
type changes [][]time.Duration

func newChanges(nodes int) changes {
	c := make(changes, nodes)
	for i := range c {
		c[i] = make([]time.Duration, nodes)
	}
	return c
}

// pass records that the receiver of a packet gets all changes that the sender has.
func (c changes) pass(from, to gossip.NodeID, now time.Duration) {
	sender, receiver := int(from-1), int(to-1)
	for k := range c[sender] {
		senderHas := k == sender || c[sender][k] > 0
		receiverHas := k == receiver || c[receiver][k] > 0
		if senderHas && !receiverHas {
			c[receiver][k] = now
		}
	}
}

// meanTimes returns the seconds that a change took to reach the average node and the last node. Both are means
// over all changes.
func (c changes) meanTimes() (average, last float64) {
	n := float64(len(c))
	for k := range c {
		var sum, longest time.Duration
		for i := range c {
			sum += c[i][k]
			longest = max(longest, c[i][k])
		}
		meanOfChange := sum.Seconds() / (n - 1) // all nodes but the changed one have to get the change
		average += meanOfChange / n
		last += longest.Seconds() / n
	}
	return average, last
}

// silences measures how long each observer waits before it convicts the crashed node. The wait begins when the
// observer last receives a new heartbeat of that node.
type silences struct {
	heartbeats []uint32        // the highest known heartbeat of the crashed node, by the ID of the observer
	roseAt     []time.Duration // when that heartbeat last rose, by the ID of the observer

	sum   time.Duration // the sum of the silences before all convictions
	count int           // the number of convictions
}

func newSilences(nodes int) *silences {
	return &silences{heartbeats: make([]uint32, nodes+1), roseAt: make([]time.Duration, nodes+1)}
}

func (s *silences) noteHeartbeat(observer gossip.NodeID, heartbeat uint32, now time.Duration) {
	if heartbeat > s.heartbeats[observer] {
		s.heartbeats[observer] = heartbeat
		s.roseAt[observer] = now
	}
}

func (s *silences) noteConviction(observer gossip.NodeID, now time.Duration) {
	s.sum += now - s.roseAt[observer]
	s.count++
}

func (s *silences) mean() time.Duration { return s.sum / time.Duration(max(s.count, 1)) }
