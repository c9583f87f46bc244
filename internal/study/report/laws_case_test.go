package report

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// This file has the cases of TestLaws, and its comparisons.

// A lawCase is a network for which the laws must hold.
type lawCase struct {
	protocol   gossip.ProtocolInfo
	membership gossip.MembershipInfo
	loss       string
}

// lawNodes is the size of the networks. All IDs have one digit, because the size of a packet depends on their digits.
const lawNodes = 9

// drawLawCases returns all cases that the simulator accepts, in a random but fixed order.
func drawLawCases() (cases []lawCase) {
	for _, protocol := range catalog.Protocols() {
		for _, membership := range catalog.Memberships() {
			for _, loss := range []string{"0", "20%"} {
				if c := (lawCase{protocol, membership, loss}); c.accepts("") {
					cases = append(cases, c)
				}
			}
		}
	}

	const seed = 5
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	return cases
}

func (c lawCase) String() string {
	return fmt.Sprintf("%s with %s and loss %s", c.protocol.Name, c.membership.Name, c.loss)
}

// words returns the arguments of the case, without --runs. A further flag replaces the case's flag of the same name.
// The value of --fault has underscores in place of spaces.
func (c lawCase) words(further string) []string {
	own := map[string]string{"--protocol": c.protocol.Name, "--membership": c.membership.Name, "--seed": "1"}
	if c.loss != "0" {
		own["--loss"] = c.loss
	}

	words := strings.Fields(further)
	if i := slices.Index(words, "--fault"); i >= 0 {
		words[i+1] = strings.ReplaceAll(words[i+1], "_", " ")
	}
	if !slices.Contains(words, "file") {
		words = append([]string{"random-regular", "4"}, words...)
		own["-n"] = fmt.Sprint(lawNodes)
	}
	for _, flag := range slices.Sorted(maps.Keys(own)) {
		if !slices.Contains(words, flag) {
			words = append(words, flag, own[flag])
		}
	}
	return words
}

// accepts reports whether the simulator accepts the case with further flags.
func (c lawCase) accepts(further string) bool {
	sweep, err := scenario.Parse(c.words(further)...)
	return err == nil && sweep.CheckMetrics() == nil
}

func (c lawCase) design(t *testing.T, further string) *experiment.Design {
	t.Helper()
	if c.protocol.Learns() { // its 100 cycles would take half of the time of the test
		further += " --until 5"
		if !strings.Contains(further, "--synchronous") {
			further += "s"
		}
	}

	d, err := experiment.ParseDesign(c.words(further)...)
	require.NoError(t, err, further)
	return d
}

func (c lawCase) simulate(t *testing.T, further string) *Report {
	t.Helper()
	return reportOf(t, c.design(t, further))
}

// assertSameRuns asserts that each run of two points has the same end, and the same values of some metrics.
func assertSameRuns(t *testing.T, want, got Summary, metrics []measure.Metric, change string) {
	t.Helper()
	valuesOf := func(p Summary) map[string]any {
		values := map[string]any{}
		for _, run := range p.Runs {
			values[fmt.Sprint("end of run ", run.Number)] = run.End
			for _, m := range metrics {
				if value, exists := run.Value(m.Name); exists {
					values[fmt.Sprint(m.Name, " of run ", run.Number)] = value
				}
			}
		}
		return values
	}
	assert.Equal(t, valuesOf(want), valuesOf(got), change)
}

// assertSameMeans asserts that the means of two points differ only by chance. The bound is about five standard errors,
// because the test makes tens of thousands of comparisons.
func assertSameMeans(t *testing.T, want, got Summary, change string) {
	t.Helper()
	const intervals, rounding = 2.5, 1e-3
	for name, a := range want.Metrics {
		b := got.Metrics[name]
		if b == nil || a.CI95 == nil || b.CI95 == nil { // hardly any run has a value
			continue
		}

		bound := intervals*math.Hypot(*a.CI95, *b.CI95) + rounding*math.Abs(a.Mean)
		assert.InDelta(t, a.Mean, b.Mean, bound, "%s with %s", name, change)
	}
}
