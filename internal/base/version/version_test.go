package version

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDescriptionOfABuild(t *testing.T) {
	const commit = "8fedcfe0123456789abcdef0123456789abcdef0"
	for want, c := range map[string]struct {
		commit               string
		modified, identifies bool
	}{
		"1.2.3 go1.26.0 linux/arm64":                          {"", false, false},
		"1.2.3 (8fedcfe01234) go1.26.0 linux/arm64":           {commit, false, true},
		"1.2.3 (8fedcfe01234, modified) go1.26.0 linux/arm64": {commit, true, false},
	} {
		build := Build{Version: "1.2.3", Commit: c.commit, Modified: c.modified, Go: "go1.26.0",
			Platform: "linux/arm64"}
		assert.Equal(t, want, build.String())
		assert.Equal(t, c.identifies, IdentifiesSource(want), want)
	}
}
