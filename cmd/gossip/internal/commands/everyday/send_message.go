package everyday

import (
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

const sendMessageHelp = `
Send a message to a node, which spreads it through the network. NODE is the ID of a node, such as 1. The command
returns as soon as a second node holds the message, and warns if no peer confirms that. Add --wait to wait until all
live nodes have it.

TEXT is any UTF-8 text of up to 1 MiB. Put -- before a text that looks like a flag.

With --wait, the command reports how long the message took to reach all live nodes, or the fraction of them that
--coverage gives. The default --timeout is extended for a long latency and for protocols with long timers. If a fault
has cut off too many nodes, the command fails at once, unless the fault has an end time or you give --timeout. A node
that dies without the message is named, and no longer counts.

With --relays R, each node may forward the message R times to each peer, so it arrives by R times as many paths.
This applies to flood, the default protocol.

If TEXT is -, each line of standard input is sent as a message, and blank lines are skipped. If a line cannot be sent,
the other lines are still sent, and the exit code is 1. No line is lost or repeated if restart-node
restarts NODE meanwhile. In a network with --retain, --wait checks only the messages that have not expired.

With --topic, only the nodes that subscribe to the topic store and forward the message, and --wait counts only them;
see gossip help subscribe.

With --urgent, the message overtakes ordinary messages wherever they queue behind an upload limit or a slow peer. It
also skips the batching delay (the protocol parameter linger).

`

// sendMessageOptions are the arguments and flags of send-message.
type sendMessageOptions struct {
	observe.PublishOptions
	node       int
	text       string
	readsInput bool // the messages are the lines of standard input

	waits bool                // --wait was given
	wait  observe.WaitOptions // the flags of the wait; with --wait, PublishOptions.Wait points to them
}

// NewSendMessage returns the command send-message.
func NewSendMessage(c *running.Command) *cobra.Command {
	var opts sendMessageOptions
	show := c.Progress()
	opts.wait = observe.WaitOptions{
		Coverage: 1,
		Progress: func(reached, live int) { show("reached %d of %s", reached, text.Amount(live, "node")) },
	}

	cmd := &cobra.Command{
		Use:   "send-message NODE TEXT | send-message NODE -",
		Short: "Send a message, or a stream of messages, to a node",
		Long: sendMessageHelp + exit.StatusWith(map[int]string{
			exit.GoalMissed: "goal not met: with --wait, the message reached too few nodes in time",
			exit.TimedOut:   "timeout: NODE itself did not respond, for example because it is paused",
		}, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip send-message 1 "Hello World"
  gossip send-message 8 banana --relays 3 --wait
  gossip send-message 1 -- "-x marks the spot"
  gossip send-message 1 banana --wait --coverage 99% --timeout 2s
  gossip send-message 1 "block 7" --topic blocks --wait
  gossip send-message 1 alarm --urgent
  seq 100000 | gossip send-message 1 - --wait`,
		Args: syntax.Wants("a node ID", "a message text"),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(c, cmd.Flags(), args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.readsInput {
				return runSendLines(cmd.Context(), c, opts.node, opts.PublishOptions)
			}
			return runSendMessage(cmd.Context(), c, opts.node, opts.text, opts.PublishOptions)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c)),
	}

	fs := cmd.Flags()
	fs.VarP(flags.Int(&opts.Relays, 1, 1, gossip.MaxRelays), "relays", "r",
		"with flood, how many times a node may forward the message to each peer, from 1 to 64")
	addTopicFlag(c, cmd, &opts.Topic, "send to the subscribers of this `topic` only")
	fs.BoolVar(&opts.IsUrgent, "urgent", false, "overtake the ordinary messages that wait on busy links")
	fs.BoolVar(&opts.waits, "wait", false, "wait until the message has reached the live nodes")
	fs.Var(&opts.wait.Coverage, "coverage",
		"with --wait, the `fraction` of live nodes that the message must reach, such as 99% or 0.99")
	fs.DurationVar(&opts.wait.Timeout, "timeout", 10*time.Second, "with --wait, the maximum time to wait")
	complete.Register(cmd, map[string]complete.Func{"coverage": complete.Words("100%", "99%", "90%", "50%")})
	return cmd
}

// parse reads the arguments, and checks the flags.
func (o *sendMessageOptions) parse(c *running.Command, given *pflag.FlagSet, args []string) (err error) {
	if o.node, err = nodeargs.Parse(c, args[0]); err != nil {
		return err
	}
	if err := syntax.CheckWait(given, o.waits, o.wait.Timeout); err != nil {
		return err
	}

	if o.waits {
		// An explicit --timeout has two effects: it is never extended, and the wait goes on even if a fault without an
		// end time cuts nodes off.
		hasTimeout := given.Changed("timeout")
		o.wait.Patient = !hasTimeout
		o.wait.AwaitsHeal = hasTimeout
		o.Wait = &o.wait
	}

	// The text "-" means standard input, unless it follows --, which makes it an ordinary message.
	o.text = args[1]
	dash := given.ArgsLenAtDash()                 // how many arguments precede --; -1 if there is no --
	hasTypedDash := slices.Contains(c.Args, "--") // the parser also gets a -- if the name of the node is like -3
	textFollowsDash := hasTypedDash && dash >= 0 && dash != len(args)
	o.readsInput = o.text == "-" && !textFollowsDash
	return observe.CheckText(o.text)
}

func runSendMessage(ctx context.Context, c *running.Command, node int, text string, opts observe.PublishOptions) error {
	network, err := c.Open(node)
	if err != nil {
		return err
	}

	noteIgnoredRelays(c, network.Record(), opts.Relays)

	opts.Note = printWaitNote(c)
	// The acceptance is printed at once, because the wait that follows may be long.
	opts.Accepted = func(holders int) error {
		defer netprint.NoteHolders(c, network.Record(), node, holders, "the message") // the warning follows the result
		if !c.WantsJSON() {
			c.Printf("Message sent to %s\n", c.PageFor(network.Record()).Name(node))
		}
		return c.Flush()
	}

	published, publishErr := observe.Publish(ctx, network, node, text, opts)
	c.EraseProgress()
	if published.ID == "" { // the node has not accepted the message
		return publishErr
	}

	// The result is also printed if the wait has failed.
	if err := c.PrintFor(network.Record(), published); err != nil {
		return err
	}
	return publishErr
}
