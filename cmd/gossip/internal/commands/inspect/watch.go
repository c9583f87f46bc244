package inspect

import (
	"context"
	"errors"
	"io"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
)

type watchOptions struct {
	wire.WatchRequest               // the kinds of event; if none is selected, all except views are shown
	duration          time.Duration // how long to watch; 0 means until Ctrl-C
}

// query returns which events the nodes are asked for.
func (o watchOptions) query() wire.WatchRequest {
	if o.WatchRequest == (wire.WatchRequest{}) {
		return wire.WatchRequest{
			Deliveries: true,
			Links:      true,
			Members:    true,
			State:      true,
			Estimates:  true,
			Tags:       true,
		}
	}
	return o.WatchRequest
}

// NewWatch returns the command watch.
func NewWatch(c *running.Command) *cobra.Command {
	var opts watchOptions
	cmd := &cobra.Command{
		Use:   "watch [--messages] [--links] [--members] [--state] [--tags] [flags]",
		Short: "Stream events from the running network",
		Long: `
Print events from the running network as they happen, one per line. Events include message deliveries, links going
up or down, and nodes that join, exit or come back. Each flag below selects a type of event. Without flags, all
types are shown except that of --views.

The command runs until you press Ctrl-C, the --for duration elapses or the network stops, and then exits
with code 0.

The command never slows the network down. If it cannot keep up, events are dropped, and a "missed" line reports how
many. The events of a new node may be missing for its first second.

With -o json, each event is an object. Its fields include:

  event    delivery, link, member, view, state, tag, estimate, model, missed
           or node
  time_ns  Unix time in nanoseconds
  from     in a delivery, the sender; absent at the origin
  repair   in a delivery, set if the node had to request the message
  missed   in a missed event, the number of events; absent if it is unknown
  state    in a node event: joined, back, ended or unreachable
  value    in a state event, the value, truncated to 200 characters
  kind     in a state event, the kind of key; absent if the key was deleted
  change   in a tag event: set, removed or expired; "peer" owns the tag

` + exit.Status(exit.NotRunning),
		Example: `  gossip watch
  gossip watch --state
  gossip watch --messages --for 10s -o json`,
		Args: syntax.Wants(),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("for") && opts.duration <= 0 {
				return problem.Usagef("--for must be positive, not %v", opts.duration).
					WithHint("omit --for to watch until Ctrl-C")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runWatch(cmd.Context(), c, opts)
		},
	}

	cmd.Flags().BoolVar(&opts.Deliveries, "messages", false, "show message deliveries")
	cmd.Flags().BoolVar(&opts.Links, "links", false, "show links going up or down")
	cmd.Flags().BoolVar(&opts.Members, "members", false,
		"show when a node marks a member as alive, suspect, dead or left")
	cmd.Flags().BoolVar(&opts.Views, "views", false,
		"show changes to each node's membership view (not shown by default)")
	cmd.Flags().BoolVar(&opts.State, "state", false, "show changes to the shared state")
	cmd.Flags().BoolVar(&opts.Tags, "tags", false, "show when a node sees a tag set, removed or expired")
	cmd.Flags().BoolVar(&opts.Estimates, "estimates", false,
		"show each new estimate of the mean (with a protocol such as pushsum), or test error (with learning)")
	cmd.Flags().DurationVar(&opts.duration, "for", 0, "stop watching after this time, such as 10s")
	return cmd
}

func runWatch(ctx context.Context, c *running.Command, opts watchOptions) error {
	network, err := c.Open()
	if err != nil {
		return err
	}

	if opts.duration > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, opts.duration)
		defer cancel()
	}

	c.Process.OnClosedPipe(nodecmd.PipeIsIgnored) // gossip watch | head is an ordinary way to end it
	rec := network.Record()
	err = observe.Watch(ctx, network, observe.WatchOptions{
		Query: opts.query(),
		Begun: func(nodes int, unreachable []int) { opts.noteStart(c, nodes, unreachable) },
		Tell:  func(events []observe.Event) error { return printEvents(c, rec, events) },
		Over:  func() { c.Inform("the network was stopped by another command") },
	})
	if errors.Is(err, syscall.EPIPE) { // the output is a closed pipe
		c.Out.Reset(io.Discard) // clear the writer's error, so that the last flush succeeds
		return nil
	}
	return err
}

func (o watchOptions) noteStart(c *running.Command, nodes int, unreachable []int) {
	until := "until Ctrl-C"
	if o.duration > 0 {
		until = "for " + o.duration.String()
	}
	c.Inform("watching %s of network %q %s", text.Count(nodes, "node"), c.Network, until)
	if len(unreachable) > 0 {
		c.Note("no response from %s", text.Nodes(unreachable))
	}
}

func printEvents(c *running.Command, rec record.Network, events []observe.Event) (err error) {
	page := c.PageFor(rec)
	for _, event := range events {
		event.Name = rec.File.Name(event.Node)
		event.IDInFile = rec.File.IDInFile(event.Node)
		if c.WantsJSON() {
			err = c.PrintJSON(event)
		} else {
			err = event.WriteText(page)
		}
		if err != nil {
			return err
		}
	}
	return c.Out.Flush()
}
