package e2e

import (
	"os"
	"testing"

	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) { os.Exit(testenv.Run(m)) }

// The exit codes of gossip that these tests expect.
const (
	exitFailed     = 1
	exitUsage      = 2
	exitGoal       = 3
	exitTimedOut   = 4
	exitNotRunning = 10
	exitBusy       = 11
)
