package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/commands/change"
	"gossip/cmd/gossip/internal/commands/everyday"
	"gossip/cmd/gossip/internal/commands/faults"
	"gossip/cmd/gossip/internal/commands/inspect"
	"gossip/cmd/gossip/internal/commands/judging"
	"gossip/cmd/gossip/internal/commands/standalone"
	"gossip/cmd/gossip/internal/commands/state"
	"gossip/cmd/gossip/internal/commands/study"
	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
)

// command is a row of the table of commands.
type command struct {
	name      string
	construct func(*running.Command) *cobra.Command
}

// commandGroup is a heading of the help with its commands.
type commandGroup struct {
	id, title string
	commands  []command
}

// allCommands returns the table of all commands and help topics, in the order of the help.
func allCommands() []commandGroup {
	return []commandGroup{
		{"start", "Everyday Commands:", []command{
			{"start-network", everyday.NewStartNetwork},
			{"send-message", everyday.NewSendMessage},
			{"get-messages", everyday.NewGetMessages},
			{"list-peers", everyday.NewListPeers},
			{"remove-node", everyday.NewRemoveNode},
			{"stop-network", everyday.NewStopNetwork},
		}},
		{"next", "Next Steps:", []command{
			{"trace", inspect.NewTrace},
			{"plot", inspect.NewPlot},
			{"ui", inspect.NewUI},
			{"fault", faults.NewFault},
			{"simulate", withoutNetwork(study.NewSimulate)},
			{"judge", withoutNetwork(judging.NewJudge)},
		}},
		{"look", "Inspect a Network:", []command{
			{"watch", inspect.NewWatch},
			{"list-nodes", inspect.NewListNodes},
			{"list-members", inspect.NewListMembers},
			{"list-topics", inspect.NewListTopics},
			{"sample-peers", inspect.NewSamplePeers},
			{"locate", inspect.NewLocate},
			{"list-networks", inspect.NewListNetworks},
			{"logs", inspect.NewLogs},
			{"metrics", inspect.NewMetrics},
		}},
		{"change", "Change a Network:", []command{
			{"add-node", change.NewAddNode},
			{"restart-node", change.NewRestartNode},
			{"connect", change.NewConnect},
			{"disconnect", change.NewDisconnect},
			{"subscribe", change.NewSubscribe},
			{"unsubscribe", change.NewUnsubscribe},
			{"set-tag", change.NewSetTag},
			{"remove-tag", change.NewRemoveTag},
			{"restructure-network", change.NewRestructureNetwork},
			{"faults", faults.NewFaults},
			{"heal", faults.NewHeal},
		}},
		{"state", "Shared State:", []command{
			{"set", state.NewSet},
			{"get", state.NewGet},
			{"delete", state.NewDelete},
			{"add", state.NewAdd},
			{"add-element", state.NewAddElement},
			{"remove-element", state.NewRemoveElement},
			{"set-input", state.NewSetInput},
		}},
		{"measure", "Study and Measure:", []command{
			{"describe-topology", withoutNetwork(study.NewDescribeTopology)},
			{"describe-protocol", withoutNetwork(study.NewDescribeProtocol)},
			{"describe-membership", withoutNetwork(study.NewDescribeMembership)},
			{"presets", withoutNetwork(study.NewPresets)},
			{"diagnose", withoutNetwork(study.NewDiagnose)},
			{"advise", withoutNetwork(study.NewAdvise)},
			{"run", withoutNetwork(study.NewRun)},
			{"replay", study.NewReplay},
			{"reproduce", withoutNetwork(study.NewReproduce)},
			{"compare", withoutNetwork(study.NewCompare)},
			{"bench", study.NewBench},
		}},
		{"program", "Other Commands:", []command{
			{"node", standalone.NewNode},
			{"create-keys", withoutNetwork(standalone.NewCreateKeys)},
			{"slice", standalone.NewSlice},
			{"maelstrom", withoutNetwork(judging.NewMaelstrom)},
			{"version", withoutNetwork(newVersionCommand)},
			{"completion", withoutNetwork(newCompletionCommand)},
			{"gen-man", newManCommand},
			{"line-protocol", newLineProtocolTopic},
			{"topologies", newTopologiesTopic},
			{"node-names", newNodeNamesTopic},
			{"protocols", newProtocolsTopic},
			{"network-model", newNetworkModelTopic},
			{"scenarios", newScenariosTopic},
			{"simulate-metrics", newMetricsTopic},
			{"glossary", newGlossaryTopic},
			{"exit-codes", newExitCodesTopic},
		}},
	}
}

// withoutNetwork makes a constructor call syntax.MarkNoNetwork.
func withoutNetwork(construct func(*running.Command) *cobra.Command) func(*running.Command) *cobra.Command {
	return func(c *running.Command) *cobra.Command {
		cmd := construct(c)
		syntax.MarkNoNetwork(cmd)
		return cmd
	}
}

// commandGroups returns the commands that a command line needs. A command line that begins with the name of a command
// needs only that command. This saves time: building all commands with their help texts takes longer than running
// most commands.
func commandGroups(args []string) []commandGroup {
	if len(args) > 2 && args[0] == "-o" { // scripts often choose the output before the command
		args = args[2:]
	}

	groups := allCommands()
	if len(args) == 0 || args[0] == "gen-man" { // gen-man describes all commands
		return groups
	}

	aliases := commandAliases()
	for _, group := range groups {
		for _, row := range group.commands {
			if row.name == args[0] || slices.Contains(aliases[row.name], args[0]) {
				group.commands = []command{row}
				return []commandGroup{group}
			}
		}
	}
	return groups
}

// newRootCommand builds the command tree.
func newRootCommand(c *running.Command, groups []commandGroup) *cobra.Command {
	root := &cobra.Command{
		Use:   "gossip",
		Short: "A laboratory for gossip networks",
		Long: `
gossip is a laboratory for gossip networks. It runs them as real processes, or simulates them with up to millions
of nodes.`,
		Example: `  gossip start-network
  gossip send-message 1 Hello
  gossip ui
  gossip stop-network`,
		Args:              cobra.ArbitraryArgs,
		SilenceErrors:     true,
		SilenceUsage:      true,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		PersistentPreRunE: c.Begin,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return syntax.UnknownCommand(cmd, args[0])
			}
			return cmd.Help()
		},
	}

	root.SetOut(c.Out)
	root.SetErr(c.Err)
	root.SetFlagErrorFunc(syntax.FlagError)
	setHelp(c, root)
	root.SetHelpCommandGroupID(groups[len(groups)-1].id)

	for _, group := range groups {
		addGroup(c, root, group)
	}
	for _, cmd := range commandTree(root) {
		cmd.InitDefaultHelpFlag()
		cmd.Flags().Lookup("help").Hidden = true // a user who reads the help already knows this flag
	}

	// Declaring an --output flag sets c.Output to that flag's default, such as tree for trace. The global flags are
	// declared last, so that c.Output starts as text whichever commands were built.
	root.PersistentFlags().SortFlags = false
	c.AddFlags(root.PersistentFlags())
	complete.Register(root, map[string]complete.Func{
		"network":   complete.Networks(c),
		"state-dir": complete.Files(),
		"output":    complete.Words("text", "json"),
	})
	return root
}

// addGroup builds the commands of a group, and adds them to root.
func addGroup(c *running.Command, root *cobra.Command, group commandGroup) {
	root.AddGroup(&cobra.Group{ID: group.id, Title: group.title})
	for _, row := range group.commands {
		cmd := row.construct(c)
		cmd.Aliases = commandAliases()[row.name]
		cmd.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
		if cmd.Runnable() { // help topics are listed separately
			cmd.GroupID = group.id
		}
		cmd.Flags().SortFlags = false
		cmd.DisableFlagsInUseLine = true
		root.AddCommand(cmd)
	}
}

// prepare returns the command tree, ready to execute a command line.
func prepare(c *running.Command, args []string) *cobra.Command {
	root := newRootCommand(c, commandGroups(args))
	complete.Prepare(root, args)

	c.Args = rewriteForParser(root, args)
	root.SetArgs(separateArguments(root, c.Args))
	return root
}
