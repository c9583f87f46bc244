package gossiptest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

var countKind = &protocol.Kind{Name: "count", Body: 0}

// lateCounter waits for two minutes, and then sends a count that all nodes of all runs share.
type lateCounter struct {
	protocol.Base
	count *int
}

func (lateCounter) Start(e protocol.Env) { e.SetTimer(0, e.Now()+2*time.Minute) }

func (c lateCounter) TimerFired(e protocol.Env, _ protocol.Timer) {
	*c.count++
	e.Send(e.Peers().At(0), protocol.Packet{Kind: countKind, Body: *c.count})
}

func TestLatePacketsAreCompared(t *testing.T) {
	count := 0
	row, err := declare.Added(protocol.Protocol{
		Name:  "late",
		Kinds: []*protocol.Kind{countKind},
		New:   func() protocol.Behavior { return lateCounter{count: &count} },
	})
	require.NoError(t, err)
	require.Contains(t, failuresOf(t, baseSuite(row), "determinism"), "two runs with the same seed differ")
}
