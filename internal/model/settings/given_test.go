package settings

import (
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTextRefusesAnUnknownName(t *testing.T) {
	flagSet := pflag.NewFlagSet("bench", pflag.ContinueOnError)
	given := Bind(flagSet, Bench, []Row{{Name: "extra", Section: ProtocolSection, For: Simulate}})
	require.NoError(t, flagSet.Parse([]string{"--size", "100"}))

	assert.Equal(t, "100", given.Text("size"))

	for _, ofOtherCommands := range []string{"synchronous", "extra"} {
		require.Nil(t, given.Flag(ofOtherCommands))
		assert.Empty(t, given.Text(ofOtherCommands))
	}

	assert.PanicsWithValue(t, `settings: no setting is named "sise"`, func() { given.Text("sise") })
	assert.Panics(t, func() { given.IsOn("synchronos") })
	assert.False(t, given.IsGiven("sise"), "a stored file may have any name")
}
