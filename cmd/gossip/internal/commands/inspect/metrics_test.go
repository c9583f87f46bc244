package inspect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

func TestMetricsPointsToTheMetricsOfSimulations(t *testing.T) {
	t.Parallel()
	help := clitest.Succeed(t, "help", "metrics")
	assert.Contains(t, strings.Join(strings.Fields(help), " "), "help simulate-metrics")
	code, _, stderr := clitest.Execute(t, "metrics")
	assert.Equal(t, exit.NotRunning, code)
	assert.Contains(t, stderr, "gossip help simulate-metrics")
}
