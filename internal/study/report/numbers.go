package report

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/study/scenario"
)

// This file writes numbers in a scale, with as many digits as they deserve.

// convert returns statistics in the scale. It omits an interval that is too small to affect the four digits shown of
// the mean.
func (c scale) convert(s Stat) Stat {
	s.Mean /= c.factor
	s.Min /= c.factor
	s.Max /= c.factor
	if s.CI95 == nil {
		return s
	}

	if s.SD != nil {
		s.SD = new(*s.SD / c.factor)
	}
	s.CI95 = new(*s.CI95 / c.factor)
	const negligible = 1e-5 // as a fraction of the mean
	if *s.CI95 > 0 && *s.CI95 < negligible*math.Abs(s.Mean) {
		s.CI95 = nil
		return s
	}

	if *s.CI95 >= 10 && !c.isCompared { // with such a wide interval, decimal places are meaningless
		s.Mean = cmp.Or(math.Round(s.Mean), 0) // cmp.Or turns -0 into 0
		s.CI95 = new(math.Round(*s.CI95))
	}
	return s
}

// meanText writes the mean of a metric at a point in the scale, with its interval.
func (c scale) meanText(p Summary, metric string) string {
	s := p.Metrics[metric]

	// The interval of a reference is about the input, and would take the space of a result.
	if s != nil && isReference(scenario.MetricNamed(metric)) {
		s = s.withoutInterval()
	}
	return c.statText(s)
}

// statText converts a mean to the scale, and writes it with its interval. s may be nil.
func (c scale) statText(s *Stat) string {
	if s == nil {
		return "-"
	}

	converted := c.convert(*s)
	number := c.valueText(converted.Mean)
	if converted.CI95 != nil && *converted.CI95 > 0 {
		mean, ci := c.meanAndInterval(converted)
		number = mean + "±" + ci
	}
	return number + c.suffix + runsSuffix(s)
}

// meanAndInterval formats a mean that was converted to the scale, and half the width of its confidence interval, which
// must be above 0.
func (c scale) meanAndInterval(s Stat) (mean, ci string) {
	mean, ci = meanText(s)
	if places, isEnough := placesOfFirstDigit(*s.CI95); c.isSymbol && isEnough {
		if short := text.Fixed(s.Mean, places); !c.claimsAllOrNone(short, s.Mean) {
			return short, text.Fixed(*s.CI95, places)
		}
	}

	if c.isCompared || c.claimsAllOrNone(mean, s.Mean) {
		mean = c.valueText(s.Mean)
	}
	return mean, ci
}

// placesOfFirstDigit returns the decimal places up to the first digit of an interval. That digit is enough if it is one
// of the first decimals and rounds to at least 4, as in 19.4±0.4.
func placesOfFirstDigit(interval float64) (places int, isEnough bool) {
	const maxPlaces, leastDigit = 5, 4
	places = -int(math.Floor(math.Log10(interval)))
	digit := math.Round(interval * math.Pow10(places))
	return places, places > 0 && places <= maxPlaces && digit >= leastDigit
}

// valueText writes a number that was converted to the scale, and that has no interval.
func (c scale) valueText(x float64) string {
	if c.isPrecise {
		return c.withDigits(x, preciseDigits)
	}
	return c.withDigits(x, 4)
}

// withDigits writes a number that was converted to the scale. A percentage gets more digits if it needs them to differ
// from 100.
func (c scale) withDigits(x float64, digits int) string {
	for c.claimsAllOrNone(withDigits(x, digits), x) {
		digits++
	}
	return withDigits(x, digits)
}

// claimsAllOrNone reports whether the text of a percentage reads as 100 or 0 only because it is rounded.
func (c scale) claimsAllOrNone(rounded string, exact float64) bool {
	read, err := strconv.ParseFloat(rounded, 64)
	isAllOrNone := err == nil && (read == 0 || read == 100)
	return c.name == percent && isAllOrNone && !NearlyEqual(exact, read)
}

// Percentage writes a fraction in percent. Only 1 is written as 100%, and only 0 as 0%.
func Percentage(fraction float64) string {
	return symbolScale("fraction", nil).withSymbol().statText(&Stat{Mean: fraction})
}

// withDigits writes a number with some significant digits, but at least 4. Like text.FourDigits, it writes the whole
// integer if that has more.
func withDigits(x float64, digits int) string {
	if digits <= 4 || math.Abs(x) >= math.Pow10(digits-1) {
		return text.FourDigits(x)
	}

	plain := strconv.FormatFloat(x, 'g', digits, 64)
	rounded, _ := strconv.ParseFloat(plain, 64) // 999.9999999 is rounded to 1,000, which needs its comma
	if math.Abs(rounded) < 1000 {
		return plain
	}
	_, decimals, _ := strings.Cut(plain, ".")
	return text.Fixed(x, len(decimals))
}

// deviationText writes a standard deviation with three significant digits, or as an integer if that has more.
func deviationText(sd float64) string {
	if sd < 100 {
		return text.Rounded(sd)
	}
	return text.FourDigits(math.Round(sd))
}
