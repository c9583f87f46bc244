package main

import (
	"github.com/spf13/cobra"
)

// commandGroup is a heading of the help with its commands.
type commandGroup struct {
	id, title string
	commands  []func(*cli) *cobra.Command
}

// commandGroups returns the table of all commands. For `gossip node` it has only that command: hundreds of
// nodes may start at once, and building all commands would slow them down.
func commandGroups(args []string) []commandGroup {
	if len(args) > 0 && args[0] == "node" {
		return []commandGroup{{"program", "Other Commands:", []func(*cli) *cobra.Command{newNodeCommand}}}
	}
	return []commandGroup{
		{"start", "Getting Started:", []func(*cli) *cobra.Command{
			newUICommand, newStartNetworkCommand, newSendMessageCommand, newTraceCommand,
			newStopNetworkCommand,
		}},
		{"look", "Inspect a Network:", []func(*cli) *cobra.Command{
			newGetMessagesCommand, newPlotCommand, newWatchCommand, newListNodesCommand, newListPeersCommand,
			newListMembersCommand, newSamplePeersCommand, newListNetworksCommand, newLogsCommand,
			newMetricsCommand,
		}},
		{"change", "Change a Network:", []func(*cli) *cobra.Command{
			newAddNodeCommand, newRemoveNodeCommand, newRestartNodeCommand,
			newConnectCommand, newDisconnectCommand, newRestructureNetworkCommand,
			newFaultCommand, newFaultsCommand, newHealCommand,
		}},
		{"state", "Shared State:", []func(*cli) *cobra.Command{
			newSetCommand, newGetCommand, newDeleteCommand, newAddCommand, newAddElementCommand,
			newRemoveElementCommand, newSetInputCommand,
		}},
		{"measure", "Simulate and Measure:", []func(*cli) *cobra.Command{
			newDescribeTopologyCommand, newDescribeProtocolCommand, newDescribeMembershipCommand,
			newAdviseCommand, newSimulateCommand, newRunCommand, newReplayCommand, newReproduceCommand,
			newCompareCommand, newBenchCommand,
		}},
		{"program", "Other Commands:", []func(*cli) *cobra.Command{
			newNodeCommand, newSliceCommand, newMaelstromCommand, newVersionCommand, newCompletionCommand,
			newManCommand, newTopologiesTopic, newProtocolsTopic, newScenariosTopic, newMetricsTopic,
			newGlossaryTopic, newExitCodesTopic,
		}},
	}
}

// newRootCommand builds the command tree.
func newRootCommand(c *cli, groups []commandGroup) *cobra.Command {
	root := &cobra.Command{
		Use:   "gossip",
		Short: "A laboratory for gossip networks",
		Long: `
gossip is a laboratory for gossip networks. It runs networks of real processes, traces how messages spread
through them, injects faults, and simulates the same protocols with up to millions of nodes. To try it:

  gossip start-network
  gossip send-message 1 Hello
  gossip ui
  gossip stop-network`,
		Args:                       cobra.ArbitraryArgs,
		SilenceErrors:              true,
		SilenceUsage:               true,
		SuggestionsMinimumDistance: 2,
		CompletionOptions:          cobra.CompletionOptions{DisableDefaultCmd: true},
		PersistentPreRunE:          c.begin,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownCommand(cmd, args[0])
			}
			return cmd.Help()
		},
	}
	root.SetOut(c.out)
	root.SetErr(c.err)
	root.SetFlagErrorFunc(c.flagError)
	setHelp(c, root)
	root.SetHelpCommandGroupID("program")
	for _, group := range groups {
		root.AddGroup(&cobra.Group{ID: group.id, Title: group.title})
		for _, construct := range group.commands {
			cmd := construct(c)
			disableFileCompletion(cmd)
			if cmd.Runnable() {
				cmd.GroupID = group.id
			}
			cmd.Flags().SortFlags = false
			cmd.DisableFlagsInUseLine = true
			root.AddCommand(cmd)
		}
	}
	for _, cmd := range append(root.Commands(), root) {
		cmd.InitDefaultHelpFlag()
		cmd.Flags().Lookup("help").Hidden = true // who reads it knows it
	}
	root.PersistentFlags().SortFlags = false
	c.addFlags(root.PersistentFlags()) // last: commands with their own --output have changed the preset
	registerCompletions(root, map[string]completer{
		"network": c.completeNetworks, "output": completeWords("text", "json"),
	})
	return root
}
