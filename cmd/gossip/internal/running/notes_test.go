package running_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
)

func TestQuietKeepsWarningsAndIgnoredSettings(t *testing.T) {
	t.Parallel()
	_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		c.Quiet = true
		c.Note("a")
		c.Warn("b")
		c.PrintNotes(note.Unusedf("c"))
	})
	assert.Equal(t, "warning: b\nnote: c\n", stderr)
}

func TestUnlessJSONPrintsRemarksOnlyBesideText(t *testing.T) {
	t.Parallel()
	printRemarks := func(c *running.Command) {
		c.UnlessJSON().Inform("a")
		c.UnlessJSON().Note("b")
		c.UnlessJSON().Warn("c")
		c.UnlessJSON().PrintNotes(note.Newf("d"), note.Warningf("e"))
	}

	_, stderr := clitest.PrintedBy(t, running.OutputText, printRemarks)
	assert.Equal(t, "a\nnote: b\nwarning: c\nnote: d\nwarning: e\n", stderr)

	_, stderr = clitest.PrintedBy(t, running.OutputJSON, printRemarks)
	assert.Empty(t, stderr)
}
