package reproduce

import (
	"context"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/membership/phi"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// cassandraCluster is the arguments for the network of the targets.
const cassandraCluster = "--preset cassandra -n 100 --latency 0.1ms --messages 0 "

// cassandra measures the failure detector, and how fast the gossip spreads a change.
func cassandra(quick bool) Table {
	seconds := func(quantity, metric, value string) figure {
		return target(quantity, ReimplementedTarget, value).within(1).from(metric)
	}
	return Table{
		Name: "cassandra", Title: "Cassandra: phi accrual, and the spread of a change",
		Source: IndependentSource + ", which follows Cassandra's Gossiper.java and FailureDetector.java; the " +
			"silence is our own derivation",
		Setting: "100 nodes with 3 seed nodes and no latency to speak of; times in seconds. A node crashes after " +
			"300 s, and each other node convicts it, that is, declares it dead. The silence is the time from " +
			"the last rise of its heartbeat until then, less half a cycle for the wait until the next check. " +
			"A change of a node's state is made between its cycles, and followed along the exchanges of the run",
		series: []series{{
			args: cassandraCluster + "--settle 290s --fault 'crash 50 at 10s' --until 45s",
			runs: pick(quick, 3, 20), measure: heartbeatsRun,
			points: []point{{name: "100 nodes", figures: []figure{
				target("mean gap", ReimplementedTarget, "1.15").within(0.03).from("phi_mean_gap"),
				seconds("first node convicts", "detect_dead", "20.1"),
				seconds("average node convicts", "detect_mean", "23.7"),
				seconds("last node convicts", "detect_last", "26.4"),
				target("silence in mean gaps", FormulaTarget, "18.42").withinPercent(2).from("silence").
					byFormula("the threshold 8 times ln 10"),
				target("false convictions", ReimplementedTarget, "0").from("false_positives"),
				target("change at average node", ReimplementedTarget, "2.6").withinPercent(10).from("change_avg"),
				target("change at all nodes", ReimplementedTarget, "4.3").withinPercent(10).from("change_last"),
			}}},
		}},
	}
}

// heartbeatsRun makes a run with one crash, and adds the silence before a conviction, and the times in which
// a change spreads.
func heartbeatsRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	n := cfg.Graph.Len()
	changes, silences := newChanges(n), newSilences(n, gossip.NodeID(cfg.Faults[0].Nodes[0]))
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Received && (r.Packet.Kind == phi.Ack || r.Packet.Kind == phi.Ack2) {
			changes.pass(r.Peer, r.Node, r.At)
			silences.noteHeartbeat(r.Node, phi.BodyOf(&r.Packet).HeartbeatOf(silences.crashed), r.At)
		} else if r.Kind == trace.MemberChanged && r.State == gossip.Dead && r.Peer == silences.crashed {
			silences.noteConviction(r.Node, r.At)
		}
	})
	r, err := w.Run(ctx, cfg)
	meanGap, _ := r.Value("phi_mean_gap")
	measured := map[string]float64{"silence": (silences.mean() - cfg.Protocol.Period()/2).Seconds() / meanGap}
	measured["change_avg"], measured["change_last"] = changes.meanTimes()
	return experiment.Run{Result: r, Measured: measured}, err
}

// changes follows one change of each node, made at the start of the run. An Ack or an Ack2 would bring its
// receiver all changes that its sender has. Heartbeats are no substitute: they rise just before their node sends a
// Syn, and so arrive a third of a cycle earlier.
type changes [][]time.Duration // [i][k] is when node i+1 got the change of node k+1; 0 if it has not

func newChanges(nodes int) changes {
	c := make(changes, nodes)
	for i := range c {
		c[i] = make([]time.Duration, nodes)
	}
	return c
}

func (c changes) pass(from, to gossip.NodeID, now time.Duration) {
	for k, at := range c[from-1] {
		if (at > 0 || k == int(from-1)) && k != int(to-1) && c[to-1][k] == 0 {
			c[to-1][k] = now
		}
	}
}

// meanTimes returns the seconds until the average node and the last node had a change, as means over the changes.
func (c changes) meanTimes() (average, last float64) {
	n := float64(len(c))
	for k := range c {
		var sum, longest time.Duration
		for i := range c {
			sum, longest = sum+c[i][k], max(longest, c[i][k])
		}
		average, last = average+sum.Seconds()/(n-1)/n, last+longest.Seconds()/n
	}
	return average, last
}

// silences measures how long each node has heard nothing new of a crashed node when it convicts it.
type silences struct {
	crashed    gossip.NodeID
	heartbeats []uint32        // the highest of the crashed node, by the ID of the observer
	roseAt     []time.Duration // when that heartbeat last rose, by the ID of the observer
	sum        time.Duration
	count      int
}

func newSilences(nodes int, crashed gossip.NodeID) *silences {
	return &silences{crashed: crashed, heartbeats: make([]uint32, nodes+1), roseAt: make([]time.Duration, nodes+1)}
}

func (s *silences) noteHeartbeat(observer gossip.NodeID, heartbeat uint32, now time.Duration) {
	if heartbeat > s.heartbeats[observer] {
		s.heartbeats[observer], s.roseAt[observer] = heartbeat, now
	}
}

func (s *silences) noteConviction(observer gossip.NodeID, now time.Duration) {
	s.sum, s.count = s.sum+now-s.roseAt[observer], s.count+1
}

func (s *silences) mean() time.Duration { return s.sum / time.Duration(max(s.count, 1)) }
