package runspec

import (
	"errors"
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// Validate reports the first thing that is wrong with the config.
func (c Config) Validate() error {
	if c.Graph == nil || c.Graph.Len() == 0 || c.Protocol == nil {
		return errors.New("a simulation needs a non-empty graph and a protocol")
	}
	n := c.Graph.Len()

	for i, m := range c.Messages {
		isOutOfOrder := i > 0 && m.At < c.Messages[i-1].At
		switch {
		case m.Origin < 1 || m.Origin > n:
			return fmt.Errorf("message %d originates at node %d, but node IDs range from 1 to %d",
				i+1, m.Origin, n)
		case m.Relays > gossip.MaxRelays:
			return fmt.Errorf("message %d has a relay limit of %d; the maximum is %d",
				i+1, m.Relays, gossip.MaxRelays)
		case m.At < 0 || isOutOfOrder:
			return fmt.Errorf("message %d is out of order: times must be ascending and not negative", i+1)
		}
	}
	for i, w := range c.Writes {
		if err := w.Check(n); err != nil {
			return fmt.Errorf("write %d: %w", i+1, err)
		}
	}

	if err := c.validateTopic(); err != nil {
		return err
	}
	if c.Warmup != 0 && (c.Warmup < 0 || c.Warmup >= len(c.Messages)) {
		return fmt.Errorf("cannot use %d of %d messages for the warm-up", c.Warmup, len(c.Messages))
	}
	if err := c.validateEvictions(); err != nil {
		return err
	}

	if c.Values != nil && len(c.Values) != n {
		return fmt.Errorf("there are %d values for %d nodes", len(c.Values), n)
	}
	needsZones := c.Zones != nil || c.Network.Between != (link.Latency{})
	if needsZones && len(c.Zones) != n {
		return fmt.Errorf("zones are given for %d of %d nodes", len(c.Zones), n)
	}
	if c.Error < 0 || c.Until < 0 || (c.Settle != nil && *c.Settle < 0) {
		return errors.New("the error bound, time limit and settle time cannot be negative")
	}
	return validateLinks(c.Network, c.Rounds)
}

func (c Config) validateTopic() error {
	for _, id := range c.Subscribers {
		if id < 1 || id > c.Graph.Len() {
			return fmt.Errorf("node %d subscribes, but node IDs range from 1 to %d", id, c.Graph.Len())
		}
	}
	for i, m := range c.Messages {
		if !c.Subscribes(m.Origin) {
			return fmt.Errorf("message %d originates at node %d, which does not subscribe", i+1, m.Origin)
		}
	}

	if c.Topic == "" && c.Subscribers == nil {
		return nil
	}
	return gossip.CheckTopic(c.Topic)
}

func validateLinks(n link.Settings, r settings.Rounds) error {
	if err := n.Validate(); err != nil {
		return err
	}
	if n.Bandwidth < 0 || r.ConnectionLimit < 0 || r.Hunt < 0 {
		return errors.New("bandwidth, connection limit and hunt cannot be negative")
	}

	if !r.Synchronous {
		if r.ConnectionLimit > 0 || r.Hunt > 0 {
			return errors.New("a connection limit and hunting apply only to the synchronous model")
		}
		return nil
	}

	if n.HasDelays() {
		return errors.New("latency and bandwidth do not apply to the synchronous model")
	}
	if r.Hunt > 0 && r.ConnectionLimit == 0 {
		return errors.New("hunt needs a connection limit: without one, no contact is rejected")
	}
	return nil
}

func (c Config) validateEvictions() error {
	n := c.Graph.Len()
	if len(c.Evictions) > 0 && !c.Protocol.Membership().KeepsTokens() {
		return errors.New("evictions need a membership with tokens")
	}
	for i, e := range c.Evictions {
		if e.At < 0 || min(e.Node, e.Member) < 1 || max(e.Node, e.Member) > n {
			return fmt.Errorf("eviction %d needs a time that is not negative, and node IDs from 1 to %d", i+1, n)
		}
	}
	return nil
}

// Check reports what is wrong with the write in a run of n nodes.
func (w Write) Check(n int) error {
	if w.Node < 1 || w.Node > n || w.At < 0 {
		return fmt.Errorf("a write needs a node ID from 1 to %d and a time that is not negative", n)
	}
	return w.Write.Check()
}
