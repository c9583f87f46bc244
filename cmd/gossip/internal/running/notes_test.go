package running_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
)

func TestQuietKeepsWarningsAndIgnoredSettings(t *testing.T) {
	t.Parallel()
	_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		c.Quiet = true
		c.Note("a")
		c.Warn("b")
		c.NoteUnused("c")
	})
	assert.Equal(t, "warning: b\nnote: c\n", stderr)
}
