package main

import (
	"debug/buildinfo"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) { os.Exit(testenv.Run(m)) }

func TestLongNoticesCoverTheProgram(t *testing.T) {
	testenv.Long(t)
	info, err := buildinfo.ReadFile(testenv.Program(t))
	require.NoError(t, err)
	t.Chdir("../..")
	text, err := notices(t.Context(), platform{runtime.GOOS, runtime.GOARCH}, "./cmd/...")
	require.NoError(t, err)
	assert.True(t, utf8.Valid(text))
	wanted := []string{"based in part on the work of the FreeType Team", "https://github.com/hashicorp/nomad",
		"Reserved Font Name Liberation", "\nworld-atlas: LICENSE\n"}
	for _, module := range info.Deps {
		wanted = append(wanted, "\n"+module.Path+" "+module.Version+": ")
	}
	for _, part := range wanted {
		assert.True(t, strings.Contains(string(text), part), "the notices lack %q", part)
	}
}

// The go line is a strict minimum, so a patch number above 0 would refuse versions that the README allows.
func TestTheDocumentedGoVersionIsEnough(t *testing.T) {
	t.Chdir("../..")
	find := func(path, pattern string) string {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		found := regexp.MustCompile(pattern).FindSubmatch(text)
		require.NotNil(t, found, path)
		return strings.TrimSuffix(string(found[1]), ".0")
	}
	const documented, required = `go\.dev\) ([\d.]+) or later`, `(?m)^go (\S+)$`
	want := find("README.md", documented)
	assert.Equal(t, want, find("doc/guides/installing.md", documented))
	assert.Equal(t, want, find("go.mod", required))
	assert.Equal(t, want, find("scripts/memberlist/go.mod", required))
}
