package cli

import (
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/files/nodename"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

func newLogsCommand(c *cli) *cobra.Command {
	var follow bool
	var maxLines int // 0 for all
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

` + exitStatus(exitNotRunning, exitNoSuchNode),
		Example: "  gossip logs 3\n  gossip logs -n 20 -f",
		Args:    wants("[a node ID]"),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			node := 0 // all of them
			if len(args) > 0 {
				if node, err = c.parseNode(args[0]); err != nil {
					return err
				}
			}
			stateDir, err := c.findStateDir()
			if err != nil {
				return err
			}
			for _, err := range stateDir.CopyLogs(cmd.Context(), c.network) {
				c.note("warning: some logs could not be fetched: %s", text.Printable(err.Error()))
			}
			logs, err := observe.OpenLogs(stateDir, c.network, node)
			if err != nil {
				return err
			}
			names, _ := c.nodeNames() // logs are also wanted if the state file is damaged
			for {
				lines, err := logs.Read()
				if err != nil {
					return err
				}
				if maxLines > 0 {
					lines = lines[max(0, len(lines)-maxLines):]
					maxLines = 0 // show all that is logged from now on
				}
				err = printLog(c, names, node == 0, lines)
				if err != nil || !follow || !wait.Sleep(cmd.Context(), 200*time.Millisecond) {
					return err
				}
				stateDir.CopyLogs(cmd.Context(), c.network) // the lines of a silent host come later
			}
		},
		ValidArgsFunction: completeFirst(c.completeNodes),
	}
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "keep printing new log lines as they are written")
	cmd.Flags().VarP(flags.Int(&maxLines, 0, 0, 1<<30), "lines", "n",
		"show only the last `N` lines; 0 shows all lines")
	return cmd
}

// printLog prints lines; if named is true, each with the name of its node.
func printLog(c *cli, names nodename.Table, named bool, lines []observe.LogLine) error {
	p := c.page()
	p.Label = names.Label
	for _, line := range lines {
		switch {
		case c.wantsJSON():
			if err := c.printJSON(line); err != nil {
				return err
			}
		case named:
			c.printf("%s | %s\n", p.FullName(line.Node), text.Printable(line.Text))
		default:
			c.printf("%s\n", text.Printable(line.Text))
		}
	}
	return c.out.Flush()
}
