package reproduce

import (
	"context"
	"fmt"
	"math"
	"time"

	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// pushSum measures how fast push-sum approaches the mean.
func pushSum(quick bool) Table {
	// factor and rounds are the results of the independent implementation; rounds has one for each error bound.
	figures := func(n float64, factor string, rounds ...string) []figure {
		var all []figure
		for i, bound := range pushSumErrors() {
			all = append(all, figure{Quantity: roundsTo(bound), Independent: printed(rounds[i])})
		}

		// The slope is the number of rounds that it takes to divide the error by 100. That divides the variance by
		// 10^4, and each round halves the variance, so it takes log2(10^4) rounds.
		return append(all, figure{
			Quantity: "slope",
			Paper:    computed(math.Log2(1e4)),
			Origin:   Derived,
			Formula:  "log2 10^4",
		}, figure{
			Quantity:    "factor",
			Paper:       computed(0.5 - 0.5/n),
			Origin:      PaperFormula,
			Formula:     "1/2 - 1/(2n)",
			Independent: printed(factor),
			note: "the paper's factor applies to a potential function, which bounds the squared error " +
				"of the estimates. Its proof counts one sum twice: the exact factor is 1/2 - 1/(4n), and about " +
				"1/2 - 3/(4n) for nodes that never choose themselves, as here",
		})
	}

	points := []point{
		{value: "1000", name: "1e3", figures: figures(1e3, "0.5007±.002", "20.1±.4", "33.2±.4", "46.7±.4")},
		{value: "10000", name: "1e4", figures: figures(1e4, "0.4999±.0007", "22.2±.4", "35.3±.4", "48.8±.4")},
	}
	if quick {
		points = points[:1]
	}

	return Table{
		Name:  "pushsum",
		Title: "push-sum: rounds to an error bound, and variance factor",
		Source: "the factor is a formula of Kempe, Dobra, Gehrke, FOCS 2003, lemma 2.3; " +
			"the slope is our own derivation" + secondTargets,
		Setting: "complete graph, values uniform in [0, 1), synchronous rounds. rounds: rounds until the " +
			"maximum relative error is below the bound; slope: rounds to reduce the error by a factor of " +
			"100; factor: variance factor per round, geometric mean over rounds 20 to 40",
		series: []series{{
			args: "full -n * --synchronous --protocol pushsum --values uniform --error 0.01,0.0001,1e-06 " +
				"--metrics rounds",
			runs:    pick(quick, 12, 50),
			measure: pushSumRun,
			points:  points,
		}},
	}
}

// pushSumErrors returns the bounds on the maximum relative error at which the rounds are counted.
func pushSumErrors() []float64 { return []float64{1e-2, 1e-4, 1e-6} }

// roundsTo returns the name of the quantity "rounds until the error is below the bound".
func roundsTo(bound float64) string { return fmt.Sprintf("rounds to %.0e", bound) }

// pushSumRun repeats a run with different stopping conditions: at each error bound, at round 20 and at round 40. The
// variance factor is measured between these two rounds, where neither the start values nor rounding errors matter.
func pushSumRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	measured := make(map[string]float64)
	bounds := pushSumErrors()
	for _, bound := range bounds {
		cfg.Error = bound
		r, err := w.Run(ctx, cfg)
		if err != nil {
			return experiment.Run{}, err
		}
		measured[roundsTo(bound)], _ = r.Value("rounds")
	}

	// The slope is the mean number of rounds from one bound to the next.
	firstRounds := measured[roundsTo(bounds[0])]
	lastRounds := measured[roundsTo(bounds[len(bounds)-1])]
	measured["slope"] = (lastRounds - firstRounds) / float64(len(bounds)-1)

	const from, to = 20, 40
	var variance [2]float64 // the variance at these two rounds, relative to the variance at the start
	for i, round := range []int{from, to} {
		cfg.Error = 0 // do not stop at an error bound
		cfg.Until = time.Duration(round) * cfg.Protocol.RoundLength()
		r, err := w.Run(ctx, cfg)
		if err != nil {
			return experiment.Run{}, err
		}
		factor, _ := r.Value("variance_factor") // the geometric mean over all rounds of the run
		variance[i] = math.Pow(factor, float64(round))
	}
	measured["factor"] = math.Pow(variance[1]/variance[0], 1/float64(to-from))
	return experiment.Run{Measured: measured}, nil
}
