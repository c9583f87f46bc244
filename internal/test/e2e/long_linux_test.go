package e2e

import (
	"testing"

	"gossip/internal/test/testenv"
)

// TestLongFailures has the expensive tests, and the cases that the quick ones leave out, see testenv.Cases.
func TestLongFailures(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	sub(t, "the accepting node is killed", (*lab).acceptingNodeIsKilled)
	sub(t, "all are killed", (*lab).allAreKilled)
	t.Run("paths", TestPathsInRealProcesses)
	sub(t, "commands are interrupted", (*lab).commandsAreInterrupted)
	sub(t, "commands on hosts are interrupted", (*lab).commandsOnHostsAreInterrupted)
	t.Run("first messages", TestTheFirstMessageLeavesItsOrigin)
	t.Run("memberships", TestMemberships)
	sub(t, "the disk is full", (*lab).diskIsFull)
	sub(t, "slow readers", (*lab).slowReaders)
	for kernel, start := range kernels() {
		sub(t, "no message is lost on "+kernel, func(l *lab) { l.noMessageIsLost(start) })
	}
}
