package testenv

import (
	"flag"
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// selectTests gives the flag -run a value until the test ends.
func selectTests(t *testing.T, pattern string) {
	before := flag.Lookup("test.run").Value.String()
	t.Cleanup(func() { require.NoError(t, flag.Set("test.run", before)) })
	require.NoError(t, flag.Set("test.run", pattern))
}

func TestASampleHasEveryNthCase(t *testing.T) {
	selectTests(t, "")
	assert.Equal(t, []int{1, 4, 7}, Sample(3, []int{1, 2, 3, 4, 5, 6, 7}))
	assert.Equal(t, []int{1}, Sample(9, []int{1, 2}))

	named := map[string]int{"c": 3, "a": 1, "b": 2}
	assert.Equal(t, map[string]int{"a": 1, "c": 3}, maps.Collect(SampleByName(2, named)))
}

func TestASelectedTestGetsAllCases(t *testing.T) {
	selectTests(t, ".")
	assert.Equal(t, []int{1, 2, 3}, Sample(3, []int{1, 2, 3}))

	named := map[string]int{"c": 3, "a": 1, "b": 2}
	assert.Equal(t, named, maps.Collect(SampleByName(2, named)))
}
