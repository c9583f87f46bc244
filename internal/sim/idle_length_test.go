package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/runspec"
	"gossip/protocol"
)

// The cases are those of "When a run ends" in package protocol. Each node has a single timer, which fires after 3 s.
func TestLengthWithoutMessages(t *testing.T) {
	const second = time.Second
	for name, tc := range map[string]struct {
		protocol    scripted
		until, want time.Duration
	}{
		"reacts":                      {scripted{}, 0, 3 * second},
		"reacts, early limit":         {scripted{}, 2 * second, 2 * second},
		"reacts, late limit":          {scripted{}, 10 * second, 3 * second},
		"interval, never Active":      {scripted{interval: second}, 0, 0},
		"interval, Active":            {scripted{interval: second, isActive: true}, 0, 3 * second},
		"interval, with a late limit": {scripted{interval: second}, 10 * second, 3 * second},
		"endless":                     {scripted{interval: second, isEndless: true, isActive: true}, 0, 0},
		"endless, with a late limit":  {scripted{interval: second, isEndless: true}, 10 * second, 3 * second},
	} {
		t.Run(name, func(t *testing.T) {
			s := tc.protocol
			s.start = func(e protocol.Env) { e.SetTimer(0, e.Now()+3*second) }
			s.fired = func(protocol.Env) {}

			result, err := s.runWith(t, runspec.Config{Until: tc.until})
			require.NoError(t, err)
			assert.Equal(t, tc.want.Seconds(), result.ValueOrNaN("end_time"))
		})
	}
}
