package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOriginsAreHonestSubscribers(t *testing.T) {
	for _, c := range []struct {
		flags                  string
		faults                 []string
		byzantine, subscribers int
	}{
		{"--from random --messages 160", []string{"drop 70%"}, 70, 0},
		{"--from all --messages 160", []string{"crash 10%", "drop 40%", "corrupt 30% at 1s"}, 70, 0},
		{"--from random --messages 5", []string{"drop 100%"}, 99, 0},
		{"--from 7", []string{"corrupt 100%"}, 99, 0},
		{"--from 7 --subscribers 10%", nil, 0, 10},
		{"--from random --messages 50 --subscribers 20%", []string{"drop 50%"}, 50, 20},
		{"--from random --subscribers 0.1%", []string{"drop 90%"}, 90, 1},
	} {
		setup := sweepOf(t, "-n 100 "+c.flags, c.faults...).Points[0].Setup
		for seed := range uint64(5) {
			cfg, err := setup.Config(seed)
			require.NoError(t, err)
			assert.Len(t, cfg.Byzantine(), c.byzantine, c.flags)
			assert.Len(t, cfg.Subscribers, c.subscribers, c.flags)
			assert.Subset(t, cfg.Audience(), origins(cfg.Messages, nil), c.flags)
		}
	}
}
