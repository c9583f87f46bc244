package scenario

import (
	"strconv"

	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// This file decides whether a point needs the features that keep queues short; see protocol.Param.ZeroWithoutQueues.

// setQueueDefaults turns these features off, unless they are given or copies can wait longer than a cycle.
func (s *Scenario) setQueueDefaults(setup *Setup, _ Combination) (err error) {
	messages := setup.messagesAtOnce()

	// gossip compare has more messages by default, but must have the parameters of gossip simulate with the same flags.
	if s.Command == settings.Compare && !s.IsGiven("messages") {
		messages = 1
	}

	canWait := setup.longestWait(messages) > setup.Protocol.RoundLength().Seconds()
	if !canWait {
		setup.Protocol, err = setup.Protocol.WithoutQueues()
	}
	return err
}

// messagesAtOnce returns how many messages a node may spread in one cycle.
func (s *Setup) messagesAtOnce() float64 {
	const spreadingCycles = 100 // for one message; a node needs far fewer, unless most of its contacts fail

	all := float64(s.Load.Count)
	if s.Load.Interval == 0 {
		return all
	}
	overlapping := spreadingCycles * float64(s.Protocol.RoundLength()) / s.Load.Interval
	return min(all, 1+overlapping)
}

// longestWait estimates in seconds how long a copy waits for a limited rate and for its processing, if a node sends
// some messages to all contacts of one cycle.
func (s *Setup) longestWait(messages float64) float64 {
	const headerBytes = 100 // the ID and the path of a copy, rounded up
	bytesPerContact := messages * float64(max(s.Load.Size, s.Load.UrgentSize)+headerBytes)

	var sending float64
	if upload := s.Upload.Slowest(); upload > 0 {
		sending = s.mostContacts() * bytesPerContact / float64(upload)
	}
	if bandwidth := s.Links.Bandwidth; bandwidth > 0 {
		sending = max(sending, bytesPerContact/float64(bandwidth))
	}
	return sending + s.Links.Processing.Longest().Seconds()
}

// mostContacts estimates to how many peers the busiest node sends copies in one cycle. These are the peers that it
// chooses, and those that pull from it. All nodes may pull from a hub.
func (s *Setup) mostContacts() float64 {
	others := float64(s.Topology.N - 1)
	fanout, err := strconv.ParseFloat(s.Protocol.Setting("fanout"), 64)
	if err != nil { // a user's protocol may send to all peers
		return others
	}
	chosen := min(fanout, others)

	isRegular := s.Topology.Kind == topology.Full || s.Topology.Kind == topology.Random
	switch {
	case s.Protocol.Setting(catalog.ModeParam) == "push":
		return chosen
	case isRegular || s.Protocol.HasMembership():
		return 2 * chosen
	}
	return chosen + others
}
