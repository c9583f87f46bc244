package cli

import (
	"os/exec"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestManPagesFit80Columns(t *testing.T) {
	t.Parallel()
	groff, err := exec.LookPath("groff")
	if err != nil {
		t.Skip("groff is not installed")
	}
	dir := t.TempDir()
	code, files, stderr := execute(t, "gen-man", dir)
	require.Equal(t, exitDone, code, stderr)

	// The options after -P turn off bold and underlined text.
	render := exec.Command(groff, append([]string{"-man", "-Tutf8", "-P-cbou"}, strings.Fields(files)...)...)
	render.Dir = dir
	pages, err := render.Output()
	require.NoError(t, err)

	require.Contains(t, string(pages), "EXIT STATUS")
	for line := range strings.SplitSeq(string(pages), "\n") {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), 80, line)
	}
}
