package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

// TestLongDefaultsYieldToAGivenValue sets each duration and count alone, to a tenth and to ten times its default.
func TestLongDefaultsYieldToAGivenValue(t *testing.T) {
	testenv.Long(t)
	for _, info := range catalog.Protocols() {
		checkEachAlone(t, info.AllParams(), "--protocol", info.Name)
	}
	for _, m := range catalog.Memberships() {
		checkEachAlone(t, m.FullParams(), "--membership", m.Name)
		checkEachAlone(t, m.FullParams(), "--membership", m.Name, "--protocol", "serf") // serf follows swim's values
	}
}

func checkEachAlone(t *testing.T, params []param.Param, flags ...string) {
	for _, p := range params {
		if p.Type != param.Duration && p.Type != param.Integer {
			continue
		}

		words := append([]string{"-n", "30"}, flags...)
		if p.Needs.Name != "" {
			words = append(words, "--param", p.Needs.Name+"="+p.Needs.Value)
		}

		byDefault, _ := p.Parse(p.Default)
		for _, scaled := range []int64{byDefault / 10, byDefault * 10} {
			value := p.Format(min(max(scaled, p.Min), p.Max))
			w, err := Parse(append(words, "--param", p.Name+"="+value)...)
			if assert.NoError(t, err, "%v: %s=%s", flags, p.Name, value) {
				assert.Equal(t, value, w.Points[0].Setup.Protocol.Setting(p.Name), "%v: %s", flags, p.Name)
			}
		}
	}
}

func TestADefaultMovesNoFurtherThanItMust(t *testing.T) {
	for _, c := range []struct{ protocol, given, moved, want string }{
		{"hybrid", "interval=2s", "max_interval", "2s"},
		{"hybrid", "backstop_interval=5s", "backstop_max_interval", "5s"},
		{"antientropy", "interval=5s", "max_interval", "0"},
		{"antientropy", "max_interval=30ms", "interval", "30ms"},
		{"bimodal", "window=20ms", "interval", "20ms"},
		{"gossipsub", "d_high=4", "d_low", "4"},
		{"gossipsub", "d_out=20", "d", "20"},
		{"gossipsub", "d_low=8", "d_high", "12"},
	} {
		w, err := Parse("--protocol", c.protocol, "--param", c.given)
		require.NoError(t, err, c.given)
		assert.Equal(t, c.want, w.Points[0].Setup.Protocol.Setting(c.moved), c.given)
	}
}

func TestAConflictNamesOnlyGivenParameters(t *testing.T) {
	_, err := Parse("--protocol", "gossipsub", "--param", "d_low=9", "--param", "d_high=7")
	assert.EqualError(t, err, "d_low=9: d_low of protocol gossipsub must be at most d_high, which is 7")

	_, err = Parse("--protocol", "gossipsub", "--param", "d=2", "--param", "d_out=3")
	assert.EqualError(t, err, "d_out=3: d_out of protocol gossipsub must be at most d, which is 2")
}
