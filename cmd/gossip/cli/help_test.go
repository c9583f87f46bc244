package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/topology"
)

// A help with groups lists each flag once, and a new flag does not end up among those of the topology.
func TestFlagGroups(t *testing.T) {
	t.Parallel()
	checkFlagGroups(t, newSimulateCommand, "num-nodes", "zone-sizes")
	checkFlagGroups(t, newStartNetworkCommand, "num-nodes", "zone-sizes")
	checkFlagGroups(t, newRunCommand, "num-nodes", "zone-sizes")
	checkFlagGroups(t, newCompareCommand, "num-nodes", "zone-sizes")
	checkFlagGroups(t, newJudgeCommand, "num-nodes", "zone-sizes")
}

func checkFlagGroups(t *testing.T, construct func(*cli) *cobra.Command, ofTopology ...string) {
	t.Helper()
	cmd := construct(newCLI(newTestStreams(nil).streams))
	listed := func(text string) (names []string) {
		for _, match := range regexp.MustCompile(`(?m)^  (?:-\w,|   ) --([\w-]+)`).FindAllStringSubmatch(text, -1) {
			names = append(names, match[1])
		}
		return names
	}
	_, help, _ := execute(t, "help", cmd.Name())
	_, help, _ = strings.Cut(help, "\nTopology Flags:\n")
	help, _, _ = strings.Cut(help, "\nGlobal Flags:\n")

	var all []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			all = append(all, f.Name)
		}
	})
	require.NotEmpty(t, all)
	assert.ElementsMatch(t, all, listed(strings.Replace(help, "--help", "", 1)))

	for _, kind := range topology.Kinds() {
		for _, param := range kind.Params {
			ofTopology = append(ofTopology, param.Flag)
		}
	}
	first, _, _ := strings.Cut(help, "\nTopology File Flags:\n")
	assert.Subset(t, ofTopology, listed(first))
}

func TestHelpShowsOptionalValuesAndNoZeroDefaults(t *testing.T) {
	t.Parallel()
	_, help, _ := execute(t, "help", "start-network")
	assert.Contains(t, help, "--plot [FILE] ")
	assert.NotContains(t, help, "0s)")
	assert.Contains(t, help, "10  with --resume: ")
	_, help, _ = execute(t, "ui", "--help")
	assert.Contains(t, help, "--lesson [N|FILE] ")
}

func TestOverviewBeginsWithTheEverydayCommandsAndNamesAll(t *testing.T) {
	t.Parallel()
	_, help, _ := execute(t, "--help")
	assert.Regexp(t, `^(.+\n){2}\nEveryday Commands:\n  start-network .*\n  send-message .*\n  get-messages .*\n`+
		`  list-peers .*\n  remove-node .*\n  stop-network .*\n\n`, help)
	for _, cmd := range newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil)).Commands() {
		assert.Equal(t, !cmd.Hidden, regexp.MustCompile(` `+cmd.Name()+`[ ,\n]`).MatchString(help), cmd.Name())
	}
}

func TestHelpHasTwoDepths(t *testing.T) {
	t.Parallel()
	const maxFlags = 15 // a command with more must mark its everyday ones
	for _, cmd := range newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil)).Commands() {
		if !cmd.Runnable() {
			continue
		}
		_, short, _ := execute(t, cmd.Name(), "--help")
		_, full, _ := execute(t, "help", cmd.Name())
		assert.Contains(t, short, cmd.Example)
		assert.Contains(t, short, `"gossip help `+cmd.Name()+`"`)
		assert.NotContains(t, short, ":\n\nUsage:", "the introduction announces a list that it lacks")
		assert.NotContains(t, short, "EXIT STATUS")
		assert.Contains(t, full, "EXIT STATUS")

		everyday, others := splitFlags(cmd)
		assert.LessOrEqual(t, len(everyday), maxFlags, cmd.Name())
		man := manPage(cmd.Name(), cmd)
		for _, name := range slices.Concat(everyday, others) {
			row := regexp.MustCompile(`(?m)^  (-\w,|   ) --` + name + `[ \[]`)
			assert.Equal(t, slices.Contains(everyday, name), row.MatchString(short), "%s --%s", cmd.Name(), name)
			assert.Regexp(t, row, full)
			assert.Contains(t, man, roff("--"+name))
		}
	}
	_, short, _ := execute(t, "simulate", "--help", "-o", "json")
	assert.Contains(t, short, `"name":"hunt"`, "JSON has all flags")
}
