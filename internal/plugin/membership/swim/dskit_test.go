package swim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/param"
)

func TestTheDeadTimeOfDskitDoesNotFollowSync(t *testing.T) {
	for rules, want := range map[string]time.Duration{"memberlist": 10 * time.Second, "dskit": 30 * time.Second} {
		values, err := param.Parse(param.Owner{}, params(), map[string]string{"rules": rules, "sync": "10s"})
		require.NoError(t, err)

		cfg := newConfig(values)
		assert.Equal(t, want, cfg.deadTime, rules)
		assert.True(t, cfg.likeMemberlist, rules)
	}
}
