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
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// measurements holds the results of a lesson's step by name. Most names are metrics of the run. A name such as
// "drink=tea" stands for the fraction of the nodes that end with the value tea for the key drink; there is one for each
// written value. If the step shows a second run beside the first, the names for that run begin with form.RightPrefix.
type measurements map[string]float64

// measureSides makes the given number of runs for each side of the page; sides holds their settings. Its first result
// has the measurements of the first run of each side, which the page shows. Its second result has the means over all
// runs. The fractions for written values are not averaged, so they are the same in both results.
func measureSides(ctx context.Context, sides []url.Values, runs int) (shown, mean measurements, _ error) {
	shown, mean = make(measurements), make(measurements)
	for i, side := range sides {
		prefix := ""
		if i > 0 {
			prefix = form.RightPrefix
		}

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
			shown[prefix+name] = fraction
			mean[prefix+name] = fraction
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

	// A recording has one message for each written value, and a later delivery replaces the value of the same key.
	lastValue := make(map[nodeKey]int) // the message that was delivered last, by node and key
	for i, node := range r.Deliveries.Node {
		message := r.Deliveries.Message[i]
		key, _, _ := strings.Cut(r.Messages[message].Text, " = ") // the text is "KEY = VALUE"
		lastValue[nodeKey{node, key}] = message
	}

	holders := make([]int, len(r.Messages)) // the number of nodes that end with each message
	for _, message := range lastValue {
		holders[message]++
	}
	for i, m := range r.Messages {
		name := strings.ReplaceAll(m.Text, " ", "") // "KEY=VALUE"
		fractions[name] += float64(holders[i]) / float64(len(r.IDs))
	}
	return fractions, nil
}

func (s *lessonStep) hasConditions() bool {
	return len(s.Facts) > 0 || slices.ContainsFunc(s.Answers, func(a lessonAnswer) bool { return a.If != "" })
}

// checkConditions requires that the facts and the condition of the right answer are true, and that the conditions of
// the other answers are false.
func (s *lessonStep) checkConditions(m measurements) error {
	if err := s.checkAnswerConditions(m); err != nil {
		return err
	}

	for _, fact := range s.Facts {
		holds, measured, err := m.evaluate(fact)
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

func (s *lessonStep) checkAnswerConditions(m measurements) error {
	const hint = "correct right, the condition or the settings"
	for i, answer := range s.Answers {
		if answer.If == "" {
			continue
		}
		holds, measured, err := m.evaluate(answer.If)
		if err != nil {
			return problem.Wrap(err, "answer %d", i+1)
		}

		isRight := i+1 == s.Right
		switch {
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

func notAConditionError(part string) error {
	return problem.Usagef("%q is not a condition", part).
		WithHint(`write a metric and a number or a range, like "coverage = 1" or "t_last = 0.1..0.3"`)
}

// evaluate reports whether a condition such as "coverage = 1 and t_last / right.t_last = 2..3" holds, and
// describes what was measured. A part about a metric that has no value in the run is false.
func (m measurements) evaluate(condition string) (holds bool, measured string, _ error) {
	holds = true
	var descriptions []string
	for part := range strings.SplitSeq(condition, " and ") {
		// A part is "QUANTITY = WANTED". It is cut at the last "=", because a quantity can be a name like "drink=tea".
		at := strings.LastIndex(part, "=")
		if at < 0 {
			return false, "", notAConditionError(part)
		}
		matches, ok := parseWanted(strings.TrimSpace(part[at+1:]))
		if !ok {
			return false, "", notAConditionError(part)
		}

		quantity := strings.TrimSpace(part[:at])
		value, hasValue, err := m.valueOf(quantity)
		if err != nil {
			return false, "", err
		}

		if !hasValue || !matches(value) {
			holds = false
		}
		if hasValue {
			descriptions = append(descriptions, quantity+" is "+strconv.FormatFloat(value, 'g', 6, 64))
		} else {
			descriptions = append(descriptions, quantity+" has no value")
		}
	}
	return holds, "in the run, " + text.And(descriptions), nil
}

// valueOf returns the value of a quantity, which is the name of a measurement, or a ratio such as "a / b".
func (m measurements) valueOf(quantity string) (value float64, hasValue bool, _ error) {
	numerator, denominator, isRatio := strings.Cut(quantity, " / ")
	if err := checkMeasurementName(numerator); err != nil {
		return 0, false, err
	}
	value, hasValue = m[numerator]
	if !isRatio {
		return value, hasValue, nil
	}

	if err := checkMeasurementName(denominator); err != nil {
		return 0, false, err
	}
	divisor, hasDivisor := m[denominator]
	return value / divisor, hasValue && hasDivisor, nil
}

// checkMeasurementName refuses a name that is neither a metric nor of the form "KEY=VALUE".
func checkMeasurementName(name string) error {
	name = strings.TrimPrefix(name, form.RightPrefix)
	isWrittenValue := strings.Contains(name, "=")
	isMetric := slices.ContainsFunc(measure.Metrics(), func(m measure.Metric) bool { return m.Name == name })
	if isWrittenValue || isMetric {
		return nil
	}
	return unknownMetric(name)
}

func unknownMetric(name string) error {
	hint := text.Suggest(name, scenario.MetricNames(measure.Metrics()), "see gossip help simulate-metrics")
	return problem.Usagef("unknown metric %q", name).WithHint(hint)
}

// parseWanted parses a range such as 2..3, or a number, and returns a function that tests a value against it. A number
// with decimals also matches all values that round to it.
func parseWanted(wanted string) (matches func(float64) bool, ok bool) {
	if from, to, isRange := strings.Cut(wanted, ".."); isRange {
		low, lowErr := strconv.ParseFloat(from, 64)
		high, highErr := strconv.ParseFloat(to, 64)
		isInRange := func(x float64) bool { return low <= x && x <= high }
		return isInRange, lowErr == nil && highErr == nil
	}

	number, err := strconv.ParseFloat(wanted, 64)
	_, decimals, hasDecimals := strings.Cut(wanted, ".")
	matches = func(x float64) bool {
		roundsToNumber := hasDecimals && text.Fixed(x, len(decimals)) == text.Fixed(number, len(decimals))
		return x == number || roundsToNumber
	}
	return matches, err == nil
}
