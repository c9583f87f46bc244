package report

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/stat/distuv"

	"gossip/internal/base/text"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// Stat summarizes the values of one metric over the runs that have it.
type Stat struct {
	Mean float64  `json:"mean"`
	SD   *float64 `json:"sd"`   // the sample standard deviation; nil with one run, or on overflow
	CI95 *float64 `json:"ci95"` // half the width of the confidence interval of the mean; nil if SD is nil
	Min  float64  `json:"min"`
	Max  float64  `json:"max"`
	Runs int      `json:"runs,omitempty"` // the number of runs with a value; 0 means all runs
}

// fewestEqualRuns is how many runs with equal values justify an interval of zero width. Student's t says nothing about
// values without a variance, so the number comes from the sign test: by chance, n values are all on the same side of
// the true median with probability 2/2^n, which is below 5 % for n >= 6.
const fewestEqualRuns = 6

// hasTooFewEqualRuns reports whether all values are equal, but there are too few runs to trust an interval of 0.
func (s Stat) hasTooFewEqualRuns(runs int) bool {
	return runs < fewestEqualRuns && NearlyEqual(s.Min, s.Max)
}

// withoutInterval returns what a table shows of a Stat if it has no space for the confidence interval.
func (s Stat) withoutInterval() *Stat { return &Stat{Mean: s.Mean, Runs: s.Runs} }

// StatOf summarizes values. It uses Welford's algorithm (1962), which stays accurate if the mean is large.
func StatOf(values []float64) Stat {
	var s Stat
	squares := 0.0 // the sum of the squared deviations from the mean
	for i, x := range values {
		if i == 0 {
			s.Min, s.Max = x, x
		}
		s.Min, s.Max = min(s.Min, x), max(s.Max, x)
		delta := x - s.Mean
		s.Mean += delta / float64(i+1)
		squares += float64(delta * (x - s.Mean)) // float64 prevents a fused operation: same result everywhere
	}
	if len(values) < 2 {
		return s
	}

	n := float64(len(values))
	sd := math.Sqrt(squares / (n - 1))
	t := distuv.StudentsT{Sigma: 1, Nu: n - 1}.Quantile(0.975) // leaves 2.5 % on each side
	ci := t * sd / math.Sqrt(n)
	isFinite := ci <= math.MaxFloat64 // false for infinity and NaN, which result if squares has overflowed
	if isFinite {
		s.SD = &sd
		s.CI95 = &ci
	}
	return s
}

// ChanceOfAtMost returns the probability that at most k out of a number of runs succeed, if each run succeeds with
// probability p.
func ChanceOfAtMost(k, runs int, p float64) float64 {
	return distuv.Binomial{N: float64(runs), P: p}.CDF(float64(k))
}

// Summary summarizes the runs of a point.
type Summary struct {
	*scenario.Point
	Runs    []experiment.Run  // the finished runs, ascending by number
	Metrics map[string]*Stat  // the metrics that some run has, by name
	Ends    map[trace.End]int // how many runs ended in which way
	Hops    []float64         // Hops[h] is the mean number of deliveries at hop h, over runs with deliveries

	baseline *Summary // the point that --baseline compares this point with; nil if there is none
}

func summarize(p *scenario.Point, runs []experiment.Run) Summary {
	s := Summary{
		Point:   p,
		Runs:    runs,
		Metrics: make(map[string]*Stat),
		Ends:    make(map[trace.End]int),
		Hops:    meanHops(runs),
	}

	values := make(map[string][]float64) // the values of each metric
	for i := range runs {
		run := &runs[i]
		for m, value := range run.Values {
			values[m.Name] = append(values[m.Name], value)
		}
		s.Ends[run.End]++
	}

	for name, all := range values {
		s.Metrics[name] = s.statOfRuns(all)
	}
	return s
}

// meanHops returns the mean number of deliveries at each hop, over the runs that have deliveries.
func meanHops(runs []experiment.Run) (hops []float64) {
	runsWithDeliveries := 0
	for i := range runs {
		if len(runs[i].Hops) > 0 {
			runsWithDeliveries++
		}
		for h, deliveries := range runs[i].Hops {
			if h == len(hops) {
				hops = append(hops, 0)
			}
			hops[h] += float64(deliveries)
		}
	}

	for h := range hops {
		hops[h] /= float64(runsWithDeliveries)
	}
	return hops
}

// RunsWith returns how many runs have a value of a metric.
func (s *Summary) RunsWith(metric string) int {
	switch st := s.Metrics[metric]; {
	case st == nil:
		return 0
	case st.Runs > 0:
		return st.Runs
	}
	return len(s.Runs)
}

// endMeaning explains why a run ended.
func endMeaning(end trace.End) string {
	return map[trace.End]string{
		trace.Quiet:     "nothing left to spread",
		trace.Covered:   "all live nodes reached",
		trace.Converged: "estimates within the tolerance",
		trace.Settled:   "estimates stable, but not within the tolerance",
		trace.Stuck:     "remaining nodes unreachable",
		trace.Expired:   "time limit reached",
	}[end]
}

// endsText says how the runs ended. If all ended alike, it returns a text like "quiet (nothing left to spread)".
// Otherwise it counts them, as in "18 runs quiet (nothing left to spread), 2 runs until (time limit reached)".
func (r *Report) endsText() string {
	var parts []string
	for _, end := range trace.Ends() {
		n := 0
		for _, p := range r.Points {
			n += p.Ends[end]
		}

		reason := fmt.Sprintf("%s (%s)", end, endMeaning(end))
		if n == r.Made { // all runs ended this way
			return reason
		}
		if n > 0 {
			phrase := text.Count(n, "run") + " " + reason
			parts = append(parts, strings.ReplaceAll(phrase, " ", text.NoBreak))
		}
	}
	return strings.Join(parts, ", ")
}

// runsSuffix says how many runs have a value, if not all have one.
func runsSuffix(s *Stat) string {
	if s.Runs == 0 {
		return ""
	}
	return " (in " + text.Amount(s.Runs, "run") + ")"
}

// meanText formats a mean, and half the width of its confidence interval. The interval gets two significant digits,
// and the mean gets the same number of decimal places.
func meanText(s Stat) (mean, ci string) {
	if s.CI95 == nil {
		return text.FourDigits(s.Mean), "-"
	}
	if *s.CI95 == 0 {
		return text.FourDigits(s.Mean), "0"
	}

	const (
		maxPlaces = 6
		maxNumber = 1e15 // a float64 cannot hold all digits of larger numbers
	)
	magnitude := int(math.Floor(math.Log10(*s.CI95))) // the power of ten of the interval's first digit
	places := max(0, 1-magnitude)                     // the decimal places up to the interval's second digit
	if places > maxPlaces || max(math.Abs(s.Mean), *s.CI95) >= maxNumber {
		return strconv.FormatFloat(s.Mean, 'g', 3, 64), strconv.FormatFloat(*s.CI95, 'g', 2, 64)
	}
	if places == 0 {
		return text.Rounded(s.Mean), text.Rounded(*s.CI95)
	}
	return text.Fixed(s.Mean, places), text.Fixed(*s.CI95, places)
}

// hopsText lists the mean number of deliveries at each hop.
func hopsText(hops []float64) string {
	const shown = 24
	var parts []string
	for hop, deliveries := range hops[:min(len(hops), shown)] {
		phrase := fmt.Sprintf("%s at hop %d", text.FourDigits(deliveries), hop)
		parts = append(parts, strings.ReplaceAll(phrase, " ", text.NoBreak))
	}
	if more := len(hops) - shown; more > 0 {
		parts = append(parts, fmt.Sprintf("and %s more", text.Amount(more, "hop")))
	}
	return strings.Join(parts, ", ")
}

// NearlyEqual reports whether a value differs from a reference by no more than rounding errors.
func NearlyEqual(value, reference float64) bool {
	return math.Abs(value-reference) <= 1e-9*math.Abs(reference)
}
