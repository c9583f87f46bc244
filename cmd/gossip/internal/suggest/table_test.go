package suggest

import (
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/measure"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestMain(m *testing.M) { os.Exit(testenv.Run(m)) }

type help struct {
	Commands []struct {
		Name  string
		Topic bool
	}
	Flags []struct{ Name, Shorthand string }
}

func readHelp(t *testing.T, command ...string) (h help) {
	t.Helper()
	args := append([]string{"help", "-o", "json"}, command...)
	out, err := exec.CommandContext(t.Context(), testenv.Program(t), args...).Output()
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(out, &h))
	return h
}

// A row with a mistake would never be suggested, and nobody would notice.
func TestLongRowsMeanCommandsAndFlagsThatExist(t *testing.T) {
	testenv.Long(t)
	flags := map[string][]string{anyCommand: {"help"}, "help": nil}
	for _, command := range readHelp(t).Commands {
		flags[command.Name] = nil
		if command.Topic {
			continue
		}
		for _, flag := range readHelp(t, command.Name).Flags {
			flags[command.Name] = append(flags[command.Name], flag.Name, flag.Shorthand)
			flags[anyCommand] = append(flags[anyCommand], flag.Name, flag.Shorthand)
		}
	}

	for _, row := range table() {
		assert.LessOrEqual(t, len(parsePattern(row.typed).flags), 1, row.typed)

		meant := parsePattern(row.meant)
		require.Contains(t, flags, meant.command)
		for _, flag := range meant.flags {
			assert.Contains(t, flags[meant.command], flag.Name, row.meant)
		}
		for _, name := range variableName().FindAllString(row.meant, -1) {
			assert.Contains(t, strings.Fields(row.typed+" $VALUE"), name, row.meant)
		}
	}
}

func TestSynonymsMeanNamesThatExist(t *testing.T) {
	for _, row := range valueSynonyms()["metrics"] {
		_, exists := measure.LookupMetric(row.meant)
		assert.True(t, exists, row.meant)
	}
	for _, kind := range []string{Protocol, Preset} {
		for _, row := range valueSynonyms()[kind] {
			assert.Equal(t, kind, KindOf(row.meant), row.meant)
		}
	}

	unmatched := topologyParamSynonyms()
	for _, kind := range topology.Kinds() {
		for _, p := range kind.Params {
			delete(unmatched, p.Name)
		}
	}
	assert.Empty(t, unmatched)
}
