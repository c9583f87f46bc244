package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
	"gossip/topology"
)

// The load of a comparison.
const (
	textSize       = 64
	window         = 64      // messages of each client without a reply
	warmMessages   = 2000    // before anything is measured
	maxMessages    = 300_000 // of one measurement; two of them fit into the default store limit
	idleRate       = 100     // messages/s for latency: so few that they do not meet
	idleMessages   = 50
	arrivalTimeout = 10 * time.Second // for messages to arrive; lost ones are waited for as long
	lostAfter      = time.Second      // the same for a contender that loses messages instead of queueing them
	runTimeout     = time.Minute      // for one network of a contender
)

// A comparison measures contenders in turn, so that a change of the machine's speed affects all of them.
type comparison struct {
	home     cluster.StateDir // for networks of gossip
	graph    *topology.Graph
	runs     int
	loadTime time.Duration
	withIdle bool // it also measures the latency of the idle network

	budget     time.Duration // see options
	deliveries int
}

// A result has the figures of one contender in one run.
type result struct {
	loaded, idle load.Result
}

// compare returns the result of each run, by the name of the contender.
func (c comparison) compare(ctx context.Context, all []contender) (map[string][]result, error) {
	begin, messages := time.Now(), make(map[string]int)
	for _, who := range all {
		n, err := c.calibrate(ctx, who)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", who.name, err)
		}
		if c.deliveries > 0 {
			n = min(n, c.deliveries/c.graph.Len())
		}
		n = max(n, 1)
		note("%s gets %s", who.name, text.Count(n, "message"))
		messages[who.name] = n
	}
	results := make(map[string][]result)
	for run := range c.runs * steadyFactor {
		if run == c.runs {
			all = slices.DeleteFunc(slices.Clone(all), func(who contender) bool { return !who.isSteadied })
		}
		if len(all) > 0 && run > 0 && c.budget > 0 && time.Since(begin) > c.budget {
			note("the budget is used up after %s", text.Count(run, "repetition"))
			break
		}
		for _, who := range all {
			r, err := c.run(ctx, who, messages[who.name])
			if err != nil {
				return nil, fmt.Errorf("%s: %w", who.name, err)
			}
			note("run %d, %s: %s messages/s for %s s, %s relays per delivery", run+1, who.name,
				number(r.throughput(), 3), number(r.loaded.Seconds, 2), number(r.relays(), 3))
			results[who.name] = append(results[who.name], r)
		}
	}
	return results, nil
}

// calibrate returns how many messages keep a contender busy for about loadTime. A short load underestimates the
// throughput, so it tries longer ones until one has taken half of that time.
func (c comparison) calibrate(ctx context.Context, who contender) (messages int, err error) {
	if who.rate > 0 {
		return int(who.rate * c.loadTime.Seconds()), nil
	}
	messages = warmMessages
	err = c.withNetwork(ctx, who, func(ctx context.Context, net network) error {
		// The first load can take long for another reason than its size: the tree of plumtree forms.
		if _, err := load.Run(ctx, net, who.plan(messages), note); err != nil {
			return err
		}
		for ctx.Err() == nil {
			r, err := load.Run(ctx, net, who.plan(messages), note)
			if err != nil {
				return err
			}
			messages = int(min(max(r.MessagesPerS*c.loadTime.Seconds(), 1), maxMessages))
			if r.Seconds >= c.loadTime.Seconds()/2 || messages == maxMessages {
				break
			}
		}
		return nil
	})
	return messages, err
}

// run measures one contender once, in a new network.
func (c comparison) run(ctx context.Context, who contender, messages int) (r result, err error) {
	err = c.withNetwork(ctx, who, func(ctx context.Context, net network) (err error) {
		// First the network warms up: heaps grow, trees form.
		if _, err := load.Run(ctx, net, who.plan(min(warmMessages, messages/4+1)), note); err != nil {
			return err
		}
		if r.loaded, err = load.Run(ctx, net, who.plan(messages), note); err != nil || !c.withIdle {
			return err
		}
		idle := who.plan(idleMessages)
		idle.Rate = idleRate
		r.idle, err = load.Run(ctx, net, idle, note)
		return err
	})
	return r, err
}

// withNetwork starts a network of the contender, lets it settle, calls use, and stops it.
func (c comparison) withNetwork(ctx context.Context, who contender,
	use func(context.Context, network) error) error {
	ctx, cancel := context.WithTimeout(ctx, runTimeout)
	defer cancel()
	net, err := who.start(ctx, c.home, c.graph)
	if err != nil {
		return err
	}
	if wait.Sleep(ctx, who.settle) {
		err = use(ctx, net)
	}
	err = cmp.Or(ctx.Err(), err) // what was measured when the time was up is no result
	return errors.Join(err, net.Stop(context.WithoutCancel(ctx)))
}

// plan returns a load for the contender.
func (c contender) plan(messages int) load.Plan {
	p := load.Plan{Messages: messages, Size: textSize, Window: window, Rate: c.rate, Timeout: arrivalTimeout}
	if c.capacity > 0 {
		p.Timeout = lostAfter
	}
	return p
}

// throughput counts the messages per second that reached every node.
func (r result) throughput() float64 { return float64(r.loaded.Complete) / r.loaded.Seconds }

func (r result) delivered() float64       { return r.loaded.DeliveredFraction }
func (r result) relays() float64          { return r.loaded.RelaysPerDelivery }
func (r result) bytes() float64           { return r.loaded.BytesPerDelivery }
func (r result) loadedLatencyMS() float64 { return known(r.loaded.LatencyMS.P50) }
func (r result) idleLatencyMS() float64   { return known(r.idle.LatencyMS.P50) }

// cpuMicroseconds returns the CPU time of all nodes for one delivery.
func (r result) cpuMicroseconds() float64 {
	seconds := known(r.loaded.CPUSecondsPer1000) / 1000 * float64(r.loaded.Messages)
	return seconds * 1e6 / (r.loaded.DeliveriesPerS * r.loaded.Seconds)
}

// known returns NaN for a missing figure.
func known(figure *float64) float64 {
	if figure == nil {
		return math.NaN()
	}
	return *figure
}
