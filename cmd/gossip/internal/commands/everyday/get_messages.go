package everyday

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

type getMessagesOptions struct {
	node        int
	which       string // wire.All, wire.Unread or wire.Read
	topic       string // the topic whose messages are shown; empty for all messages
	pathRepeats int    // how often -p was given
	allPaths    bool
	timeRepeats int // how often -t was given
}

// messageResult is a message in JSON.
type messageResult struct {
	wire.StoredMessage

	// Relays is always nil. It hides the field of the same name in StoredMessage, which only nodes need.
	Relays *int `json:"relays,omitempty"`
}

// NewGetMessages returns the command get-messages.
func NewGetMessages(c *running.Command) *cobra.Command {
	opts := getMessagesOptions{which: wire.All}
	cmd := &cobra.Command{
		Use:   "get-messages NODE [unread | read | all] [-p | -A] [-t]",
		Short: "Show a node's messages and the paths they took",
		Long: `
Show the messages that a node has received, in order of arrival. Each is listed with its paths: the nodes through
which its copies came. Add the word unread or read to see only those messages; the default is all.

Fetching a message marks it as read, until the node restarts. With --topic, only the messages of that topic are shown
and marked as read.

Repeat -p to choose the paths, and -t to choose the timestamp format:

  -p     shortest paths          -t     [13:05:59] after the text
  -pp    longest paths           -tt    [13:05:59 - 22/11/2026] after the text
  -ppp   shortest and longest    -ttt   date, time and zone before the text
  -A     all paths (default)

[details]
The timestamp is the time at which the first node (the origin) accepted the message, in the local time zone.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip get-messages 10
  gossip get-messages 6 -ppp
  gossip get-messages 4 unread -t
  gossip get-messages 4 unread --topic blocks
  gossip get-messages 4 -o json | jq -r '.messages[].text'`,
		Args: syntax.Wants("a node ID", "[unread, read or all]"),
		PreRunE: func(_ *cobra.Command, args []string) error {
			return opts.parse(c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runGetMessages(cmd.Context(), c, opts)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c), complete.Words(wire.Unread, wire.Read, wire.All)),
	}

	fs := cmd.Flags()
	fs.CountVarP(&opts.pathRepeats, "path", "p",
		"show only the shortest paths (-p), the longest (-pp), or both (-ppp)")
	fs.BoolVarP(&opts.allPaths, "all-paths", "A", false, "show all paths (the default)")
	fs.CountVarP(&opts.timeRepeats, "time", "t",
		"show each message's time (-t), time and date (-tt), or full timestamp (-ttt)")
	addTopicFlag(c, cmd, &opts.topic, "show only the messages of this `topic`")
	syntax.MarkExclusive(cmd, "path", "all-paths")
	return cmd
}

// parse reads the arguments, and checks the flags.
func (o *getMessagesOptions) parse(c *running.Command, args []string) (err error) {
	if o.node, err = nodeargs.Parse(c, args[0]); err != nil {
		return err
	}
	if len(args) > 1 {
		o.which = args[1]
	}

	switch {
	case o.which != wire.All && o.which != wire.Unread && o.which != wire.Read:
		return problem.Usagef("invalid filter %q: it must be unread, read or all", o.which).
			Offer("to show every message of the node", "get-messages", o.node, "all")
	case o.pathRepeats < 0 || o.pathRepeats > 3:
		return problem.Usagef("-p cannot be given %d times", o.pathRepeats).
			WithHint("-p shows the shortest paths, -pp the longest, -ppp both")
	case o.timeRepeats < 0 || o.timeRepeats > 3:
		return problem.Usagef("-t cannot be given %d times", o.timeRepeats).
			WithHint("-t shows the time, -tt the time and date, -ttt the full timestamp")
	}
	return nil
}

// selection returns which paths -p selects, as one of the constants of package wire.
func (o getMessagesOptions) selection() string {
	byCount := [...]string{wire.All, wire.Shortest, wire.Longest, wire.ShortestAndLongest}
	return byCount[o.pathRepeats]
}

func runGetMessages(ctx context.Context, c *running.Command, opts getMessagesOptions) error {
	network, err := c.Open(opts.node)
	if err != nil {
		return err
	}

	reply, isBehind, err := observe.Messages(ctx, network, opts.node, opts.which, opts.topic)
	if err != nil {
		return err
	}
	defer reply.Close()
	if isBehind { // deferred, so that the note follows the result
		defer c.Note("node %d has not caught up with its peers yet, so more messages may follow", opts.node)
	}

	if c.WantsJSON() {
		return opts.printJSON(ctx, c, reply)
	}

	count, err := opts.writeText(ctx, c.PageFor(network.Record()), reply)
	if err == nil && count == 0 {
		c.Inform("(no messages)")
	}
	return err
}

// printJSON prints the messages of a reply one at a time, because the reply can be very large.
func (o getMessagesOptions) printJSON(ctx context.Context, c *running.Command, reply *client.Reply) error {
	out := c.StreamJSON()
	out.Open(wire.MessagesReply{Node: o.node, Messages: []wire.StoredMessage{}})

	err := reply.EachMessage(ctx, func(m client.Message) {
		m.Paths = [][]int{} // out.Open needs an empty list; the selected paths follow
		out.Open(messageResult{StoredMessage: m.StoredMessage})
		for path := range m.SelectPaths(o.selection()) {
			out.Value(path)
		}
		out.Close()
	})

	if err == nil {
		out.End()
	}
	return err
}

// writeText writes the messages like the original Python program, and returns their number.
func (o getMessagesOptions) writeText(ctx context.Context, p text.Page, reply *client.Reply) (int, error) {
	p.Printf("Fetched %s messages from %s; showing %s path(s):\n", o.which, p.Name(o.node), o.selection())

	count := 0
	err := reply.EachMessage(ctx, func(m client.Message) {
		count++
		line := stamped(text.Printable(m.Text), time.Unix(0, m.TimeNS), o.timeRepeats)
		p.Printf("\n• %s%s\n", line, text.MessageSuffix(m.Topic, m.IsUrgent))
		for path := range m.SelectPaths(o.selection()) {
			p.Printf("  ↳ %s\n", strings.Join(observe.PathLines(p, path), "\n    "))
		}
	})
	return count, err
}

// stamped adds a timestamp to a text. count, the number of times that -t was given, selects the format.
func stamped(text string, at time.Time, count int) string {
	switch count {
	case 1:
		return text + at.Format(" [15:04:05]")
	case 2:
		return text + at.Format(" [15:04:05 - 02/01/2006]")
	case 3:
		return at.Format("Jan 02, 2006 - 15:04:05 (UTC-0700): ") + text
	}
	return text
}
