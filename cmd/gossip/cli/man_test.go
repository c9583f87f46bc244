package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/exit"
)

func TestManPages(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "man")
	code, stdout, stderr := execute(t, "gen-man", dir)
	require.Equal(t, exit.Done, code, stderr)
	names := strings.Fields(stdout)
	assert.Contains(t, names, "gossip.1")
	assert.Contains(t, names, "gossip-start-network.1")
	assert.Contains(t, names, "gossip-exit-codes.1")
	var paths []string
	for _, name := range names {
		page, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		for _, section := range []string{".TH ", ".SH NAME\n", ".SH DESCRIPTION\n", ".SH SEE ALSO\n"} {
			assert.Contains(t, string(page), section, name)
		}
		assert.NotRegexp(t, `[[:^ascii:]]`, string(page), name)
		paths = append(paths, filepath.Join(dir, name))
	}
	checkWithGroff(t, paths)
	page, err := os.ReadFile(filepath.Join(dir, "gossip-get-messages.1"))
	require.NoError(t, err)
	assert.Contains(t, string(page), ".SH EXIT STATUS\n")
	assert.Contains(t, string(page), `\-\-all\-paths`)
}

// checkWithGroff formats pages with groff, if it is installed, and accepts no warning and no line over 80 columns.
func checkWithGroff(t *testing.T, paths []string) {
	groff, err := exec.LookPath("groff")
	if err != nil {
		return
	}
	out, err := exec.Command(groff, append([]string{"-man", "-ww", "-z"}, paths...)...).CombinedOutput()
	require.NoError(t, err)
	assert.Empty(t, string(out))

	// The options after -P turn off bold and underlined text.
	pages, err := exec.Command(groff, append([]string{"-man", "-Tutf8", "-P-cbou"}, paths...)...).Output()
	require.NoError(t, err)
	require.Contains(t, string(pages), "EXIT STATUS")
	for line := range strings.SplitSeq(string(pages), "\n") {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), 80, line)
	}
}

func TestRoff(t *testing.T) {
	t.Parallel()
	assert.Equal(t, `\&.TH`, roff(".TH"))
	assert.Equal(t, `a\eb\-c`, roff(`a\b-c`))
	assert.Equal(t, `Erd\[u0151]s \[u00B1] \[u1D45B]`, roff("Erdős ± 𝑛"))
}
