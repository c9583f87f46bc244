package e2e

import (
	"os"
	"testing"

	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) {
	// Many of these tests speak plain text to nodes. The scripts of the commands and TestLongPortableCode use TLS.
	if !testenv.IsLinux {
		if err := os.Setenv("GOSSIP_OPEN", "1"); err != nil {
			panic(err)
		}
	}
	os.Exit(testenv.Run(m))
}

// The exit codes of gossip that these tests expect.
const (
	exitFailed      = 1
	exitUsage       = 2
	exitGoal        = 3
	exitTimedOut    = 4
	exitNotRunning  = 10
	exitBusy        = 11
	exitInterrupted = 130
)
