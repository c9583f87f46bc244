package table

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyMatchingMarksAreEmphasis(t *testing.T) {
	for cell, want := range map[string]string{
		" **New York** ": "New York",
		"_90_ ms":        "90 ms",
		"**_a_**":        "a",
		"**_a**":         "_a",
		"`__init__`":     "__init__",
		"**`*a*`**":      "*a*",
		"_a*":            "_a*",
		"_a_b":           "_a_b",
		"rtt_avg_":       "rtt_avg_",
		"* a *":          "* a *",
		"***":            "***",
	} {
		assert.Equal(t, want, withoutEmphasis(cell), cell)
	}
}
