package reproduce

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// plainSwim is the arguments for SWIM without what the papers do not have.
const plainSwim = "full --membership swim --latency 10ms --param tcp=false --param verify=false "

// swim measures the probes of SWIM.
func swim(quick bool) Table {
	const args = plainSwim + "--param health=false "
	n, periods := pick(quick, 300, 1000), pick(quick, 200, 1000)
	falseSuspicions := func(loss float64) point {
		q := 1 - loss
		return point{value: fmt.Sprint(loss), name: fmt.Sprintf("64 members, q=%.2f", q), figures: []figure{{
			Quantity: "false suspicions", Paper: computed((1 - q*q) * math.Pow(1-q*q*q*q, 3)),
			Origin: Derived, Formula: "(1-q²)(1-q⁴)³ per probe", maxDeviation: 3,
		}}}
	}
	var loads []point
	for _, members := range pick(quick, []string{"16", "256"}, []string{"16", "64", "256", "1024"}) {
		loads = append(loads, point{value: members, name: members + " members", figures: []figure{{
			Quantity: "member_load", Paper: computed(2), Bounds: &[2]float64{1.9, 2.1},
			Origin: Derived, Formula: "one ping and one ack per period, for any number of members",
		}}})
	}
	return Table{
		Name: "swim", Title: "SWIM: detection, false suspicions and load",
		Source: "the detection period and the longest gap are formulas of Das, Gupta, Motivala, DSN 2002, " +
			"sections 3.1 and 4.3; the other targets are our own derivation",
		Setting: "3 indirect probes; times are in protocol periods. first detection: time from a crash " +
			"until the first probe is sent to the crashed member; detection period: number of the period " +
			"of that probe; q: probability that a packet arrives",
		series: []series{{
			args: fmt.Sprintf("%s-n %d --param fanout=0 --settle 1s --fault 'crash 2..4' --until 12s", args,
				n),
			runs: pick(quick, 20, 200), measure: probesRun,
			points: []point{{name: fmt.Sprint(n, " members"), figures: []figure{
				{Quantity: "first detection", Paper: computed(1), maxDeviation: 3,
					Origin: Derived, Formula: "a member is probed once per period on average"},
				{Quantity: "its period", label: "detection period", Paper: computed(math.E / (math.E - 1)),
					Origin: PaperFormula, Formula: "e/(e-1)", maxDeviation: 3},
			}}},
		}, {
			args: fmt.Sprintf("%s-n 64 --until %ds", args, periods), runs: 2, measure: probesRun,
			points: []point{{name: "64 members",
				figures: []figure{{Quantity: "longest gap", Paper: computed(127), Origin: PaperFormula,
					Formula: "at most 2n-1 periods between two probes of a member by the same node",
					Bounds:  &[2]float64{63, 127}}}}},
		}, {
			args: fmt.Sprintf("%s-n 64 --loss * --until %ds", args, periods), runs: pick(quick, 10, 20),
			measure: probesRun, points: []point{falseSuspicions(0.05), falseSuspicions(0.10)},
		}, {
			args: "full --membership swim -n * --until 60s", runs: 2, points: loads,
		}},
	}
}

func probesRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	m := make(map[string]float64)
	undetected, lastProbe := make(map[gossip.NodeID]bool), make(map[[2]gossip.NodeID]time.Duration)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Crashed {
			undetected[r.Node] = true
		}
		if r.Kind != trace.Sent || r.Packet.Kind != view.Ping {
			return
		}
		if undetected[r.Peer] {
			crashed := float64(len(undetected))
			m["first detection"] += r.At.Seconds() / crashed
			m["its period"] += math.Ceil(r.At.Seconds()) / crashed
			undetected[r.Peer] = false
		}
		pair := [2]gossip.NodeID{r.Node, r.Peer}
		m["longest gap"], lastProbe[pair] = max(m["longest gap"], (r.At-lastProbe[pair]).Seconds()), r.At
	})
	r, err := w.Run(ctx, cfg)
	suspicions, _ := r.Value("false_suspicions")
	m["false suspicions"] = suspicions / (float64(r.Living) * r.Time)
	return experiment.Run{Result: r, Measured: m}, err
}

// lifeguard measures what Lifeguard adds to SWIM.
func lifeguard(quick bool) Table {
	suspicion := func(n, cutOff int, confirm bool, f figure, seconds float64) series {
		f.measured, f.Bounds = "suspicion", &[2]float64{seconds, seconds}
		f.Paper = &Reference{Text: fmt.Sprint(seconds), Value: seconds}
		return series{
			args: fmt.Sprintf("%s-n %d --param health=false --param confirm=%t --param retransmit=30 "+
				"--settle 0s --fault 'partition 1..%d' --until %.0fs", plainSwim, n, confirm, cutOff,
				seconds+3*float64(cutOff)),
			runs: 2, measure: suspicionRun, points: []point{{name: fmt.Sprint(n, " members"),
				figures: []figure{f}}},
		}
	}
	confirmed := func(quantity string) figure {
		return figure{Quantity: quantity, Origin: PaperFormula,
			Formula: "max - (max - min) log(C+1)/log(K+1) for C confirmations, with memberlist's K = 2"}
	}
	limit := func(quantity, label string) figure {
		return figure{Quantity: quantity, label: label, Origin: Derived,
			Formula: "min = 4 max(1, log10 n) seconds and max = 6 min, from memberlist's defaults"}
	}
	all := []series{suspicion(10, 2, true, confirmed("1 confirmation"), 11.381),
		suspicion(10, 5, true, confirmed("2 confirmations"), 4)}
	for i, n := range pick(quick, []int{10, 100}, []int{10, 100, 1000}) {
		least := float64(4 * (i + 1))
		all = append(all, suspicion(n, 1, false, limit("least", "minimum timeout"), least),
			suspicion(n, 1, true, limit("unconfirmed", "no confirmation"), 6*least))
	}
	return Table{
		Name: "lifeguard", Title: "Lifeguard: suspicion timeouts and false positives",
		Source: "the timeout formula and the reduction factor are from Dadgar, Phillips, Currey, DSN 2018; " +
			"the minimum and maximum timeouts are our own derivation from memberlist's defaults",
		Setting: "all series but the last measure the shortest suspicion, in seconds, at nodes that are " +
			"partitioned from the rest: a single node gets no confirmation, and a node in a pair gets one. " +
			"In the last series 4 of 100 members are slow: as in the paper, their packets are delayed " +
			"while their timers keep running. reduction factor: how often a healthy member is declared " +
			"dead without Lifeguard, divided by how often with it",
		series: append(all, series{
			args: plainSwim + "-n 100 --fault 'slow 97..100 by 1000' --until " + pick(quick, "60s", "300s"),
			runs: pick(quick, 1, 10), measure: lifeguardRun,
			points: []point{{name: "4 of 100 slow", figures: []figure{{Quantity: "times fewer",
				label: "reduction factor", Paper: printed("50 to 100"), Origin: Published,
				Bounds: &[2]float64{10, math.MaxFloat64},
				note: "a run with no false positive under Lifeguard counts as having one; the paper tests " +
					"many delay patterns, and we test one"}}}},
		}),
	}
}

func suspicionRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	began, shortest := make(map[[2]gossip.NodeID]time.Duration), cfg.Until
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		switch pair := [2]gossip.NodeID{r.Node, r.Peer}; {
		case r.Kind != trace.MemberChanged || !slices.Contains(cfg.Faults[0].Groups[0], int(r.Node)):
		case r.State == gossip.Suspect:
			began[pair] = r.At
		case r.Cause == gossip.NoAnswer:
			shortest = min(shortest, r.At-began[pair])
		}
	})
	r, err := w.Run(ctx, cfg)
	return experiment.Run{Result: r, Measured: map[string]float64{"suspicion": shortest.Seconds()}}, err
}

// lifeguardRun makes a run with all parts of Lifeguard, and one without.
func lifeguardRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (run experiment.Run, err error) {
	var buried [2]float64
	for i, on := range []string{"false", "true"} {
		params := param.ByName(cfg.Protocol.Settings())
		params["swim_health"], params["swim_confirm"], params["swim_buddy"] = on, on, on
		if cfg.Protocol, err = catalog.NewProtocolOver("swim", "", params); err != nil {
			return run, err
		}
		cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
			declaresDead := r.State == gossip.Dead && r.Cause == gossip.NoAnswer
			if declaresDead && !slices.Contains(cfg.Faults[0].Nodes, int(r.Peer)) {
				buried[i]++
			}
		})
		if run.Result, err = w.Run(ctx, cfg); err != nil {
			return run, err
		}
	}
	run.Measured = map[string]float64{"times fewer": buried[0] / max(buried[1], 1)}
	return run, nil
}
