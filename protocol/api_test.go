package protocol_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestTheAPIOnlyGrows compares the exported declarations with testdata/api.txt. Add lines to that file, but never
// remove or change one, and add no method to an interface that users implement.
func TestTheAPIOnlyGrows(t *testing.T) {
	testenv.DependOnSources(t)
	var lines []string
	for _, path := range []string{"gossip/protocol", "gossip/protocol/protocoltest", "gossip/cmd/gossip/cli"} {
		doc, err := exec.Command("go", "doc", "-all", path).Output()
		require.NoError(t, err)
		for _, declaration := range regexp.MustCompile(`(?m)^(package|func|type|const|var|\t\w).*`).FindAll(doc, -1) {
			code, _, _ := strings.Cut(string(declaration), "//")
			lines = append(lines, strings.Join(strings.Fields(code), " "))
		}
	}
	want, err := os.ReadFile("testdata/api.txt")
	require.NoError(t, err)
	assert.Equal(t, string(want), strings.Join(lines, "\n")+"\n")
}
