package lesson

import (
	"context"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// measurements are metrics by name, and for each written value, such as "drink=tea", the fraction of the nodes
// that end with it. The names of the second side begin with form.RightPrefix.
type measurements map[string]float64

// measure returns the measurements of the run that the page shows, and their means over a number of runs.
// Final values are always those of the shown run.
func measure(ctx context.Context, sides []url.Values, runs int) (shown, mean measurements, _ error) {
	shown, mean = make(measurements), make(measurements)
	for i, side := range sides {
		prefix := [...]string{"", form.RightPrefix}[i]
		side = maps.Clone(side)
		side.Set("runs", strconv.Itoa(runs))
		design, err := form.Design(side)
		if err != nil {
			return nil, nil, err
		}
		results, err := report.Run(ctx, design, nil)
		if err != nil {
			return nil, nil, err
		}
		if ctx.Err() != nil { // the report may lack runs
			return nil, nil, ctx.Err()
		}
		for metric, value := range results.Points[0].Runs[0].Values {
			shown[prefix+metric.Name] = value
		}
		for name, stat := range results.Points[0].Metrics {
			mean[prefix+name] = stat.Mean
		}
		fractions, err := finalValues(ctx, design)
		if err != nil {
			return nil, nil, err
		}
		for name, fraction := range fractions {
			shown[prefix+name], mean[prefix+name] = fraction, fraction
		}
	}
	return shown, mean, nil
}

// finalValues returns the fraction of the nodes that end with each written value in the first run.
func finalValues(ctx context.Context, design *experiment.Design) (measurements, error) {
	fractions := make(measurements)
	if len(design.Points[0].Setup.Writes) == 0 {
		return fractions, nil
	}
	r, err := recording.Simulate(ctx, design)
	if err != nil {
		return nil, err
	}
	type nodeKey struct {
		node int
		key  string
	}
	last := make(map[nodeKey]int)
	for i, node := range r.Deliveries.Node {
		message := r.Deliveries.Message[i]
		key, _, _ := strings.Cut(r.Messages[message].Text, " = ")
		last[nodeKey{node, key}] = message
	}
	holders := make([]int, len(r.Messages))
	for _, message := range last {
		holders[message]++
	}
	for i, m := range r.Messages {
		fractions[strings.ReplaceAll(m.Text, " ", "")] += float64(holders[i]) / float64(len(r.IDs))
	}
	return fractions, nil
}

func (s *lessonStep) hasConditions() bool {
	return len(s.Facts) > 0 || slices.ContainsFunc(s.Answers, func(a lessonAnswer) bool { return a.If != "" })
}

// checkConditions requires that the facts and the condition of the right answer hold, and no other answer's.
func (s *lessonStep) checkConditions(of measurements) error {
	if err := s.checkAnswerConditions(of); err != nil {
		return err
	}
	for _, fact := range s.Facts {
		holds, measured, err := of.evaluate(fact)
		if err != nil {
			return problem.Wrap(err, "facts")
		}
		if !holds {
			return problem.Usagef("the fact %q is false: %s", fact, measured).
				WithHint("correct the fact, and the text that states it")
		}
	}
	return nil
}

func (s *lessonStep) checkAnswerConditions(of measurements) error {
	const hint = "correct right, the condition or the settings"
	for i, answer := range s.Answers {
		if answer.If == "" {
			continue
		}
		holds, measured, err := of.evaluate(answer.If)
		switch isRight := i+1 == s.Right; {
		case err != nil:
			return problem.Wrap(err, "answer %d", i+1)
		case isRight && !holds:
			return problem.Usagef("answer %d is marked as right, but %q is false: %s", i+1, answer.If, measured).
				WithHint(hint)
		case !isRight && holds:
			return problem.Usagef("answer %d is marked as wrong, but %q is true: %s", i+1, answer.If, measured).
				WithHint(hint)
		}
	}
	return nil
}

// evaluate reports whether a condition such as "coverage = 1 and t_last / right.t_last = 2..3" holds, and
// describes what was measured. A part about a metric that has no value in the run is false.
func (m measurements) evaluate(condition string) (holds bool, measured string, _ error) {
	holds = true
	var descriptions []string
	for part := range strings.SplitSeq(condition, " and ") {
		at := strings.LastIndex(part, "=")
		matches, ok := parseWanted(strings.TrimSpace(part[at+1:]))
		if at < 0 || !ok {
			return false, "", problem.Usagef("%q is not a condition", part).
				WithHint(`write a metric and a number or a range, like "coverage = 1" or "t_last = 0.1..0.3"`)
		}
		quantity := strings.TrimSpace(part[:at])
		value, hasValue, err := m.valueOf(quantity)
		if err != nil {
			return false, "", err
		}
		holds = holds && hasValue && matches(value)
		if hasValue {
			descriptions = append(descriptions, quantity+" is "+strconv.FormatFloat(value, 'g', 6, 64))
		} else {
			descriptions = append(descriptions, quantity+" has no value")
		}
	}
	return holds, "in the run, " + text.And(descriptions), nil
}

// valueOf returns a measurement, or the ratio of two.
func (m measurements) valueOf(quantity string) (value float64, hasValue bool, _ error) {
	numerator, denominator, isRatio := strings.Cut(quantity, " / ")
	value, hasValue = m[numerator]
	if err := checkMeasurementName(numerator); err != nil || !isRatio {
		return value, hasValue, err
	}
	divisor, hasDivisor := m[denominator]
	return value / divisor, hasValue && hasDivisor, checkMeasurementName(denominator)
}

func checkMeasurementName(name string) error {
	name = strings.TrimPrefix(name, form.RightPrefix)
	var metrics []string
	for _, metric := range sim.Metrics() {
		metrics = append(metrics, metric.Name)
	}
	if isWrittenValue := strings.Contains(name, "="); isWrittenValue || slices.Contains(metrics, name) {
		return nil
	}
	hint := "see gossip help simulate-metrics"
	if near := text.Nearest(name, metrics); len(near) > 0 {
		hint = "did you mean " + text.Or(near) + "?"
	}
	return problem.Usagef("unknown metric %q", name).WithHint(hint)
}

// parseWanted reads a range such as 2..3, or a number. A number with decimals also matches all that round to it.
func parseWanted(wanted string) (matches func(float64) bool, ok bool) {
	if from, to, isRange := strings.Cut(wanted, ".."); isRange {
		low, lowErr := strconv.ParseFloat(from, 64)
		high, highErr := strconv.ParseFloat(to, 64)
		return func(x float64) bool { return low <= x && x <= high }, lowErr == nil && highErr == nil
	}
	number, err := strconv.ParseFloat(wanted, 64)
	_, decimals, hasDecimals := strings.Cut(wanted, ".")
	return func(x float64) bool {
		return x == number || hasDecimals && text.Fixed(x, len(decimals)) == text.Fixed(number, len(decimals))
	}, err == nil
}
