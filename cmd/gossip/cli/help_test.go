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

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/commands/everyday"
	"gossip/cmd/gossip/internal/commands/judging"
	"gossip/cmd/gossip/internal/commands/study"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/model/settings"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// A help with groups lists each flag once, and a new flag does not end up among those of the topology.
func TestFlagGroups(t *testing.T) {
	t.Parallel()
	checkFlagGroups(t, study.NewSimulate, "num-nodes", "zone-sizes")
	checkFlagGroups(t, everyday.NewStartNetwork, "num-nodes", "zone-sizes")
	checkFlagGroups(t, study.NewRun, "num-nodes", "zone-sizes")
	checkFlagGroups(t, study.NewCompare, "num-nodes", "zone-sizes")
	checkFlagGroups(t, judging.NewJudge, "num-nodes", "zone-sizes")
}

func checkFlagGroups(t *testing.T, construct func(*running.Command) *cobra.Command, ofTopology ...string) {
	t.Helper()
	cmd := construct(clitest.NewCommand())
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
	for _, cmd := range newRootCommand(clitest.NewCommand(), commandGroups(nil)).Commands() {
		assert.Equal(t, !cmd.Hidden, regexp.MustCompile(` `+cmd.Name()+`[ ,\n]`).MatchString(help), cmd.Name())
	}
}

func TestHelpHasTwoDepths(t *testing.T) {
	t.Parallel()
	const maxFlags = 15 // a command with more must mark its everyday ones
	for _, cmd := range testenv.Sample(5, newRootCommand(clitest.NewCommand(), commandGroups(nil)).Commands()) {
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

		common, others := flagsByDepth(cmd)
		assert.LessOrEqual(t, len(common), maxFlags, cmd.Name())
		man := manPage(cmd.Name(), cmd)
		for _, name := range slices.Concat(common, others) {
			row := regexp.MustCompile(`(?m)^  (-\w,|   ) --` + name + `[ \[]`)
			assert.Equal(t, slices.Contains(common, name), row.MatchString(short), "%s --%s", cmd.Name(), name)
			assert.Regexp(t, row, full)
			assert.Contains(t, man, roff("--"+name))
		}
	}
	_, short, _ := execute(t, "simulate", "--help", "-o", "json")
	assert.Contains(t, short, `"name":"hunt"`, "JSON has all flags")
}

func TestHelpOfTheProgramHasExamples(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `^(  gossip .*\n?)+$`, clitest.Field(t, succeed(t, "help", "-o", "json"), "examples"))
}

func TestHelpNamesEveryKindOfTopology(t *testing.T) {
	t.Parallel()
	help := newTopologiesTopic(clitest.NewCommand()).Long
	for _, kind := range topology.Kinds() {
		assert.Contains(t, help, "\n  "+kind.Synopsis())
	}
}

// flagsByDepth returns the visible flags that a command marks as everyday ones, and the others. If it marks none, all
// are everyday flags.
func flagsByDepth(cmd *cobra.Command) (common, others []string) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && settings.IsEveryday(f) {
			common = append(common, f.Name)
		} else if !f.Hidden {
			others = append(others, f.Name)
		}
	})

	if common == nil {
		return others, nil
	}
	return common, others
}
