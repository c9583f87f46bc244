package property

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestChecksDrawTheSameCasesUnlessTheSeedIsZero(t *testing.T) {
	draw := func() (cases []uint64) {
		Check(t, func(t *rapid.T) { cases = append(cases, rapid.Uint64().Draw(t, "case")) })
		return cases
	}
	first := draw()
	require.NotEmpty(t, first)

	if os.Getenv("RAPID_SEED") == "0" {
		assert.NotEqual(t, first, draw())
	} else {
		assert.Equal(t, first, draw())
	}
}

func TestNoTestCallsRapidWithoutASeed(t *testing.T) {
	unseeded := regexp.MustCompile(`rapid\.(Make)?Check\(`)
	module := os.DirFS("../../..")
	checkFile := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}

		source, err := fs.ReadFile(module, path)
		assert.False(t, unseeded.Match(source), "%s must call package property in place of rapid", path)
		return err
	}

	for _, dir := range []string{"cmd", "internal", "protocol", "scripts", "topology"} {
		require.NoError(t, fs.WalkDir(module, dir, checkFile))
	}
}
