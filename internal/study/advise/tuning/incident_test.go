package tuning

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/fault"
)

func TestAnIncidentThatDoesNotFitIsRefused(t *testing.T) {
	q := Question{Nodes: 1000, Faults: []string{"pause 1 for 1s"}}
	_, err := Run(t.Context(), q, Options{Memory: 1 << 20})
	assert.ErrorContains(t, err, "but only 1.0 MiB is available")
}

func TestAnIdleFaultOfAnIncidentGetsANote(t *testing.T) {
	const idle = "cut all <-> rest for 1s"
	n := networkOf(t, Question{Nodes: 10, Faults: []string{"pause 1 for 1s", idle}})
	r, err := n.newReplayer(t.Context(), Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{fault.EmptySide.Note(idle)}, r.notes)
}
