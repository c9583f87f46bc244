package main

import (
	"unicode/utf8"

	"github.com/spf13/cobra"

	"gossip/internal/human"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/render"
)

func newTraceCommand(c *cli) *cobra.Command {
	var duplicates bool
	cmd := &cobra.Command{
		Use:   "trace MESSAGE [-o tree | json | dot]",
		Short: "Show who got a message from whom, and when",
		Long: `
Show how one message spread: who got it from whom, and when. MESSAGE is its id, or its text if only one
message has that text.

  coverage           part of the living nodes that has the message
  RMR                relative message redundancy: relays that arrived for each
                     node that needed one, less 1; a perfect tree has 0
  last delivery hop  most hops of a first arrival

In the tree, a node in parentheses passed the message on, but has ended since or lost the message.

In JSON, "time" is in ms and "time_ns" in ns since "accepted_ns", a Unix time; "from" is 0 at the origin.
-o dot is for graphviz.

On several hosts the times are corrected for the offsets of their clocks, and Clocks says how exact that is.

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: `  gossip trace "Hello World"
  gossip trace "Hello World_1795401784123456001" -o json | jq .coverage
  gossip trace "Hello World" -o dot | dot -Tsvg > trace.svg`,
		Args: wants("the id or the text of a message"),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case args[0] == "":
				return problem.Usagef("the id or the text of a message cannot be empty").
					WithHint("gossip get-messages NODE shows what a node holds")
			case !utf8.ValidString(args[0]):
				return problem.Usagef("the id or the text of a message must be UTF-8, and this one is not")
			}
			network, err := c.open()
			if err != nil {
				return err
			}
			traced, err := observe.Trace(cmd.Context(), network, args[0])
			if err != nil {
				return err
			}
			switch c.output {
			case outputJSON:
				return c.printJSON(traced)
			case outputDOT:
				state := network.State()
				color := func(node int) string { return render.Color(colorGroup(node, state)).String() }
				err = traced.WriteDOT(c.out, color)
			default:
				page := c.page(network.State())
				if err = traced.WriteText(page); err == nil && duplicates {
					err = traced.WriteDuplicates(page)
				}
			}
			for _, note := range traced.Notes() {
				c.note("%s", note)
			}
			return err
		},
	}
	cmd.Flags().BoolVar(&duplicates, "duplicates", false, "list also who sent it in vain")
	// This flag replaces the one that all commands share.
	format := human.ChoiceFlag(&c.output, outputTree, outputText, outputJSON, outputDOT)
	cmd.Flags().VarP(format, "output", "o", "tree, json or dot")
	registerCompletions(cmd, map[string]completer{"output": completeWords("tree", "json", "dot")})
	return cmd
}
