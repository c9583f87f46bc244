package record

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/problem"
)

func TestValidName(t *testing.T) {
	t.Parallel()
	for _, good := range []string{"default", "a", "A.b_c-9", "_x", "0", strings.Repeat("x", 64)} {
		assert.NoError(t, ValidName(good), good)
	}
	for _, bad := range []string{"", ".", "..", ".hidden", "-n", "a/b", "a b", "a\x00b", "ü", "a\nb", "a:b",
		strings.Repeat("x", 65)} {
		assert.ErrorIs(t, ValidName(bad), problem.Invalid, "%q", bad)
	}
}
