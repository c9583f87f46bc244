package link

import (
	"fmt"
	"math"
	"math/bits"
	"sort"
	"strings"
	"sync"
	"time"
)

// Latency is the distribution of the time that a packet takes. The zero value means no delay.
type Latency struct {
	kind latencyKind

	// a and b are the parameters of the distribution. A constant latency is a. A uniform latency ranges from a to b.
	// An exponential or normal latency has the mean a, and a normal latency has the standard deviation b.
	a, b time.Duration

	base time.Duration // a constant that is added to each draw; 0 in a constant latency
}

type latencyKind uint8

const (
	constant latencyKind = iota
	uniform
	exponential
	normal
)

// Constant returns a latency of d for every packet.
func Constant(d time.Duration) Latency { return Latency{kind: constant, a: d} }

// Uniform returns a latency that is distributed uniformly from low to high.
func Uniform(low, high time.Duration) Latency { return Latency{kind: uniform, a: low, b: high} }

// Exponential returns an exponentially distributed latency.
func Exponential(mean time.Duration) Latency { return Latency{kind: exponential, a: mean} }

// Normal returns a normally distributed latency. Negative draws become 0.
func Normal(mean, deviation time.Duration) Latency {
	return Latency{kind: normal, a: mean, b: deviation}
}

// Plus returns the latency of packets that take d longer, up to MaxLatency.
func (l Latency) Plus(d time.Duration) Latency {
	if l.kind == constant {
		return Constant(min(l.a+d, MaxLatency))
	}
	l.base = min(l.base+d, MaxLatency)
	return l
}

// String returns the form that ParseLatency reads.
func (l Latency) String() string {
	if l.base > 0 {
		distribution := l
		distribution.base = 0
		return l.base.String() + "+" + distribution.String()
	}

	switch l.kind {
	case uniform:
		return fmt.Sprintf("%v..%v", l.a, l.b)
	case exponential:
		return fmt.Sprintf("exp:%v", l.a)
	case normal:
		return fmt.Sprintf("normal:%v,%v", l.a, l.b)
	}
	return l.a.String()
}

// TextOrEmpty is String, but returns "" if packets take no time.
func (l Latency) TextOrEmpty() string {
	if l.Longest() == 0 {
		return ""
	}
	return l.String()
}

// Times returns the latency of links that take factor times as long, up to MaxLatency.
func (l Latency) Times(factor float64) Latency {
	l.a = time.Duration(min(float64(l.a)*factor, float64(MaxLatency)))
	l.b = time.Duration(min(float64(l.b)*factor, float64(MaxLatency)))
	l.base = time.Duration(min(float64(l.base)*factor, float64(MaxLatency)))
	return l
}

// MaxLatency is the largest time that ParseLatency accepts.
const MaxLatency = time.Hour

// ParseLatency reads a latency: 10ms, 5ms..20ms (uniform), exp:10ms (mean), normal:10ms,2ms (mean and
// standard deviation), or a constant plus one of these, such as 40ms+exp:2ms.
func ParseLatency(text string) (Latency, error) {
	first, rest, isSum := strings.Cut(text, "+")
	if !isSum {
		return parseDistribution(text)
	}
	base, err := parseTime(first)
	if err != nil { // without a duration before it, the plus may be a sign, as in +5ms
		return parseDistribution(text)
	}

	latency, err := parseDistribution(rest)
	return latency.Plus(base), err
}

func parseDistribution(text string) (Latency, error) {
	if mean, ok := strings.CutPrefix(text, "exp:"); ok {
		d, err := parseTime(mean)
		return Exponential(d), err
	}
	if rest, ok := strings.CutPrefix(text, "normal:"); ok {
		mean, deviation, err := parseTimes(rest, ",", "normal:10ms,2ms")
		return Normal(mean, deviation), err
	}

	if strings.Contains(text, "..") {
		low, high, err := parseTimes(text, "..", "5ms..20ms")
		if err == nil && low > high {
			err = fmt.Errorf("the range %s is reversed; write %v..%v", text, high, low)
		}
		return Uniform(low, high), err
	}

	if kind, _, ok := strings.Cut(text, ":"); ok {
		return Latency{}, fmt.Errorf(
			"unknown latency distribution %q; use exp:MEAN or normal:MEAN,DEVIATION", kind)
	}
	d, err := parseTime(text)
	return Constant(d), err
}

func parseTimes(text, separator, example string) (a, b time.Duration, err error) {
	first, second, ok := strings.Cut(text, separator)
	if !ok {
		return 0, 0, fmt.Errorf("%q must be two durations, such as %s", text, example)
	}
	if a, err = parseTime(first); err != nil {
		return 0, 0, err
	}
	b, err = parseTime(second)
	return a, b, err
}

func parseTime(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	isBareNumber := strings.Trim(text, ".0123456789") == ""
	if err != nil && isBareNumber {
		if _, err := time.ParseDuration(text + "ms"); err == nil {
			return 0, fmt.Errorf("%q is missing a unit, as in %sms", text, text)
		}
	}
	if err != nil || d < 0 || d > MaxLatency {
		return 0, fmt.Errorf("%q is not a duration from 0 to %gh, such as 10ms", text, MaxLatency.Hours())
	}
	return d, nil
}

// A Sampler draws latencies of one distribution.
type Sampler struct {
	Latency
	table *delayTable // nil if the distribution needs none
}

// Sampler returns a sampler for the latency.
func (l Latency) Sampler() Sampler {
	s := Sampler{Latency: l}
	switch l.kind {
	case exponential:
		s.table = exponentialTable()
	case normal:
		s.table = normalTable()
	}
	return s
}

// Fixed reports whether all packets take the same time.
func (l Latency) Fixed() bool { return l.kind == constant }

// Longest returns a time that fewer than one packet in a million exceeds.
func (l Latency) Longest() time.Duration {
	switch l.kind {
	case uniform:
		return l.base + l.b
	case exponential:
		return l.base + 14*l.a // e^-14 is 0.8 in a million
	case normal:
		return l.base + l.a + 5*l.b // five standard deviations are exceeded 0.3 times in a million
	}
	return l.a
}

// IsShorterThan reports whether the latency has a lower mean than another latency, or a lower Longest.
func (l Latency) IsShorterThan(other Latency) bool {
	return l.Mean() < other.Mean() || l.Longest() < other.Longest()
}

// Mean returns the mean latency. It ignores that the negative draws of a normal distribution become 0.
func (l Latency) Mean() time.Duration {
	if l.kind == uniform {
		return l.base + (l.a+l.b)/2
	}
	return l.base + l.a
}

// Draw turns 64 random bits into a latency in ns.
func (s *Sampler) Draw(random uint64) int64 {
	switch s.kind {
	case uniform:
		// The high half of the product is uniform from 0 to width-1.
		width := uint64(s.b-s.a) + 1
		aboveLow, _ := bits.Mul64(random, width)
		return int64(s.base+s.a) + int64(aboveLow)
	case exponential:
		units := s.table.draw(random >> 1) // draw needs a number below the table's first value, 2^63
		return int64(s.base) + timesUnits(int64(s.a), units)
	case normal:
		// The table has only the upper half of the distribution, so its first value is 2^62, and draw needs a number
		// below that. The lowest random bit chooses between the upper and the lower half.
		units := s.table.draw(random >> 2)
		deviation := timesUnits(int64(s.b), units)
		if random&1 == 1 {
			deviation = -deviation
		}
		return int64(s.base) + max(0, int64(s.a)+deviation)
	}
	return int64(s.a)
}

// timesUnits multiplies a time by a fixed-point result of delayTable.draw. If the product overflows, it returns the
// largest int64.
func timesUnits(ns, units int64) int64 {
	// The result is the 128-bit product without its lowest unitBits bits. It must fit into 63 bits.
	high, low := bits.Mul64(uint64(ns), uint64(units))
	if high>>(unitBits-1) > 0 {
		return math.MaxInt64
	}
	return int64((high << (64 - unitBits)) | (low >> unitBits))
}

// delayTable is the upper tail of a distribution: for delays at equal steps, it has the probability of exceeding the
// delay. It measures delays in units. A unit is the mean of an exponential distribution, or the standard deviation of a
// normal distribution.
//
// The tables use only integer arithmetic, because math.Exp and math.Log may differ in the last bit between machines,
// and an event that comes a nanosecond earlier can change a whole run.
type delayTable struct {
	values []uint64 // values[i] is the probability of exceeding i steps, times 2^63
	steps  int64    // the number of steps per unit
}

// unitBits is the number of fractional bits in a result of draw: 2^32 is one unit.
const unitBits = 32

// draw returns the delay that is exceeded with the given chance, as a fixed-point number of units. The chance is a
// probability times 2^63, and must be less than values[0]. draw interpolates linearly between two steps, with an error
// of less than a step squared.
func (t *delayTable) draw(chance uint64) int64 {
	i := sort.Search(len(t.values), func(i int) bool { return t.values[i] <= chance })
	if i == len(t.values) { // the delay is beyond the table, so use the last step
		return (int64(i-1) << unitBits) / t.steps
	}

	above, below := t.values[i-1], t.values[i] // above > chance >= below
	if chance == below {                       // fraction would be a whole step, which overflows Div64
		return (int64(i) << unitBits) / t.steps
	}

	fraction, _ := bits.Div64(above-chance, 0, above-below) // the fraction of a step, times 2^64
	wholeSteps := int64(i-1) << unitBits
	partialStep := int64(fraction >> (64 - unitBits))
	return (wholeSteps + partialStep) / t.steps
}

// exponentialTable returns e^-x in steps of 1/64 of the mean. Its first value is 2^63. All samplers share one
// table, because a node can have thousands of peers.
var exponentialTable = sync.OnceValue(func() *delayTable {
	const (
		steps  = 64
		factor = 18160753814917686419 // 2^64 e^(-1/64)
	)

	t := &delayTable{steps: steps}
	for value := uint64(1 << 63); value > 0; {
		t.values = append(t.values, value)
		value, _ = bits.Mul64(value, factor)
	}
	return t
})

// normalTable returns the upper half of the normal distribution in steps of 1/128 of the standard
// deviation, up to 9 standard deviations. Its first value is 2^62.
//
// We compute the density e^(-x*x/2) at intervals of h, which is half a step. Each density is the previous density
// times a ratio, and this ratio falls by a constant factor from one interval to the next. Simpson's rule then
// integrates the density from the far end, where the values are smallest.
var normalTable = sync.OnceValue(func() *delayTable {
	const (
		steps       = 128
		reach       = 9 * 2 * steps        // in half steps
		peak        = 28746820885731650    // 2^64 h/sqrt(2 pi), where h is 1/256: the density at 0, times h
		firstRatio  = 18446603336758065834 // 2^64 e^(-h*h/2)
		ratioFactor = 18446462600880313685 // 2^64 e^(-h*h)
	)

	density := make([]uint64, reach+1)
	value, ratio := uint64(peak), uint64(firstRatio)
	for i := range density {
		density[i] = value
		value, _ = bits.Mul64(value, ratio)
		ratio, _ = bits.Mul64(ratio, ratioFactor)
	}

	t := &delayTable{steps: steps, values: make([]uint64, reach/2+1)}
	var sum uint64 // three times the integral, times 2^63
	for i := reach - 2; i >= 0; i -= 2 {
		simpson := density[i] + 4*density[i+1] + density[i+2]
		sum += simpson / 2 // converts from a scale of 2^64 to 2^63
		t.values[i/2] = sum / 3
	}
	t.values[0] = 1 << 62 // exactly 1/2, without the error of the integration
	return t
})
