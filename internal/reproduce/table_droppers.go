package reproduce

import (
	"fmt"
	"math"
	"slices"
)

// droppers measures flooding and GossipSub among nodes that forward nothing, or nothing that counts.
func droppers(quick bool) Table {
	return Table{
		Name: "droppers", Title: "Nodes that forward nothing: flooding, signatures, topics and GossipSub",
		Source: "percolation on random regular graphs; for GossipSub " + librarySource,
		Setting: "all figures are those of the honest nodes; times in seconds. With flooding (dedup) on random 4, " +
			"half of the nodes drop messages, or change signed ones; on random 20, a tenth subscribe to the " +
			"topic. With GossipSub, 70 of 100 nodes drop messages, on the network of the experiment gossipsub. " +
			"With scoring, the first 80 s are not measured",
		series: slices.Concat(floodingAmongDroppers(quick), meshAmongDroppers(quick)),
	}
}

func floodingAmongDroppers(quick bool) []series {
	const formula = "S², where S = 1 − u^d, and u is the least root of u = f + (1−f) u^(d−1) for the " +
		"degree d and the fraction f of nodes that forward nothing"
	flooding := func(name, args string, degree int, silent float64, more ...figure) series {
		reached := giantComponent(degree, silent)
		coverage := target("coverage", FormulaTarget, fmt.Sprintf("%.2f", reached*reached)).
			within(0.06).byFormula(formula)
		return series{
			args: fmt.Sprintf("random %d %s --protocol dedup --from random --messages 25", degree, args),
			runs: pick(quick, 10, 30), points: []point{{name: name, figures: append([]figure{coverage}, more...)}},
		}
	}
	return []series{
		flooding("dedup, 50% drop", "-n 1000 --fault 'drop 50%'", 4, 0.5),
		flooding("signed, 50% corrupt", "-n 1000 --fault 'corrupt 50%' --signed", 4, 0.5,
			target("changed texts", FormulaTarget, "0").from("changed_delivered").
				byFormula("no changed text has a valid signature")),
		flooding("10% subscribe", "-n 5000 --subscribers 10%", 20, 0.9),
	}
}

// giantComponent returns the fraction of the forwarding nodes that are connected with each other, in a large
// random regular graph in which a fraction of the nodes is silent.
func giantComponent(degree int, silent float64) float64 {
	u := 0.0 // the chance that a link does not lead to the component
	for range 1000 {
		u = silent + (1-silent)*math.Pow(u, float64(degree-1))
	}
	return 1 - math.Pow(u, float64(degree))
}

func meshAmongDroppers(quick bool) []series {
	const args, places = smallMessages + "--fault 'drop 70%' ", "gossipsub_byzantine_fraction"
	withoutGossip := target("coverage", MeasuredTarget, "0.60 to 0.73")
	withoutGossip.explanation = "the target is the range of 3 graphs, and the coverage of one graph has a " +
		"standard deviation of about 0.16, so the mean of 3 has an error of about 0.09"
	withScoring := target("t_avg", MeasuredTarget, "0 to 0.14")
	medianRun := withScoring.ofMedianRun()
	withScoring.explanation = "the target is from 1 graph; about a third of our graphs take up to three times " +
		"as long, and raise the mean"
	return []series{{
		args: args + "--param mcache_gossip=* --messages 20", runs: pick(quick, 30, 200),
		points: []point{
			{value: "0", name: "GossipSub, no IHAVE", figures: []figure{withoutGossip}},
			{value: "3", name: "with IHAVE", figures: []figure{
				target("coverage", MeasuredTarget, "1").within(0.01),
				target("t_avg", MeasuredTarget, "0.32 to 0.43"),
				target("droppers in mesh", MeasuredTarget, "0.72").within(0.05).from(places),
			}},
		},
	}, {
		args: args + "--param scoring=true --messages 180 --warmup 160", runs: pick(quick, 10, 60),
		points: []point{{name: "with scoring", figures: []figure{
			target("droppers in mesh", MeasuredTarget, "0 to 0.05").from(places),
			withScoring, medianRun,
		}}},
	}}
}
