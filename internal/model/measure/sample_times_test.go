package measure

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryMultipleOfTheLastStepWasSampled(t *testing.T) {
	const tick = Tick(time.Millisecond)
	for length, want := range map[time.Duration]time.Duration{
		0:               time.Millisecond,
		time.Second:     time.Millisecond,
		time.Second + 1: 5 * time.Millisecond,
		7 * time.Second: 10 * time.Millisecond,
		time.Hour:       5 * time.Second,
	} {
		require.Equal(t, want, tick.Step(length))

		multiples := time.Duration(0)
		for at := time.Duration(0); at <= length; at = tick.After(at) {
			if at%want == 0 {
				multiples++
			}
		}
		assert.Equal(t, length/want+1, multiples, length)
	}
}
