package everyday

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
)

// parseSend parses the arguments of send-message. typed is the command line, and parsed is what the parser gets.
func parseSend(t *testing.T, typed, parsed string) *sendMessageOptions {
	opts := new(sendMessageOptions)
	given := pflag.NewFlagSet("send-message", pflag.ContinueOnError)
	given.String("topic", "", "")
	given.BoolVar(&opts.waits, "wait", false, "")
	given.DurationVar(&opts.wait.Timeout, "timeout", 1, "")
	require.NoError(t, given.Parse(strings.Fields(parsed)))

	c := clitest.WithoutNetworks(t)
	c.Args = strings.Fields(typed)
	require.NoError(t, opts.parse(c, given, given.Args()))
	return opts
}

func TestAHyphenMeansStandardInputUnlessItFollowsTypedDashes(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"1 -":            true,
		"1 - --":         true,
		"1 - --topic --": true,
		"1 -- -":         false,
		"-- 1 -":         false,
	} {
		assert.Equal(t, want, parseSend(t, line, line).readsInput, line)
	}
	assert.True(t, parseSend(t, "1 -", "-- 1 -").readsInput, "the program has added the dashes")
}

func TestOnlyTheDefaultTimeoutAdaptsToTheNetwork(t *testing.T) {
	t.Parallel()
	for line, hasTimeout := range map[string]bool{"1 a --wait": false, "1 a --wait --timeout 10s": true} {
		wait := parseSend(t, line, line).Wait
		assert.Equal(t, !hasTimeout, wait.Patient, line)
		assert.Equal(t, hasTimeout, wait.AwaitsHeal, line)
	}
}
