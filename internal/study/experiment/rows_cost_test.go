package experiment

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRowsMustFitTheMemory(t *testing.T) {
	const available = 1 << 30
	designOf := func(flags string) *Design {
		d, err := ParseDesign(strings.Fields("-n 10000 --runs 10000 " + flags)...)
		require.NoError(t, err)
		return d
	}
	assert.NoError(t, designOf("--metrics load").Fit(available))
	assert.NoError(t, designOf("--metrics load --per run").Fit(available))
	assert.NoError(t, designOf("--metrics coverage --per time").Fit(available))

	d := designOf("--metrics load --per node")
	assert.ErrorContains(t, d.Fit(available), "--per node keeps up to 100,000,000 values and needs about 4.7 GiB")
	d.Shard = Shard{Number: 1, Count: 100}
	assert.NoError(t, d.Fit(available))
}
