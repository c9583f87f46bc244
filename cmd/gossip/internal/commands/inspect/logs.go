package inspect

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/files/nodename"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

// logsOptions are the argument and flags of logs.
type logsOptions struct {
	node     int // 0 for all nodes
	follow   bool
	maxLines int // 0 for all lines
}

// NewLogs returns the command logs.
func NewLogs(c *running.Command) *cobra.Command {
	var opts logsOptions
	cmd := &cobra.Command{
		Use:   "logs [NODE]",
		Short: "Show the logs of one node or of all nodes",
		Long: `
Show the log of a node. Without a NODE, the logs of all nodes are merged in time order. Logs record events
such as lost links, faults, slow peers and repairs. The logs of a stopped network remain available until it
is started again.

With --follow, the command keeps printing new lines until you press Ctrl-C, and then exits with code 0.

With -o json, each line is printed as an object. A line that is not a log record, such as part of a stack
trace, has its content in the field "text":

  {"level":"WARN","msg":"link lost","node":3,"peer":7}
  {"node":3,"text":"..."}

` + exit.Status(exit.NotRunning, exit.NoSuchNode),
		Example: "  gossip logs 3\n  gossip logs -n 20 -f",
		Args:    syntax.Wants("[a node ID]"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			opts.node, err = nodeargs.ParseOptional(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runLogs(cmd.Context(), c, opts)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c)),
	}

	cmd.Flags().BoolVarP(&opts.follow, "follow", "f", false, "keep printing new log lines as they are written")
	cmd.Flags().VarP(flags.Int(&opts.maxLines, 0, 0, 1<<30), "lines", "n",
		"show only the last `N` lines; 0 shows all lines")
	return cmd
}

func runLogs(ctx context.Context, c *running.Command, opts logsOptions) error {
	const pollInterval = 200 * time.Millisecond
	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	for _, err := range stateDir.CopyLogs(ctx, c.Network) {
		c.Warn("some logs could not be fetched: %s", err.Error())
	}

	logs, err := observe.OpenLogs(stateDir, c.Network, opts.node)
	if err != nil {
		return err
	}
	names, _ := nodeargs.Names(c) // the logs are shown even if the state file is damaged, but then without names

	for isFirstRead := true; ; isFirstRead = false {
		lines, err := logs.Read()
		if err != nil {
			return err
		}
		if isFirstRead && opts.maxLines > 0 { // the limit does not apply to lines that are logged later
			lines = lines[max(0, len(lines)-opts.maxLines):]
		}
		showsNode := opts.node == 0 // the lines come from all nodes
		if err := printLog(c, names, showsNode, lines); err != nil {
			return err
		}

		if !opts.follow {
			return nil
		}
		if !wait.Sleep(ctx, pollInterval) { // interrupted
			return nil
		}
		stateDir.CopyLogs(ctx, c.Network) // if a host does not reply, a later pass fetches its lines
	}
}

// printLog prints log lines. With showsNode, each line of text begins with the name of its node.
func printLog(c *running.Command, names nodename.Table, showsNode bool, lines []observe.LogLine) error {
	p := c.Page()
	p.Label = names.Label

	for _, line := range lines {
		switch {
		case c.WantsJSON():
			if err := c.PrintJSON(line); err != nil {
				return err
			}
		case showsNode:
			c.Printf("%s | %s\n", p.FullName(line.Node), text.Printable(line.Text))
		default:
			c.Printf("%s\n", text.Printable(line.Text))
		}
	}
	return c.Out.Flush()
}
