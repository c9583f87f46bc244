package cli

import (
	"slices"

	"github.com/spf13/cobra"
)

// command is a row of the table of commands.
type command struct {
	name      string
	construct func(*cli) *cobra.Command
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
			{"start-network", newStartNetworkCommand},
			{"send-message", newSendMessageCommand},
			{"get-messages", newGetMessagesCommand},
			{"list-peers", newListPeersCommand},
			{"remove-node", newRemoveNodeCommand},
			{"stop-network", newStopNetworkCommand},
		}},
		{"next", "Next Steps:", []command{
			{"trace", newTraceCommand},
			{"plot", newPlotCommand},
			{"ui", newUICommand},
			{"fault", newFaultCommand},
			{"simulate", withoutNetwork(newSimulateCommand)},
			{"judge", withoutNetwork(newJudgeCommand)},
		}},
		{"look", "Inspect a Network:", []command{
			{"watch", newWatchCommand},
			{"list-nodes", newListNodesCommand},
			{"list-members", newListMembersCommand},
			{"list-topics", newListTopicsCommand},
			{"sample-peers", newSamplePeersCommand},
			{"locate", newLocateCommand},
			{"list-networks", newListNetworksCommand},
			{"logs", newLogsCommand},
			{"metrics", newMetricsCommand},
		}},
		{"change", "Change a Network:", []command{
			{"add-node", newAddNodeCommand},
			{"restart-node", newRestartNodeCommand},
			{"connect", newConnectCommand},
			{"disconnect", newDisconnectCommand},
			{"subscribe", newSubscribeCommand},
			{"unsubscribe", newUnsubscribeCommand},
			{"set-tag", newSetTagCommand},
			{"remove-tag", newRemoveTagCommand},
			{"restructure-network", newRestructureNetworkCommand},
			{"faults", newFaultsCommand},
			{"heal", newHealCommand},
		}},
		{"state", "Shared State:", []command{
			{"set", newSetCommand},
			{"get", newGetCommand},
			{"delete", newDeleteCommand},
			{"add", newAddCommand},
			{"add-element", newAddElementCommand},
			{"remove-element", newRemoveElementCommand},
			{"set-input", newSetInputCommand},
		}},
		{"measure", "Study and Measure:", []command{
			{"describe-topology", withoutNetwork(newDescribeTopologyCommand)},
			{"describe-protocol", withoutNetwork(newDescribeProtocolCommand)},
			{"describe-membership", withoutNetwork(newDescribeMembershipCommand)},
			{"presets", withoutNetwork(newPresetsCommand)},
			{"diagnose", withoutNetwork(newDiagnoseCommand)},
			{"advise", withoutNetwork(newAdviseCommand)},
			{"run", withoutNetwork(newRunCommand)},
			{"replay", newReplayCommand},
			{"reproduce", withoutNetwork(newReproduceCommand)},
			{"compare", withoutNetwork(newCompareCommand)},
			{"bench", newBenchCommand},
		}},
		{"program", "Other Commands:", []command{
			{"node", newNodeCommand},
			{"create-keys", withoutNetwork(newCreateKeysCommand)},
			{"slice", newSliceCommand},
			{"maelstrom", withoutNetwork(newMaelstromCommand)},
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

// withoutNetwork marks a command that does not act on a named network, so that -N and --state-dir have no effect.
func withoutNetwork(construct func(*cli) *cobra.Command) func(*cli) *cobra.Command {
	return func(c *cli) *cobra.Command {
		cmd := construct(c)
		annotate(cmd, noNetworkAnnotation, "true")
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
func newRootCommand(c *cli, groups []commandGroup) *cobra.Command {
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
		PersistentPreRunE: c.begin,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownCommand(cmd, args[0])
			}
			return cmd.Help()
		},
	}

	root.SetOut(c.out)
	root.SetErr(c.err)
	root.SetFlagErrorFunc(flagError)
	setHelp(c, root)
	root.SetHelpCommandGroupID(groups[len(groups)-1].id)

	for _, group := range groups {
		addGroup(c, root, group)
	}
	for _, cmd := range commandTree(root) {
		cmd.InitDefaultHelpFlag()
		cmd.Flags().Lookup("help").Hidden = true // a user who reads the help already knows this flag
	}

	// Declaring an --output flag sets c.output to that flag's default, such as tree for trace. The global flags are
	// declared last, so that c.output starts as text whichever commands were built.
	root.PersistentFlags().SortFlags = false
	c.addFlags(root.PersistentFlags())
	registerCompletions(root, map[string]completer{
		"network":   c.completeNetworks,
		"state-dir": completeFiles(),
		"output":    completeWords("text", "json"),
	})
	return root
}

// addGroup builds the commands of a group, and adds them to root.
func addGroup(c *cli, root *cobra.Command, group commandGroup) {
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
func (c *cli) prepare(args []string) *cobra.Command {
	root := newRootCommand(c, commandGroups(args))
	prepareCompletion(root, args)

	c.args = rewriteForParser(root, args)
	root.SetArgs(allowNegative(root, c.args))
	return root
}

// rewriteForParser rewrites the convenient forms of a command line that the flag parser does not accept.
func rewriteForParser(root *cobra.Command, args []string) []string {
	args = expandFlagAliases(root, args)
	args = joinPlotFile(root, args)
	return joinSearchRuns(args)
}
