package reproduce

import (
	"context"
	"fmt"
	"math"

	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// purge measures how fast the digests of Bimodal Multicast repair the losses of its initial multicast.
func purge(quick bool) Table {
	const args = "full -n 1000 --protocol bimodal --synchronous "
	runs := pick(quick, 20, 300)

	var all []series
	for _, percent := range pick(quick, []int{5}, []int{5, 20}) {
		loss := float64(percent) / 100
		stale := loss          // the expected fraction of the nodes that lack the message
		for round := range 4 { // round 0 is the multicast
			name := fmt.Sprintf("%d%% loss, multicast", percent)
			formula := "the loss q"
			if round > 0 {
				stale *= math.Exp(-(1 - stale) * math.Pow(1-loss, 3))
				name = fmt.Sprintf("%d%% loss, round %d", percent, round)
				formula = "each round turns the stale fraction p into p × e^(−(1−p)(1−q)³) for the loss q"
			}

			f := target("stale", FormulaTarget, fmt.Sprintf("%.4f", stale)).withinPercent(10).from("residue").
				byFormula(formula)
			all = append(all, series{
				args:   args + fmt.Sprintf("--loss %d%% --until %d --metrics residue", percent, round+1),
				runs:   runs,
				points: []point{{name: name, figures: []figure{f}}},
			})
		}
	}

	all = append(all, series{
		args:    args + "--loss 5% --metrics t_100",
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

const digestRounds = "digest rounds"

// digestRoundsRun makes a run, and adds the number of rounds until full coverage, without the round of the multicast.
func digestRoundsRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	r, err := w.Run(ctx, cfg)
	measured := make(map[string]float64)
	if all, ok := r.Value("t_100"); ok {
		measured[digestRounds] = all - 1
	}
	return experiment.Run{Result: r, Measured: measured}, err
}
