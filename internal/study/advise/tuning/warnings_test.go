package tuning

import (
	"strings"
	"testing"
	"time"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAdviceForLokiHasTheCaveatsOfTheModel(t *testing.T) {
	t.Parallel()
	const (
		overTCP = "Loki and Mimir send them over TCP, so "
		ofLoss  = overTCP + "these results of packet loss do not carry over to them."
		ofUDP   = overTCP + "a cut on udp cannot affect them, and these results do not apply."
	)
	for name, c := range testenv.SampleByName(3, map[string]struct {
		question Question
		caveat   string
	}{
		"loss":        {Question{Loss: 0.01}, ofLoss},
		"partial cut": {Question{Faults: []string{"cut 1 <-> rest by 50% for 10s"}}, ofLoss},
		"cut on udp":  {Question{Faults: []string{"cut 1 <-> rest on udp for 10s"}}, ofUDP},
	}) {
		c.question.Nodes = 4
		c.question.Preset = preset(t, "loki")
		a, out := advised(t, c.question)

		assert.Contains(t, out, c.caveat, name)
		assert.Contains(t, strings.Join(a.Warnings, " "), c.caveat, name)
		assert.Equal(t, 1, strings.Count(out, overTCP), name)
		assert.NotContains(t, strings.Join(a.Notes.Strings(), " "), overTCP, name)
	}
}

func TestAnOutageOfLokiThatHealsStillNamesRejoinInterval(t *testing.T) {
	t.Parallel()
	a, out := advised(t, Question{Nodes: 7, Preset: preset(t, "loki"), Faults: []string{"cut 7 <-> rest for 40s"}})
	assert.Positive(t, a.Start.Incident.Outcome.PoolDeaths)
	assert.False(t, a.StaysSplit)
	assert.Contains(t, out, "With rejoin_interval at 0s, a long outage splits the pool permanently.")
	assert.Contains(t, a.Warnings, a.rejoinWarning())
}

func TestTheWarningAboutRejoining(t *testing.T) {
	t.Parallel()
	const risk = ", a long outage splits the pool permanently."
	for _, c := range []struct {
		preset    string
		reconnect time.Duration
		want      string
	}{
		{"loki", 0, "With rejoin_interval at 0s" + risk},
		{"loki", time.Minute, ""},
		{"consul-lan", rejoinInterval, ""},
		{"memberlist-local", 0, "With swim_reconnect at 0s" + risk},
		{"memberlist-local", rejoinInterval, "The figures assume that your program calls Join for a dead member " +
			"every 30s, which memberlist does not do by itself. Without that" + risk},
	} {
		a := Advice{
			Recommended: &Result{Settings: Settings{Reconnect: c.reconnect}},
			net:         &network{system: systemOf(c.preset)},
		}
		assert.Equal(t, c.want, a.rejoinWarning(), c)
	}
}

func TestOnlyLokisDefaultForRejoiningGetsTheNoteOnHelm(t *testing.T) {
	t.Parallel()
	notes := func(name, params string) string {
		q := Question{Nodes: 7, Preset: preset(t, name), Params: paramsOf(params)}
		a, err := ask(t.Context(), q, Options{Theory: true})
		require.NoError(t, err)
		return strings.Join(a.Notes.Strings(), "\n")
	}
	assert.Contains(t, notes("loki", ""), "many seed nodes, but recent Helm charts set it to 60s (Mimir) or 90s (Loki)")
	assert.Empty(t, notes("loki", "rejoin_interval=0s"))
	assert.Empty(t, notes("consul-lan", ""))
}
