package reproduce

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// plainSwim holds the arguments for SWIM without the features that are not in the papers.
const plainSwim = "full --membership swim --latency 10ms --param tcp=false --param verify=false "

// swimWithoutHealth also turns off Lifeguard's local health.
const swimWithoutHealth = plainSwim + "--param health=false "

// swim measures the probes of SWIM.
func swim(quick bool) Table {
	periods := pick(quick, 200, 1000)
	return Table{
		Name:  "swim",
		Title: "SWIM: detection, false suspicions and load",
		Source: "the detection period and the longest gap are formulas of Das, Gupta, Motivala, DSN 2002, " +
			"sections 3.1 and 4.3; the other targets are our own derivation",
		Setting: "k: number of indirect probes, 3 unless a row says otherwise; times are in protocol periods. " +
			"first detection: time from a crash until the first probe is sent to the crashed member; detection " +
			"period: number of the period of that probe; q: probability that a packet arrives",
		series: []series{
			swimDetection(quick),
			swimLongestGap(periods),
			swimFalseSuspicions(quick, periods),
			swimLoad(quick),
			swimFailedProbes(quick),
		},
	}
}

func swimDetection(quick bool) series {
	figures := []figure{{
		Quantity:     "first detection",
		Paper:        computed(1),
		Origin:       Derived,
		Formula:      "a member is probed once per period on average",
		maxDeviation: 3,
	}, {
		Quantity:     "its period",
		label:        "detection period",
		Paper:        computed(math.E / (math.E - 1)),
		Origin:       PaperFormula,
		Formula:      "e/(e-1)",
		maxDeviation: 3,
	}}

	n := pick(quick, 300, 1000)
	return series{
		args: fmt.Sprintf("%s-n %d --param fanout=0 --settle 1s --fault 'crash 2..4' --until 12s",
			swimWithoutHealth, n),
		runs:    pick(quick, 20, 200),
		measure: probesRun,
		points:  []point{{name: fmt.Sprint(n, " members"), figures: figures}},
	}
}

func swimLongestGap(periods int) series {
	const n = 64
	gap := figure{
		Quantity: "longest gap",
		Paper:    computed(2*n - 1),
		Origin:   PaperFormula,
		Formula:  "at most 2n-1 periods between two probes of a member by the same node",
		Bounds:   &[2]float64{n - 1, 2*n - 1}, // a node needs n-1 periods to probe each other member once
	}
	return series{
		args:    fmt.Sprintf("%s-n %d --until %ds", swimWithoutHealth, n, periods),
		runs:    2,
		measure: probesRun,
		points:  []point{{name: fmt.Sprint(n, " members"), figures: []figure{gap}}},
	}
}

func swimFalseSuspicions(quick bool, periods int) series {
	s := series{
		args:    fmt.Sprintf("%s-n 64 --loss * --until %ds", swimWithoutHealth, periods),
		runs:    pick(quick, 10, 20),
		measure: probesRun,
	}

	for _, loss := range []float64{0.05, 0.10} {
		q := 1 - loss
		suspicions := figure{
			Quantity:     "false suspicions",
			Paper:        computed(probeFails(q, 3)),
			Origin:       Derived,
			Formula:      "(1-q²)(1-q⁴)³ per probe",
			maxDeviation: 3,
		}

		name := fmt.Sprintf("64 members, q=%.2f", q)
		s.points = append(s.points, point{value: fmt.Sprint(loss), name: name, figures: []figure{suspicions}})
	}
	return s
}

// swimFailedProbes varies k, and leaves the parameter verify at its default, as a user would.
func swimFailedProbes(quick bool) series {
	const loss = 0.2
	s := series{
		args: fmt.Sprintf("full --membership swim -n 50 --loss %v --param tcp=false --param health=false "+
			"--param indirect=* --until 60s", loss),
		runs:    pick(quick, 5, 20),
		measure: probesRun,
	}

	for _, k := range []int{0, 1, 3} {
		q := 1 - loss
		failed := figure{
			Quantity:     "failed probes",
			Paper:        computed(probeFails(q, k)),
			Origin:       Derived,
			Formula:      "(1-q²)(1-q⁴)^k per probe",
			maxDeviation: 3,
		}

		name := fmt.Sprintf("k=%d, q=%.2f", k, q)
		s.points = append(s.points, point{value: fmt.Sprint(k), name: name, figures: []figure{failed}})
	}
	return s
}

// probeFails returns the probability that a probe of a live member fails, if each packet arrives with the probability
// q. The direct probe needs two packets to arrive, and each of the k indirect probes needs four.
func probeFails(q float64, k int) float64 {
	directFails := 1 - q*q
	indirectFails := 1 - q*q*q*q
	return directFails * math.Pow(indirectFails, float64(k))
}

func swimLoad(quick bool) series {
	s := series{args: "full --membership swim -n * --until 60s", runs: 2}
	for _, members := range pick(quick, []string{"16", "256"}, []string{"16", "64", "256", "1024"}) {
		load := figure{
			Quantity: "member_load",
			Paper:    computed(2),
			Origin:   Derived,
			Formula:  "one ping and one ack per period, for any number of members",
			Bounds:   &[2]float64{1.9, 2.1},
		}
		s.points = append(s.points, point{value: members, name: members + " members", figures: []figure{load}})
	}
	return s
}

// probesRun makes a run, and adds the quantities that depend on the probes. A protocol period is one second.
func probesRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	measured := make(map[string]float64)
	undetected := make(map[gossip.NodeID]bool)            // the keys are all crashed nodes; true until the first probe
	lastProbe := make(map[[2]gossip.NodeID]time.Duration) // the time of the last probe, by sender and receiver
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Crashed {
			undetected[r.Node] = true
		}
		if r.Kind != trace.Sent || r.Packet.Kind != view.Ping {
			return
		}

		// The nodes crash at time 0, so the time of the first probe is the detection time. Both quantities are means
		// over the crashed nodes.
		if undetected[r.Peer] {
			crashed := float64(len(undetected))
			measured["first detection"] += r.At.Seconds() / crashed
			measured["its period"] += math.Ceil(r.At.Seconds()) / crashed
			undetected[r.Peer] = false
		}

		pair := [2]gossip.NodeID{r.Node, r.Peer}
		gap := r.At - lastProbe[pair]
		measured["longest gap"] = max(measured["longest gap"], gap.Seconds())
		lastProbe[pair] = r.At
	})
	r, err := w.Run(ctx, cfg)

	suspicions, _ := r.Value("false_suspicions")
	failed, _ := r.Value("failed_probes")
	probes := float64(r.Live) * r.Time // each node sends one probe per second
	measured["false suspicions"] = suspicions / probes
	measured["failed probes"] = failed / probes
	return experiment.Run{Result: r, Measured: measured}, err
}

// lifeguard measures what Lifeguard adds to SWIM.
func lifeguard(quick bool) Table {
	return Table{
		Name:  "lifeguard",
		Title: "Lifeguard: suspicion timeouts and false positives",
		Source: "the reduction factor is from the abstract of Dadgar, Phillips, Currey, DSN 2018; the timeout " +
			"formula is from the same paper; the minimum and maximum timeouts are our own " +
			"derivation from memberlist's defaults",
		Setting: "all series but the last measure the shortest suspicion, in seconds, at nodes that are " +
			"partitioned from the rest: a single node gets no confirmation, and a node in a pair gets one. " +
			"In the last series 4 of 100 members are slow: as in the paper, their packets are delayed " +
			"while their timers keep running. reduction factor: how often a healthy member is declared " +
			"dead without Lifeguard, divided by how often with it",
		series: append(lifeguardTimeouts(quick), lifeguardReduction(quick)),
	}
}

func lifeguardTimeouts(quick bool) []series {
	// suspicion returns a series that partitions nodes 1 to cutOff from the rest of n nodes. It expects the shortest
	// suspicion at the cut-off nodes to last exactly the given seconds.
	suspicion := func(n, cutOff int, confirm bool, f figure, seconds float64) series {
		f.measured = "suspicion"
		f.Bounds = &[2]float64{seconds, seconds}
		f.Paper = &Reference{Text: fmt.Sprint(seconds), Value: seconds}
		until := seconds + 3*float64(cutOff) // the run also needs time for the suspicion to begin
		return series{
			args: fmt.Sprintf("%s-n %d --param health=false --param confirm=%t --param retransmit=30 "+
				"--settle 0s --fault 'partition 1..%d' --until %.0fs", plainSwim, n, confirm, cutOff, until),
			runs:    2,
			measure: suspicionRun,
			points:  []point{{name: fmt.Sprint(n, " members"), figures: []figure{f}}},
		}
	}

	confirmed := func(quantity string) figure {
		const formula = "max - (max - min) log(C+1)/log(K+1) for C confirmations, with memberlist's K = 2"
		return figure{Quantity: quantity, Origin: PaperFormula, Formula: formula}
	}
	all := []series{
		suspicion(10, 2, true, confirmed("1 confirmation"), 11.381),
		suspicion(10, 5, true, confirmed("2 confirmations"), 4),
	}

	limit := func(quantity, label string) figure {
		const formula = "min = 4 max(1, log10 n) seconds and max = 6 min, from memberlist's defaults"
		return figure{Quantity: quantity, label: label, Origin: Derived, Formula: formula}
	}
	for _, n := range pick(quick, []int{10, 100}, []int{10, 100, 1000}) {
		minTimeout := 4 * math.Round(math.Log10(float64(n)))
		maxTimeout := 6 * minTimeout
		all = append(all,
			suspicion(n, 1, false, limit("least", "minimum timeout"), minTimeout),
			suspicion(n, 1, true, limit("unconfirmed", "no confirmation"), maxTimeout))
	}
	return all
}

func lifeguardReduction(quick bool) series {
	reduction := figure{
		Quantity: "times fewer",
		label:    "reduction factor",
		Paper:    printed("50"),
		Origin:   Published,
		Bounds:   &[2]float64{10, math.MaxFloat64},
		note: "a run with no false positive under Lifeguard counts as having one; the paper reports " +
			"a factor of more than 50 over many delay patterns, and we test one",
	}
	return series{
		args:    plainSwim + "-n 100 --fault 'slow 97..100 by 1000' --until " + pick(quick, "60s", "300s"),
		runs:    pick(quick, 1, 10),
		measure: lifeguardRun,
		points:  []point{{name: "4 of 100 slow", figures: []figure{reduction}}},
	}
}

// suspicionRun makes a run, and adds the shortest time from a suspicion to its timeout at the partitioned nodes.
func suspicionRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	began := make(map[[2]gossip.NodeID]time.Duration) // the start of each suspicion, by observer and suspect
	shortest := cfg.Until                             // no suspicion can be longer than the run
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind != trace.MemberChanged {
			return
		}
		partitioned := cfg.Faults[0].Groups[0]
		if !slices.Contains(partitioned, int(r.Node)) {
			return
		}

		pair := [2]gossip.NodeID{r.Node, r.Peer}
		switch {
		case r.State == gossip.Suspect:
			began[pair] = r.At
		case r.Cause == gossip.NoAnswer: // the suspicion has timed out
			shortest = min(shortest, r.At-began[pair])
		}
	})

	r, err := w.Run(ctx, cfg)
	return experiment.Run{Result: r, Measured: map[string]float64{"suspicion": shortest.Seconds()}}, err
}

// lifeguardRun makes a run without Lifeguard and a run with all its parts, and adds the ratio of their false
// positives.
func lifeguardRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
	var falsePositives [2]float64 // how often a healthy member was declared dead, without and with Lifeguard
	for i, enabled := range []string{"false", "true"} {
		params := param.ByName(cfg.Protocol.Settings())
		params["swim_health"] = enabled
		params["swim_confirm"] = enabled
		params["swim_buddy"] = enabled
		if cfg.Protocol, err = catalog.NewProtocolOver("swim", "", params); err != nil {
			return run, err
		}

		cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
			declaresDead := r.State == gossip.Dead && r.Cause == gossip.NoAnswer
			slowNodes := cfg.Faults[0].Nodes
			if declaresDead && !slices.Contains(slowNodes, int(r.Peer)) {
				falsePositives[i]++
			}
		})
		if run.Result, err = w.Run(ctx, cfg); err != nil {
			return run, err
		}
	}

	without, with := falsePositives[0], falsePositives[1]
	run.Measured = map[string]float64{"times fewer": without / max(with, 1)}
	return run, nil
}
