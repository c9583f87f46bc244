package reproduce

import (
	"context"
	"fmt"

	"gossip/internal/base/text"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// learningArgs holds the arguments of all series. The number of cycles must be appended.
const learningArgs = "full -n 100 --protocol learning --synchronous --metrics test_error --param mode=* --until "

// learning compares the test errors of the four modes with their targets, which are for Spambase. If data is nil,
// the table has only the targets that can be derived for the synthetic data.
func learning(quick bool, data *Spambase) Table {
	t := Table{Name: "learning", Title: "Gossip learning: test error against federated learning and two baselines"}
	if data == nil {
		t.Source = "our own formula for the synthetic data. With --data spambase.data: " + IndependentSource
		t.Setting = "100 nodes, all of them peers; synchronous rounds; the synthetic data. The targets of all four " +
			"modes need --data spambase.data. " + spambaseCredit
		t.series = []series{syntheticLearning(quick)}
		return t
	}

	t.Source = IndependentSource + ". " + spambaseCredit
	t.Setting = "100 nodes, all of them peers; synchronous rounds; Spambase, with every tenth row for testing. " +
		"The test error is the mean over the nodes. A federated cycle has two transfers per node, and a gossip " +
		"cycle one"
	t.series = []series{
		data.learningSeries(quick, 3, "0.139", "0.163", "0.074", "0.163"),
		data.learningSeries(quick, 10, "0.077", "0.129", "0.075", "0.166"),
		data.learningSeries(quick, 100, "0.077", "0.099", "0.064", "0.170"),
	}
	return t
}

// learningSeries measures the test error of each mode after a number of cycles. The targets are for the modes gossip,
// nomerge, federated and alone, in this order.
func (data *Spambase) learningSeries(quick bool, cycles int, targets ...string) series {
	s := series{
		args:   fmt.Sprint(learningArgs, cycles),
		runs:   pick(quick, 3, 10),
		inputs: " --data " + text.ShellWord(data.path),
		measure: func(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
			cfg.Data = data.set
			run.Result, err = w.Run(ctx, cfg)
			return run, err
		},
	}

	for i, mode := range []string{"gossip", "nomerge", "federated", "alone"} {
		s.points = append(s.points, point{
			value:   mode,
			name:    fmt.Sprintf("%s, %d cycles", mode, cycles),
			figures: []figure{target("test_error", ReimplementedTarget, targets[i]).within(0.012)},
		})
	}
	return s
}

func syntheticLearning(quick bool) series {
	best := target("test_error", FormulaTarget, "0.067").within(0.025).byFormula(
		"the error of the best possible classifier, 0.6 Φ(−d/2 − ln(1.5)/d) + 0.4 Φ(−d/2 + ln(1.5)/d), for classes " +
			"with 60% and 40% of the rows whose means are d = 2.98 standard deviations apart; the tolerance is 2.2 " +
			"standard errors of an error that is measured on 500 test rows")

	cycles := pick(quick, 15, 100)
	s := series{args: fmt.Sprint(learningArgs, cycles), runs: pick(quick, 3, 10)}
	for _, mode := range []string{"gossip", "federated"} {
		name := fmt.Sprintf("%s, %d cycles", mode, cycles)
		s.points = append(s.points, point{value: mode, name: name, figures: []figure{best}})
	}
	return s
}
