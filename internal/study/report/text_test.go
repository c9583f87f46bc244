package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/text"
	"gossip/internal/model/trace"
)

// unscaled shows values in the plain unit of their metric.
var unscaled = scale{factor: 1}

func TestMeanText(t *testing.T) {
	some := func(x float64) *float64 { return &x }
	for _, tt := range []struct {
		name     string
		stat     Stat
		mean, ci string
	}{
		{"two digits of what is not known", Stat{Mean: 0.17652, CI95: some(0.00418)}, "0.1765", "0.0042"},
		{"tens", Stat{Mean: 16.789, CI95: some(1.23)}, "16.8", "1.2"},
		{"thousands", Stat{Mean: 12345.6, CI95: some(123.4)}, "12,346", "123"},
		{"whole", Stat{Mean: 46.2, CI95: some(12.7)}, "46.2", "12.7"},
		{"tiny", Stat{Mean: 7.123e-9, CI95: some(2.34e-10)}, "7.12e-09", "2.3e-10"},
		{"too large for its digits", Stat{Mean: 7.1234e20, CI95: some(2.345e18)}, "7.12e+20", "2.3e+18"},
		{"certain", Stat{Mean: 1.0 / 3, CI95: some(0)}, "0.3333", "0"},
		{"one run", Stat{Mean: 1.0 / 3}, "0.3333", "-"},
	} {
		mean, ci := meanText(tt.stat)
		assert.Equal(t, []string{tt.mean, tt.ci}, []string{mean, ci}, tt.name)
	}
}

func TestHopsText(t *testing.T) {
	assert.Equal(t, "1 at hop 0, 2.5 at hop 1", strings.ReplaceAll(hopsText([]float64{1, 2.5}), text.NoBreak, " "))
	assert.Contains(t, hopsText(make([]float64, 25)), ", and 1 hop more")
}

func TestEndsText(t *testing.T) {
	for _, end := range trace.Ends() {
		assert.NotEmpty(t, endMeaning(end), end)
	}
	r := Report{Made: 90, Points: []Summary{{Ends: map[trace.End]int{trace.Quiet: 89, trace.Covered: 1}}}}
	assert.Equal(t, "89 runs quiet (nothing left to spread), 1 run covered (all live nodes reached)",
		strings.ReplaceAll(r.endsText(), text.NoBreak, " "))
}

func TestThousandsAreSeparatedAlike(t *testing.T) {
	assert.Equal(t, "4,000", unscaled.statText(&Stat{Mean: 4000}))
	assert.Equal(t, "1,000", unscaled.statText(&Stat{Mean: 999.96}))
	assert.Equal(t, "7,085±46", unscaled.statText(&Stat{Mean: 7085, CI95: new(45.5)}))
	assert.Equal(t, "1,051.8±3.4", unscaled.statText(&Stat{Mean: 1051.8, CI95: new(3.4)}))
}
