package tag

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func numbered(count int) (tags []string) {
	for i := range count {
		tags = append(tags, fmt.Sprintf("t%d=x", i))
	}
	return tags
}

func TestAdd(t *testing.T) {
	longest := "a=" + strings.Repeat("x", MaxBytes-2)
	tags, err := Add([]string{"role=db"}, "zone=é", "role=a=b", "empty=", longest)
	require.NoError(t, err)
	assert.Equal(t, []string{longest, "empty=", "role=a=b", "zone=é"}, tags)

	for _, bad := range []string{"", "role", "=x", "a b=c", "a=b c", "a/b=c", "a=\x1b[m", "a=\xff", "a=b\n"} {
		_, err := Add(nil, bad)
		assert.ErrorContains(t, err, "is not a tag", "%q", bad)
	}
	_, err = Add(nil, longest+"x")
	assert.ErrorContains(t, err, "257 bytes, but the limit is 256")
	_, err = Add(numbered(MaxCount), "t0=other")
	require.NoError(t, err)
	_, err = Add(numbered(MaxCount), "more=x")
	assert.ErrorContains(t, err, "at most 64 tags")
}

func TestFilter(t *testing.T) {
	tags := []string{"empty=", "role=cache", "zone=a"}
	for conditions, want := range map[string]bool{
		"": true, "role": true, "role=cache": true, "role=cache zone": true, "empty": true, "empty=": true,
		"rol": false, "role=": false, "role=cach": false, "role zone=b": false, "port": false,
		"role=db role=cache": true, "role=db role": false, "role role=db": false,
	} {
		f, err := Filter{}.With(strings.Fields(conditions)...)
		require.NoError(t, err)
		assert.Equal(t, want, f.Matches(tags), conditions)
	}
	for _, bad := range [][]string{{""}, {"a b"}, {"=x"}, numbered(MaxCount + 1)} {
		_, err := Filter{}.With(bad...)
		assert.Error(t, err, "%q", bad)
	}
}
