package realrun

import (
	"context"
	"slices"
	"time"

	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/real/client"
)

// traffic returns the packets of all nodes together. all is false if a node has fewer messages than given, if
// a link is still to come up, or if messages wait for an upload or a timer.
func (p *processes) traffic(ctx context.Context, messages int) (sum wire.Traffic, all bool, err error) {
	for _, c := range p.clients {
		s, err := request(ctx, c.Identity().Node, c.Status)
		if s.Pending {
			p.pendingAt = time.Now()
		}
		isBusy := s.Pending || s.Uploading > 0 || s.Timers > 0 && p.hasShortTimers() ||
			slices.ContainsFunc(s.Peers, p.isConnecting)
		lacksMessages := s.Messages < messages && p.counts(c.Identity().Node)
		if err != nil || lacksMessages || isBusy {
			return sum, false, err
		}
		sum.RelaysSent += s.Traffic.RelaysSent
		sum.RelaysReceived += s.Traffic.RelaysReceived
		sum.ControlSent += s.Traffic.ControlSent
	}
	return sum, true, nil
}

// hasShortTimers reports whether the protocol sets timers only in reaction to packets, and for a short time. The
// network is then not quiet before they have fired, as in the simulator.
func (p *processes) hasShortTimers() bool {
	_, cycles := p.Protocol.Interval()
	return !cycles && !p.Protocol.Info().Waits
}

// isConnecting reports whether a link is down although both nodes answer and nothing separates them.
func (p *processes) isConnecting(link wire.PeerStatus) bool {
	return link.Link == wire.LinkDown && !link.Separated &&
		slices.ContainsFunc(p.clients, func(c *client.Client) bool { return c.Identity().Node == link.ID })
}

// waitQuiet waits until nodes send no more relays, and no control packets except those of cycles. If
// delivery is guaranteed, it also waits until all nodes have the messages.
func (p *processes) waitQuiet(ctx context.Context, messages int) error {
	if p.Protocol.GivesUpAfter() > 0 {
		if err := p.waitRepaired(ctx, messages); err != nil || p.expired {
			return err
		}
	}
	reliable := !p.Network.LosesPackets() && len(p.Faults) == 0
	_, cycles := p.Protocol.Interval()
	guaranteed, awaited := p.Protocol.Info().Reliable, messages
	if !guaranteed || !reliable && !cycles {
		awaited = 0
	}
	var last wire.Traffic
	quiet := time.Now()
	return p.poll(ctx, func() (bool, error) {
		askedAt := time.Now() // the answers say nothing about a later time
		now, all, err := p.traffic(ctx, awaited)
		if all && err == nil && awaited < messages {
			all, err = p.hasStoppedSpreading(ctx, messages)
		}
		relaying := now.RelaysSent != last.RelaysSent || reliable && now.RelaysSent > now.RelaysReceived
		controlling := !cycles && now.ControlSent != last.ControlSent
		if !all || relaying || controlling {
			last, quiet = now, time.Now()
		}
		overdue := askedAt.Sub(quiet) - p.quietTime()
		if err != nil || overdue < 0 {
			return false, err
		}
		mayBeLate := !reliable && (!cycles || now.RelaysSent > now.RelaysReceived)
		if mayBeLate && overdue < min(maxLateness, p.timeout/4) {
			_, all, err = p.traffic(ctx, messages)
		}
		return all, err
	})
}

// maxLateness is how much longer a run with losses or faults waits while a node lacks a message. The counts do not
// tell a lost packet from one that a busy machine delays.
const maxLateness = time.Second

// hasStoppedSpreading reports whether all nodes have the messages, or no node can still pass one on. A pause in
// the relays does not show that: a rumor backs off during a fault, announcements are no relays, and a membership
// takes seconds to restore the links on which nodes reconcile.
func (p *processes) hasStoppedSpreading(ctx context.Context, messages int) (bool, error) {
	var nodes []wire.Status
	for _, c := range p.clients {
		s, err := request(ctx, c.Identity().Node, c.Status)
		if err != nil {
			return false, err
		}
		nodes = append(nodes, s)
	}
	if !slices.ContainsFunc(nodes, func(s wire.Status) bool { return s.Messages < messages && p.counts(s.Node) }) {
		return true, nil
	}
	network, hasMembership := p.running.Record(), p.Protocol.HasMembership()
	links := network.LinkModel()
	reconciles := hasMembership && p.Protocol.Info().Reliable && p.hasOutages()
	for _, from := range nodes {
		for _, to := range nodes {
			isAhead := from.Messages > to.Messages && p.counts(from.Node) && p.counts(to.Node)
			if offers := from.Spreading || reconciles && isAhead; !offers || from.Node == to.Node {
				continue
			}
			isPeer := slices.ContainsFunc(from.Peers, func(link wire.PeerStatus) bool { return link.ID == to.Node })
			way := links.Conditions(from.Node-1, to.Node-1)
			if (isPeer || hasMembership) && !way.Drops() && way.Loss < 1 {
				return false, nil
			}
		}
	}
	return true, nil
}

func (p *processes) hasOutages() bool {
	return slices.ContainsFunc(p.Faults, func(c fault.Change) bool { return slices.Contains(fault.Outages(), c.Kind) })
}

// waitRepaired waits until all nodes have the messages, or the protocol has given up on them.
func (p *processes) waitRepaired(ctx context.Context, messages int) error {
	var relays int64
	relayedAt := time.Now()
	return p.poll(ctx, func() (bool, error) {
		p.pendingAt = time.Now() // the default timeout must not end the repair
		_, all, err := p.traffic(ctx, messages)
		if all || err != nil {
			return all, err
		}
		now, isIdle, err := p.traffic(ctx, 0)
		if !isIdle || now.RelaysReceived != relays {
			relays, relayedAt = now.RelaysReceived, time.Now()
		}
		return time.Since(relayedAt) >= p.Protocol.GivesUpAfter(), err
	})
}

// quietTime returns how long no relay must be sent until we expect no more. A packet may linger or be on its
// way, and nodes may pause for their longest interval. If delivery is guaranteed, waitQuiet counts the
// messages instead.
func (p *processes) quietTime() time.Duration {
	slowest, lag := 1.0, time.Duration(0)
	for _, c := range p.Faults {
		slowest, lag = max(slowest, c.Factor), max(lag, c.Delay)
	}
	quiet := 60*time.Millisecond + time.Duration(slowest*float64(p.Network.LongestLatency()))
	quiet += p.Protocol.Linger() + lag
	if rate := p.Network.Uploads.Slowest(); rate > 0 {
		const controlBytes = 4 << 10 // announcements and requests that may wait for the upload
		quiet += controlBytes * time.Second / time.Duration(rate)
	}
	_, cycles := p.Protocol.Interval()
	if !cycles || p.Protocol.Info().Reliable {
		return quiet
	}
	maxInterval := p.Protocol.MaxInterval()
	return quiet + maxInterval + maxInterval/5
}

// meanTolerance is the fraction of the mean by which an estimate may be off.
const meanTolerance = 1e-6
