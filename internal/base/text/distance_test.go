package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDistance(t *testing.T) {
	for _, test := range []struct {
		a, b string
		want int
	}{{"", "", 0}, {"", "abc", 3}, {"abc", "", 3}, {"kitten", "sitting", 3}, {"flaw", "lawn", 2},
		{"grid", "grid", 0}} {
		assert.Equal(t, test.want, EditDistance(test.a, test.b), "%s %s", test.a, test.b)
	}
}

func TestDistanceIsSymmetric(t *testing.T) {
	for _, tt := range []struct {
		a, b string
		want int
	}{
		{"", "", 0}, {"", "ring", 4}, {"ring", "ring", 0}, {"ring", "rung", 1}, {"ring", "string", 2},
		{"ring", "rnig", 2}, {"flood", "lod", 2}, {"rumor", "humour", 2},
	} {
		assert.Equal(t, tt.want, EditDistance(tt.a, tt.b), "%q to %q", tt.a, tt.b)
		assert.Equal(t, tt.want, EditDistance(tt.b, tt.a), "%q to %q", tt.b, tt.a)
	}
}
