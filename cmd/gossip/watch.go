package main

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/human"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

type watchOptions struct {
	wire.WatchRequest               // none means all but views
	duration          time.Duration // 0: until Ctrl-C
}

// query returns which events the nodes are asked for.
func (o watchOptions) query() wire.WatchRequest {
	if o.WatchRequest == (wire.WatchRequest{}) {
		return wire.WatchRequest{Deliveries: true, Links: true, Members: true, State: true, Estimates: true}
	}
	return o.WatchRequest
}

func newWatchCommand(c *cli) *cobra.Command {
	var opts watchOptions
	cmd := &cobra.Command{
		Use:   "watch [--messages] [--links] [--members] [--state] [--for DURATION]",
		Short: "Show deliveries, keys, links and suspicions live",
		Long: `
Show what happens in the network, a line for each event: first arrivals of messages, links that come up or
go down, nodes that end, come back or join, what nodes with a membership think of each other, new
values of keys, and new estimates of a mean. Flags choose some of these.
Events that come within 20 ms are put in the order of time.

It ends with Ctrl-C, after the time of --for, or when the network stops; the exit code is then 0.

New nodes are looked for every second; what happened at a node before that is not shown. A watcher that
cannot keep up does not slow the network: it misses events, and the line "missed" says how many.

In JSON, "event" is delivery, link, member, view, state, estimate, missed or node,
and time_ns is Unix time. A delivery has no "from" at
the origin, and "repair" if the node had to ask for the message. "state" of a node is joined, back or ended.
A "value" has at most 200 characters, and a deleted key has no "kind".

` + exitStatus(exitNotRunning),
		Example: `  gossip watch
  gossip watch --state
  gossip watch --messages --for 10s -o json`,
		Args: wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.duration < 0 || opts.duration == 0 && cmd.Flags().Changed("for") {
				return problem.Usagef("--for must be more than 0").
					WithHint("without it the watch goes on until Ctrl-C")
			}
			return runWatch(cmd.Context(), c, opts)
		},
	}
	cmd.Flags().BoolVar(&opts.Deliveries, "messages", false, "show deliveries of messages")
	cmd.Flags().BoolVar(&opts.Links, "links", false, "show changes of links")
	cmd.Flags().BoolVar(&opts.Members, "members", false,
		"show who is considered alive, suspect, dead or left")
	cmd.Flags().BoolVar(&opts.Views, "views", false, "show each new view of a membership; not by default")
	cmd.Flags().BoolVar(&opts.State, "state", false, "show changes of the shared state")
	cmd.Flags().BoolVar(&opts.Estimates, "estimates", false, "show each new estimate of pushsum or averaging")
	cmd.Flags().DurationVar(&opts.duration, "for", 0, "end after this time")
	return cmd
}

func runWatch(ctx context.Context, c *cli, opts watchOptions) error {
	network, err := c.open()
	if err != nil {
		return err
	}
	if opts.duration > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, opts.duration)
		defer cancel()
	}
	// Without this, SIGPIPE would end the process when the output is closed. Now the write fails instead.
	pipe := make(chan os.Signal, 1)
	signal.Notify(pipe, syscall.SIGPIPE)
	defer signal.Stop(pipe)

	page := c.page(network.State())
	err = observe.Watch(ctx, network, observe.WatchOptions{
		Query: opts.query(),
		Begun: func(nodes int, unreachable []int) { opts.noteStart(c, nodes, unreachable) },
		Tell:  func(events []observe.Event) error { return printEvents(c, page, events) },
		Over:  func() { c.note("the network was stopped by another command") },
	})
	if errors.Is(err, syscall.EPIPE) {
		c.out.Reset(io.Discard) // forgets the error
		return nil
	}
	return err
}

func (o watchOptions) noteStart(c *cli, nodes int, unreachable []int) {
	until := "until Ctrl-C"
	if o.duration > 0 {
		until = "for " + o.duration.String()
	}
	c.note("watching %s of network %q %s", human.Count(nodes, "node"), c.network, until)
	if len(unreachable) > 0 {
		c.note("note: no answer from %s", human.Nodes(unreachable))
	}
}

func printEvents(c *cli, page human.Page, events []observe.Event) (err error) {
	for _, event := range events {
		if c.wantsJSON() {
			err = c.printJSON(event)
		} else {
			err = event.WriteText(page)
		}
		if err != nil {
			return err
		}
	}
	return c.out.Flush()
}
