package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/live/load"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

const sendMessageHelp = `
Send a message to a node, which spreads it through the network. NODE is the ID of a node, such as 1. The command
returns as soon as a second node holds the message, and warns if no peer confirms that. Add --wait to wait until all
live nodes have it.

TEXT is any UTF-8 text of up to 1 MiB. Put -- before a text that begins with a hyphen.

With --wait, the command reports how long the message took to reach all live nodes, or the fraction of them that
--coverage gives. The default --timeout is extended for a long latency and for protocols with long timers. If a fault
has cut off too many nodes, the command fails at once, unless the fault has an end time or you give --timeout.

With --relays R, each node may forward the message R times to each peer, so it arrives by R times as many paths.
This applies to flood, the default protocol.

If TEXT is -, each line of standard input is sent as a message, and blank lines are skipped. If a line cannot be sent,
the other lines are still sent, and the exit code is 1. No line is lost or repeated if restart-node
restarts NODE meanwhile.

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
	wait  observe.WaitOptions // with --wait, PublishOptions.Wait points to it
}

func newSendMessageCommand(c *cli) *cobra.Command {
	var opts sendMessageOptions
	show := c.progress()
	opts.wait = observe.WaitOptions{
		Coverage: 1,
		Progress: func(reached, live int) { show("reached %d of %s", reached, text.Amount(live, "node")) },
	}

	cmd := &cobra.Command{
		Use:   "send-message NODE TEXT | send-message NODE -",
		Short: "Send a message, or a stream of messages, to a node",
		Long: sendMessageHelp + exitStatusWith(map[int]string{
			exitGoal:     "goal not met: with --wait, the message reached too few nodes in time",
			exitTimedOut: "timeout: NODE itself did not respond, for example because it is paused",
		}, exitNotRunning, exitNoSuchNode),
		Example: `  gossip send-message 1 "Hello World"
  gossip send-message 8 banana --relays 3 --wait
  gossip send-message 1 -- "-5 degrees"
  gossip send-message 1 banana --wait --coverage 99% --timeout 2s
  gossip send-message 1 "block 7" --topic blocks --wait
  gossip send-message 1 alarm --urgent
  seq 100000 | gossip send-message 1 - --wait`,
		Args: wants("a node ID", "a message text"),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(c, cmd.Flags(), args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.readsInput {
				return runSendLines(cmd.Context(), c, opts.node, opts.PublishOptions)
			}
			return runSendMessage(cmd.Context(), c, opts.node, opts.text, opts.PublishOptions)
		},
		ValidArgsFunction: completeByPosition(c.completeNodes),
	}

	fs := cmd.Flags()
	fs.VarP(flags.Int(&opts.Relays, 1, 1, gossip.MaxRelays), "relays", "r",
		"with flood, how many times a node may forward the message to each peer, from 1 to 64")
	c.addTopicFlag(cmd, &opts.Topic, "send to the subscribers of this `topic` only")
	fs.BoolVar(&opts.IsUrgent, "urgent", false, "overtake the ordinary messages that wait on busy links")
	fs.BoolVar(&opts.waits, "wait", false, "wait until the message has reached the live nodes")
	fs.Var(&opts.wait.Coverage, "coverage",
		"with --wait, the `fraction` of live nodes that the message must reach, such as 99% or 0.99")
	fs.DurationVar(&opts.wait.Timeout, "timeout", 10*time.Second, "with --wait, the maximum time to wait")
	registerCompletions(cmd, map[string]completer{"coverage": completeWords("100%", "99%", "90%", "50%")})
	return cmd
}

// parse reads the arguments, and checks the flags.
func (o *sendMessageOptions) parse(c *cli, given *pflag.FlagSet, args []string) (err error) {
	if o.node, err = c.parseNode(args[0]); err != nil {
		return err
	}
	if err := checkWait(given, o.waits, o.wait.Timeout); err != nil {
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
	dash := given.ArgsLenAtDash() // how many arguments precede --; -1 if there is no --
	textFollowsDash := dash >= 0 && dash != len(args)
	o.readsInput = o.text == "-" && !textFollowsDash
	return observe.CheckText(o.text)
}

func runSendMessage(ctx context.Context, c *cli, node int, text string, opts observe.PublishOptions) error {
	network, err := c.open(node)
	if err != nil {
		return err
	}

	c.noteIgnoredRelays(network.Record(), opts.Relays)

	opts.Note = c.printNote
	// The acceptance is printed at once, because the wait that follows may be long.
	opts.Accepted = func(holders int) error {
		defer c.noteHolders(network.Record(), node, holders, "the message") // the warning follows the result
		if !c.wantsJSON() {
			c.printf("Message sent to %s\n", c.page(network.Record()).Name(node))
		}
		return c.flush()
	}

	published, publishErr := observe.Publish(ctx, network, node, text, opts)
	c.eraseProgress()
	if published.ID == "" { // the node has not accepted the message
		return publishErr
	}

	// The result is also printed if the wait has failed.
	if err := c.print(published, network.Record()); err != nil {
		return err
	}
	return publishErr
}

// noteIgnoredRelays warns if the protocol of the network has no use for the value of --relays.
func (c *cli) noteIgnoredRelays(rec record.Network, relays int) {
	if protocol := rec.ProtocolInfo(); relays > 1 && !protocol.RelaysDuplicates {
		c.warn("--relays has no effect with protocol %s: the relay limit applies only to protocol flood",
			protocol.Name)
	}
}

// noteHolders warns if no peer has confirmed the data that a node has accepted. holders is the number of nodes that
// are known to store the data. The argument what is the warning's name for the data, such as "the message".
func (c *cli) noteHolders(rec record.Network, node, holders int, what string) {
	isOnlyHolder := holders == 1
	if !isOnlyHolder {
		return
	}

	risk := "dies"
	if rec.Durable {
		risk = "loses its journal"
	}
	c.warn("no peer has confirmed %s, which may be lost if %s%d %s", what, text.NodePrefix, node, risk)
}

// sendLines reports the refusals and the summary of send-message NODE -, which sends the lines of standard input.
type sendLines struct {
	c       *cli
	name    string   // the name of the node, in the node's color
	reasons []string // the reasons for up to maxRefusalsShown refused lines, each with its line number
}

// runSendLines sends each line of standard input to a node. With opts.Wait, it then waits until enough nodes
// have them.
func runSendLines(ctx context.Context, c *cli, to int, opts observe.PublishOptions) error {
	network, err := c.open(to)
	if err != nil {
		return err
	}

	c.noteIgnoredRelays(network.Record(), opts.Relays)

	l := &sendLines{c: c, name: c.page(network.Record()).Name(to)}
	show := c.progress()
	sent, streamErr := load.Lines(ctx, c.in, network, to, load.LineOptions{
		Relays:   opts.Relays,
		Topic:    opts.Topic,
		IsUrgent: opts.IsUrgent,
		Wait:     opts.Wait,
		Note:     c.printNote,
		Refused:  l.reportRefusal,
		Sent:     l.printSummary,
		Shown: func(accepted, perSecond int) {
			show("%s sent to %s (%s/s)", text.Count(accepted, "message"), l.name, text.Thousands(perSecond))
		},
	})
	c.eraseProgress()
	if sent.Node == 0 { // the node could not be reached
		return streamErr
	}

	c.noteHolders(network.Record(), to, sent.Holders, "some of the messages")
	if err := c.print(sent, network.Record()); err != nil {
		return err
	}
	return l.finalError(sent.Refused, streamErr)
}

// maxRefusalsShown is how many refused lines are reported one by one.
const maxRefusalsShown = 10

// reportRefusal reports a refused line at once, since a stream may go on for hours. With -o json, it only records
// the reason for finalError.
func (l *sendLines) reportRefusal(line int, why error) {
	if len(l.reasons) == maxRefusalsShown {
		return
	}

	reason := fmt.Sprintf("line %d: %v", line, why)
	l.reasons = append(l.reasons, reason)
	if !l.c.wantsJSON() {
		l.c.eraseProgress()
		fmt.Fprintf(l.c.err, "refused: %s\n", text.Printable(reason))
	}
}

// finalError returns the error of the command. refused counts the refused lines, and streamErr is the error, if any,
// that ended the stream or the wait early.
func (l *sendLines) finalError(refused int, streamErr error) error {
	if refused == 0 {
		return streamErr
	}
	refusals := text.CountWere(refused, "line") + " refused"

	// In text output, reportRefusal has already printed the reasons. Only their count is left to report, and streamErr
	// takes precedence over it.
	if !l.c.wantsJSON() {
		if streamErr != nil {
			return streamErr
		}
		return errors.New(refusals)
	}

	// With -o json, this error is the only report of the reasons.
	refusals += ": " + strings.Join(l.reasons, "; ")
	if streamErr != nil {
		return fmt.Errorf("%w; %s", streamErr, refusals)
	}
	return errors.New(refusals)
}

// printSummary prints how many messages were sent. It is called before the wait for their delivery begins.
func (l *sendLines) printSummary(sent load.Sent) error {
	l.c.eraseProgress()
	if !l.c.wantsJSON() {
		l.c.printf("%s\n", l.summary(sent))
	}
	return l.c.flush()
}

func (l *sendLines) summary(sent load.Sent) string {
	accepted := text.Count(sent.Accepted, "message")
	sentence := fmt.Sprintf("%s sent to %s in %.2f s", accepted, l.name, sent.Seconds)
	if sent.Refused > 0 {
		sentence += fmt.Sprintf(", %s refused", text.Thousands(sent.Refused))
	}
	return sentence
}
