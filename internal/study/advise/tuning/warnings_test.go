package tuning

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAdviceForLokiHasTheCaveatsOfTheModel(t *testing.T) {
	t.Parallel()
	const (
		overTCP = "Loki and Mimir send them over TCP, so "
		ofLoss  = overTCP + "these results of packet loss do not carry over to them."
		ofUDP   = overTCP + "a cut on udp cannot affect them, and these results do not apply."
	)
	for name, c := range map[string]struct {
		question Question
		caveat   string
	}{
		"loss":        {Question{Loss: 0.01}, ofLoss},
		"partial cut": {Question{Faults: []string{"cut 1 <-> rest by 50% for 10s"}}, ofLoss},
		"cut on udp":  {Question{Faults: []string{"cut 1 <-> rest on udp for 10s"}}, ofUDP},
	} {
		c.question.Nodes = 4
		c.question.Preset = preset(t, "loki")
		a, out := advised(t, c.question)

		assert.Contains(t, out, c.caveat, name)
		assert.Contains(t, strings.Join(a.Warnings, " "), c.caveat, name)
		assert.Equal(t, 1, strings.Count(out, overTCP), name)
		assert.Empty(t, a.Notes, name)
	}
}
