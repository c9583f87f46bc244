package everyday

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/live/load"
	"gossip/internal/live/observe"
)

// sendLines reports the refusals and the summary of send-message NODE -, which sends the lines of standard input.
type sendLines struct {
	c       *running.Command
	name    string   // the name of the node, in the node's color
	reasons []string // the reasons for up to maxRefusalsShown refused lines, each with its line number
}

// runSendLines sends each line of standard input to a node. With opts.Wait, it then waits until enough nodes
// have them.
func runSendLines(ctx context.Context, c *running.Command, to int, opts observe.PublishOptions) error {
	network, err := c.Open(to)
	if err != nil {
		return err
	}

	noteIgnoredRelays(c, network.Record(), opts.Relays)

	l := &sendLines{c: c, name: c.PageFor(network.Record()).Name(to)}
	show := c.Progress()
	sent, streamErr := load.Lines(ctx, c.In, network, to, load.LineOptions{
		Relays:   opts.Relays,
		Topic:    opts.Topic,
		IsUrgent: opts.IsUrgent,
		Wait:     opts.Wait,
		Note:     printWaitNote(c),
		Refused:  l.reportRefusal,
		Sent:     l.printSummary,
		Shown: func(accepted, perSecond int) {
			show("%s sent to %s (%s/s)", text.Count(accepted, "message"), l.name, text.Thousands(perSecond))
		},
	})
	c.EraseProgress()
	if sent.Node == 0 { // the node could not be reached
		return streamErr
	}

	netprint.NoteHolders(c, network.Record(), to, sent.Holders, "some of the messages")
	if err := c.PrintFor(network.Record(), sent); err != nil {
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
	if !l.c.WantsJSON() {
		l.c.EraseProgress()
		fmt.Fprintf(l.c.Err, "refused: %s\n", text.Printable(reason))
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
	if !l.c.WantsJSON() {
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
	l.c.EraseProgress()
	if !l.c.WantsJSON() {
		l.c.Printf("%s\n", l.summary(sent))
	}
	return l.c.Flush()
}

func (l *sendLines) summary(sent load.Sent) string {
	accepted := text.Count(sent.Accepted, "message")
	sentence := fmt.Sprintf("%s sent to %s in %.2f s", accepted, l.name, sent.Seconds)
	if sent.Refused > 0 {
		sentence += fmt.Sprintf(", %s refused", text.Thousands(sent.Refused))
	}
	return sentence
}

// noteIgnoredRelays warns if the protocol of the network has no use for the value of --relays.
func noteIgnoredRelays(c *running.Command, rec record.Network, relays int) {
	if protocol := rec.ProtocolInfo(); relays > 1 && !protocol.RelaysDuplicates {
		c.Warn("--relays has no effect with protocol %s: the relay limit applies only to protocol flood",
			protocol.Name)
	}
}

// printWaitNote returns a function that prints a note in place of the line that shows the progress of a wait.
func printWaitNote(c *running.Command) func(note.Note) {
	return func(n note.Note) {
		c.EraseProgress()
		c.PrintNotes(n)
	}
}
