package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

func TestAnUnknownNameGetsAShortHint(t *testing.T) {
	for want, words := range map[string][]string{
		"gossip help simulate-metrics":            {"--metrics", "latency"},
		"did you mean t_avg, t_50, t_90 or t_99?": {"--metrics", "t_"},
		"gossip describe-protocol gossipsub":      {"--protocol", "gossipsub", "--param", "xyzzy=1"},
		"did you mean heartbeat_interval?":        {"--protocol", "gossipsub", "--param", "heartbeat=1s"},
		"gossip describe-membership swim":         {"--membership", "swim", "--param", "xyzzy=1"},
		"did you mean interval?":                  {"--membership", "swim", "--param", "intervall=1s"},
		"did you mean affected?":                  {"--among", "afected"},
		"add a --fault that names some nodes":     {"--among", "Affected"},
		"the faults name all nodes":               {"--among", "healthy", "--fault", "pause all for 1s"},
	} {
		_, err := Parse(words...)
		require.Error(t, err, want)
		said := err.Error() + "\n" + problem.HintOf(err)
		assert.Contains(t, said, want)
		assert.Less(t, len(said), 200, said)
	}
}
