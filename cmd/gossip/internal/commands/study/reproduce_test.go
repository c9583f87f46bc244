package study

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

// If no series was finished before Ctrl-C, the result does not say that the figures agree.
func TestReproduceInterrupted(t *testing.T) {
	t.Parallel()
	for format, check := range map[string]func(t *testing.T, stdout string){
		"json": func(t *testing.T, stdout string) {
			var r map[string]any
			require.NoError(t, json.Unmarshal([]byte(stdout), &r))
			assert.Contains(t, r, "agrees")
			assert.Nil(t, r["agrees"])
			assert.Equal(t, true, r["interrupted"])
			assert.Contains(t, stdout, `"series":8,"series_finished":0,"rows":[]`)
		},
		"text": func(t *testing.T, stdout string) {
			assert.Contains(t, stdout,
				"\ninterrupted: 0 of 8 series finished; the others have no verdict\n")
			assert.NotContains(t, stdout, "VERDICT", "there is nothing to put into the table")
		},
	} {
		t.Run(format, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			cancel()
			s := clitest.NewStreams(nil)
			err := clitest.Run(ctx, s, NewReproduce, "reproduce", "demers1", "demers2", "-o", format)
			require.ErrorIs(t, err, context.Canceled)
			assert.Equal(t, exit.Interrupted, exit.ReportOf(err).Code)
			check(t, s.Stdout.String())
			assert.NotContains(t, s.Stdout.String(), "demers2", "it was not begun")
		})
	}
}
