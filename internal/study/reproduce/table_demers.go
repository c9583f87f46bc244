package reproduce

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

const (
	// demersReport is the revised version of the paper of PODC 1987. All digits of the tables are from this report.
	demersReport = "Demers et al., Xerox PARC report CSL-89-1, 1989"

	demersSetting = "complete graph of 1,000 nodes, synchronous rounds, one message. s: fraction of the " +
		"nodes that never receive the message; m: copies sent per node; t_avg: mean rounds until a node " +
		"receives it; t_last: rounds until the last node receives it"

	// higherMean and noisyMean are the notes for a t_avg that differs from the paper's.
	higherMean = "a known difference: the paper's t_avg is higher than the mean over the nodes that receive " +
		"the message, both in the simulator and in the independent implementation"
	noisyMean = "the sampling error of the target is not included. With pull, several rounds can pass before " +
		"any node asks the origin, so t_avg varies by 1.3 rounds between runs, and a mean of 100 runs " +
		"occasionally differs by as much as seen here"
)

// demers1, demers2 and demers3 reproduce tables 1 to 3 of the paper. See demers for the layout of the numbers.
func demers1(quick bool) Table {
	t := Table{Name: "demers1", Title: "rumor mongering: push, feedback, counter", Source: demersReport + ", table 1"}
	t = demers(quick, t, "--param mode=push", higherMean, [][2]string{
		{"0.18   1.7 11.0 16.8", "0.1747±.0007   1.744±.002 9.80  16.79±.06"},
		{"0.037  3.3 12.1 16.9", "0.0367±.0003   3.300±.002 9.96  16.98±.05"},
		{"0.011  4.5 12.5 17.4", "0.0107±.0002   4.534±.002 10.03 17.30±.05"},
		{"0.0036 5.6 12.7 17.5", "0.00351±.0001  5.637±.002 10.06 17.55±.05"},
		{"0.0012 6.7 12.8 17.7", "0.00125±.00005 6.681±.002 10.07 17.67±.05"},
	})
	return withContinuousTime(quick, t, true)
}

func demers2(quick bool) Table {
	const params = "--param mode=push --param feedback=false --param stop=coin"
	t := Table{Name: "demers2", Title: "rumor mongering: push, blind, coin", Source: demersReport + ", table 2"}
	t = demers(quick, t, params, higherMean, [][2]string{
		{"0.96  0.04 19   38", "0.9592±.0009 0.0408±.0009 20.4±.5 39.8±.9"},
		{"0.20  1.6  17   33", "0.2042±.0013 1.592±.004   15.7    32.9±.2"},
		{"0.060 2.8  15   32", "0.0601±.001  2.822±.005   13.4    31.7±.2"},
		{"0.021 3.9  14.1 32", "0.0204±.001  3.917±.007   12.4    32.3±.2"},
		{"0.008 4.9  13.8 32", "0.0070±.0001 4.965±.007   11.8    32.5±.3"},
	})
	return withContinuousTime(quick, t, false)
}

func demers3(quick bool) Table {
	t := Table{
		Name:   "demers3",
		Title:  "rumor mongering: pull, feedback, counter",
		Source: demersReport + ", table 3",
	}
	return demers(quick, t, "--param mode=pull", noisyMean, [][2]string{
		{"0.031    2.7 9.97  17.6", "0.0315±.0003     2.700±.002 10.18±.06 17.59±.09"},
		{"0.00058  4.5 10.07 15.4", "0.00057±.00003   4.487±.002 10.09±.06 15.25±.08"},
		{"0.000004 6.1 10.08 14.0", "0.000003±.000002 6.088±.002 10.08±.06 13.96±.06"},
	})
}

// demers completes a table with one point for each of the rows, which are for k = 1, 2, and so on. A row has two
// strings with the values s, m, t_avg and t_last: the first is from the paper, and the second from the independent
// implementation. explanation is the note for a t_avg that differs from the paper's.
func demers(quick bool, t Table, params, explanation string, rows [][2]string) Table {
	s := series{
		args: "full -n 1000 --synchronous --protocol rumor " + params +
			" --param k=* --metrics residue,traffic,t_avg,t_last",
		runs: pick(quick, 60, 2000),
	}

	if quick {
		rows = rows[:2]
	}
	for i, row := range rows {
		paper, independent := strings.Fields(row[0]), strings.Fields(row[1])
		figures := []figure{
			{Quantity: "s", measured: "residue"},
			{Quantity: "m", measured: "traffic"},
			{Quantity: "t_avg", explanation: explanation},
			{Quantity: "t_last"},
		}
		for column := range figures {
			f := &figures[column]
			f.Paper = printed(paper[column])
			f.Origin = Published
			f.Independent = printed(independent[column])
		}

		k := strconv.Itoa(i + 1)
		s.points = append(s.points, point{value: k, name: "k=" + k, figures: figures})
	}

	t.Source += secondTargets
	t.Setting = demersSetting
	t.series = []series{s}
	return t
}

// withContinuousTime adds a series without rounds, in which all timing has its defaults. Its targets are from the
// paper's differential equations, which assume a coin instead of a counter. The paper has no formula for blind nodes,
// but it follows from the paper's s = e^(-m) with m = k(1-s).
func withContinuousTime(quick bool, t Table, hasFeedback bool) Table {
	s := series{
		args: fmt.Sprintf("full -n 1000 --protocol rumor --param feedback=%t --param stop=coin --param k=* "+
			"--metrics residue", hasFeedback),
		runs: pick(quick, 60, 500),
	}

	formula := pick(hasFeedback, "s = e^(-(k+1)(1-s))", "s = e^(-k(1-s))")
	for _, pushes := range pick(quick, []int{2}, []int{2, 3, 4}) { // the mean pushes of a node that has the message
		k := strconv.Itoa(pick(hasFeedback, pushes-1, pushes)) // with feedback, a useful push tosses no coin
		residue := figure{
			Quantity: "s",
			measured: "residue",
			Paper:    computed(residueAfter(pushes)),
			Origin:   pick(hasFeedback, PaperFormula, Derived),
			Formula:  formula,
		}
		s.points = append(s.points, point{value: k, name: "async k=" + k, figures: []figure{residue}})
	}

	t.Source += pick(hasFeedback, "; for async, the equations of section 1.4",
		"; for async, our own derivation from s = e^(-m) in section 1.4")
	t.Setting += ". async: continuous time, with a coin"
	t.series = append(t.series, s)
	return t
}

// residueAfter returns the fraction s of the nodes that a message misses if each node that has it pushes it so many
// times on average. It finds the least root of s = e^(-pushes (1-s)) by fixed-point iteration.
func residueAfter(pushes int) float64 {
	s := 0.0
	for range 100 {
		s = math.Exp(-float64(pushes) * (1 - s))
	}
	return s
}
