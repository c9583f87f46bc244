package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/protocol"
)

// with returns the program with one more addition. Its words are a kind, a name, a parameter and a metric.
func (p Program) with(addition string) Program {
	words := strings.Fields(addition)
	kind, name, paramName, metricName := words[0], words[1], words[2], words[3]
	declared := protocol.Protocol{
		Name:    name,
		Params:  []protocol.Param{{Name: paramName, Default: 1}},
		Metrics: []protocol.Metric{{Name: metricName}},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{New: func() protocol.Behavior { return &near{} }}, nil
		},
	}

	switch kind {
	case "protocol":
		p.Protocols = append(p.Protocols, declared)
	case "membership":
		p.Memberships = append(p.Memberships, declared)
	case "observer":
		observer := protocol.Observer{Name: name, Params: declared.Params, Metrics: declared.Metrics}
		observer.Measure = func(protocol.Network, protocol.Values, string) float64 { return 0 }
		p.Observers = append(p.Observers, observer)
	}
	return p
}

func TestClashesBetweenAdditions(t *testing.T) {
	for _, test := range []struct {
		first, second string // see Program.with
		want          string // a part of the error, or "" if the program is valid
	}{
		{"protocol a p m", "protocol b p m", ""},
		{"protocol a-b p m", "protocol ab p m", ""},
		{"protocol a p m", "membership a p n", ""},
		{"membership a p m", "observer a q n", ""},

		{"protocol a p m", "protocol a q n", "protocol a is in the program twice"},
		{"membership a-b p m", "membership ab q n", "membership ab is in the program twice"},
		{"observer a p m", "observer a q n", "observer a is in the program twice"},

		{"protocol a p b_m", "protocol a_b q m", `protocol "a_b": protocol a already has a metric a_b_m`},
		{"protocol a p m", "membership a q m", `membership "a": protocol a already has a metric a_m`},
		{"membership a p m", "observer a q m", `observer "a": membership a already has a metric a_m`},
		{"observer a p b_m", "observer a_b q m", `observer "a_b": observer a already has a metric a_b_m`},

		{"protocol a b_p m", "membership b p m", `membership "b": protocol a already has a parameter b_p`},
		{"membership a b_p m", "membership a_b p m", `membership "a_b": membership a already has a parameter a_b_p`},
		{"membership a p-q m", "observer a p_q n", `observer "a": membership a already has a parameter a_p-q`},
	} {
		rows, err := Program{}.with(test.first).with(test.second).declare()
		require.NoError(t, err)

		err = checkClashes(rows.additions())
		if test.want == "" {
			assert.NoError(t, err, "%s and %s", test.first, test.second)
		} else {
			assert.ErrorContains(t, err, test.want)
		}
	}
}
