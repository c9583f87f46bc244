package reproduce

import (
	"context"
	"fmt"
	"math"

	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

const bimodalArgs = "full -n 1000 --protocol bimodal --synchronous "

// purge measures how fast the digests of Bimodal Multicast repair the losses of its initial multicast.
func purge(quick bool) Table {
	runs := pick(quick, 20, 300)

	var all []series
	for _, percent := range pick(quick, []int{5}, []int{5, 20}) {
		all = append(all, staleSeries(percent, runs)...)
	}

	all = append(all, series{
		args:    bimodalArgs + "--loss 5% --metrics t_100",
		runs:    runs,
		measure: digestRoundsRun,
		points: []point{{name: "5% loss, all clean", figures: []figure{
			target(digestRounds, ReimplementedTarget, "5.8").within(0.4),
		}}},
	})

	return Table{
		Name:   "purge",
		Title:  "Bimodal Multicast: stale caches after each round of digests",
		Source: "our own formula; for the rounds until all nodes are clean, " + IndependentSource,
		Setting: "1,000 nodes, all of them peers; one message; synchronous rounds. stale: the fraction of the " +
			"nodes that lack the message (residue). A digest, its request and the retransmission take one round " +
			"together, and each can be lost. The multicast takes the first round of a simulation, so round r of " +
			"the digests ends at --until r+1, and the rounds until all nodes are clean are t_100 − 1",
		series: all,
	}
}

// staleSeries measures the fraction of the nodes that lack the message: after the multicast, and after each of three
// rounds of digests.
func staleSeries(lossPercent, runs int) []series {
	after := func(rounds int, name string, stale float64, formula string) series {
		f := target("stale", FormulaTarget, fmt.Sprintf("%.4f", stale)).withinPercent(10).from("residue").
			byFormula(formula)
		until := rounds + 1 // the multicast takes the first round of the simulation
		return series{
			args:   bimodalArgs + fmt.Sprintf("--loss %d%% --until %d --metrics residue", lossPercent, until),
			runs:   runs,
			points: []point{{name: name, figures: []figure{f}}},
		}
	}

	loss := float64(lossPercent) / 100
	stale := loss
	all := []series{after(0, fmt.Sprintf("%d%% loss, multicast", lossPercent), stale, "the loss q")}

	const formula = "each round turns the stale fraction p into p × e^(−(1−p)(1−q)³) for the loss q"
	repairSucceeds := math.Pow(1-loss, 3) // a repair needs three packets: a digest, a request and the message
	for round := 1; round <= 3; round++ {
		stale *= math.Exp(-(1 - stale) * repairSucceeds)
		all = append(all, after(round, fmt.Sprintf("%d%% loss, round %d", lossPercent, round), stale, formula))
	}
	return all
}

const digestRounds = "digest rounds"

// digestRoundsRun makes a run, and adds the number of rounds until full coverage, without the round of the multicast.
func digestRoundsRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	r, err := w.Run(ctx, cfg)
	measured := make(map[string]float64)
	if rounds, ok := r.Value("t_100"); ok {
		measured[digestRounds] = rounds - 1
	}
	return experiment.Run{Result: r, Measured: measured}, err
}
