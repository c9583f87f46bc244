package reproduce

import (
	"fmt"
	"math"
)

// memberlist compares the presets of Consul with the real library. The targets were measured with scripts/memberlist.
func memberlist(quick bool) Table {
	idle := series{
		args: "--preset consul-lan -n * --latency 1ms --messages 0 --until 450s --metrics member_bandwidth",
		runs: 2,
		points: []point{
			{value: "100", name: "lan, idle", figures: []figure{libraryTarget("member_bandwidth", "185")}},
			{value: "300", name: "lan, idle, 300 nodes", figures: []figure{libraryTarget("member_bandwidth", "191")}},
		},
	}
	if quick {
		idle.points = idle.points[:1]
	}

	all := []series{
		crashSeries("lan", "20s", pick(quick, 12, 100), "10.2", "10.5"),
		crashSeries("wan", "110s", pick(quick, 12, 100), "70.1", "70.9"),
		eventSeries("lan", pick(quick, 2, 20), [2]string{"0.570", "0.862"}, [2]string{"0.311", "0.556"}, 0.2, 3),
		eventSeries("wan", pick(quick, 2, 20), [2]string{"1.24", "1.91"}, [2]string{"0.649", "1.13"}, 0.5, 4),
		idle,
	}
	if !quick {
		all = append(all, memberlistUnderFaults()...)
	}

	return Table{
		Name:  "memberlist",
		Title: "memberlist with Consul's settings: detection, events and traffic",
		Source: "hashicorp/memberlist v0.7.0, run for this project in virtual time; for comparison, the formula of " +
			"Serf's convergence simulator",
		Setting: "100 nodes and a latency of 1 ms, unless a row says otherwise; times in seconds, and bandwidth in " +
			"bytes per node and second. With aligned timers, all nodes were started at the same instant, so an " +
			"event takes one hop per round of gossip. Servers have independent timers, and so do the presets",
		series: all,
	}
}

// libraryTarget returns a figure for a metric that must be within 10% of its value in the real library.
func libraryTarget(metric, value string) figure {
	return target(metric, MeasuredTarget, value).withinPercent(10)
}

// libraryConfig returns the arguments for one of memberlist's default configurations; pool is "lan" or "wan". Consul's
// preset for "wan" has a different gossip_nodes, so the arguments restore the library's value.
func libraryConfig(pool string) string {
	return "--preset consul-" + pool + pick(pool == "wan", " --param gossip_nodes=4", "")
}

// crashSeries measures when the first and the last node declare a crashed node dead.
func crashSeries(pool, until string, runs int, first, last string) series {
	return series{
		args: fmt.Sprintf("%s -n 100 --latency 1ms --messages 0 --fault 'crash 7' --until %s "+
			"--metrics detect_dead,detect_last", libraryConfig(pool), until),
		runs: runs,
		points: []point{{name: pool + ", a crash", figures: []figure{
			libraryTarget("detect_dead", first),
			libraryTarget("detect_last", last),
		}}},
	}
}

// eventSeries measures how fast events spread. It publishes 19 events in 50 s, a rate at which the events fall evenly
// on all phases of the gossip timers.
//
// aligned and independent each hold the targets for t_50 and t_99: aligned for timers that fire together at all nodes,
// and independent for timers with a separate phase at each node. intervalSeconds and fanout are the pool's settings,
// which Serf's formula needs.
func eventSeries(pool string, runs int, aligned, independent [2]string, intervalSeconds, fanout float64) series {
	// curve solves Serf's formula, which is quoted below, for the time at which the coverage is reached.
	curve := func(metric string, coverage float64) figure {
		const n = 100
		r := fanout / 2
		seconds := intervalSeconds / r * math.Log((n+1)*coverage/(1-coverage))
		f := target("Serf's "+metric, FormulaTarget, fmt.Sprintf("%.2f", seconds)).from(metric).
			byFormula("Serf's coverage is 1 / (1 + (n+1) e^(-r t / interval)) with r = fanout / 2").
			forComparison("Serf's curve is slower than the library, most of all at its end")
		f.Origin = SystemFormula
		return f
	}

	return series{
		args: fmt.Sprintf("%s -n 100 --latency 1ms --param event_timers=* --messages 19 "+
			"--rate 0.38 --from random --metrics t_50,t_99", libraryConfig(pool)),
		runs: runs,
		points: []point{
			{value: "aligned", name: pool + ", aligned timers", figures: []figure{
				libraryTarget("t_50", aligned[0]),
				libraryTarget("t_99", aligned[1]),
			}},
			{value: "independent", name: pool + ", independent timers", figures: []figure{
				libraryTarget("t_50", independent[0]),
				libraryTarget("t_99", independent[1]),
				curve("t_50", 0.5),
				curve("t_99", 0.99),
			}},
		},
	}
}

func memberlistUnderFaults() []series {
	const lan = "--preset consul-lan --latency 1ms --messages 0 "
	const alarms = " --until 60s --metrics false_suspicions,member_bandwidth"

	return []series{{
		args: "zones 3 " + lan + "-n 300 --latency-between 50ms --loss 2% --fault 'crash 7' --until 22s " +
			"--metrics detect_dead,detect_last,member_bandwidth",
		runs: 30,
		points: []point{{name: "lan, 3×100 nodes, 2% loss", figures: []figure{
			libraryTarget("detect_dead", "11.8"),
			libraryTarget("detect_last", "12.4"),
			libraryTarget("member_bandwidth", "381"),
		}}},
	}, {
		args:   lan + "-n 100 --fault 'pause 7 for 11s' --until 20s --metrics false_positives",
		runs:   100,
		points: []point{{name: "lan, a pause of 11 s", figures: []figure{libraryTarget("false_positives", "25.7")}}},
	}, {
		args: lan + "-n 100 --loss 10% --param tcp=false" + alarms,
		runs: 20,
		points: []point{{name: "lan, 10% loss, no TCP", figures: []figure{
			libraryTarget("false_suspicions", "44.2"),
			libraryTarget("member_bandwidth", "1350"),
		}}},
	}, {
		args: lan + "-n 100 --loss 20%" + alarms,
		runs: 10,
		points: []point{{name: "lan, 20% loss", figures: []figure{
			libraryTarget("false_suspicions", "146"),
			libraryTarget("member_bandwidth", "3310"),
		}}},
	}, {
		args: lan + "-n * --fault 'partition 50%' --until 2m --metrics false_positives",
		runs: 20,
		points: []point{
			{value: "30", name: "lan, 15 | 15 nodes", figures: []figure{libraryTarget("false_positives", "182")}},
			{value: "100", name: "lan, 50 | 50 nodes", figures: []figure{libraryTarget("false_positives", "1730")}},
		},
	}}
}
