package gossiptest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// SingleNode is node 1 of a network in which the test plays all other nodes. It has had no event yet, not even
// Start. Time passes only if the test changes Now, or calls Elapse or FireWhenDue.
type SingleNode struct {
	*gossip.Node
	Now      time.Duration   // since the Unix epoch
	SetTimes []time.Duration // the due time of each SetTimer action so far, in the order of the actions

	t       testing.TB
	pending gossip.Timers                  // the timers that Elapse has yet to fire
	dueAt   map[gossip.Timer]time.Duration // the time to which each timer was last set
}

// NewSingleNode returns a node with the given peers. With a membership they are its contacts.
func NewSingleNode(t testing.TB, protocol *gossip.Protocol, peers ...gossip.NodeID) *SingleNode {
	t.Helper()
	node, err := gossip.New(gossip.Config{
		ID:       1,
		Peers:    new(gossip.PeerList(peers)),
		Protocol: protocol,
		Value:    1,
		Rand:     NewRand(),
		Examples: examplesOf(1),
	})
	require.NoError(t, err)
	return &SingleNode{Node: node, Now: startTime, t: t, dueAt: map[gossip.Timer]time.Duration{}}
}

// Do gives the node an event, and returns its Send actions.
func (s *SingleNode) Do(ev gossip.Event) (sent []gossip.Action) {
	for _, a := range MustStep(s.Node, s.Now, ev, nil) {
		switch a.Kind {
		case gossip.Send:
			sent = append(sent, a)
		case gossip.SetTimer:
			s.SetTimes = append(s.SetTimes, a.At)
			s.dueAt[a.Timer] = a.At
			s.pending.Set(a.At, a.Timer)
		}
	}
	return sent
}

// Publish publishes a message with the relay limit 1, and returns the Send actions.
func (s *SingleNode) Publish(text string) []gossip.Action {
	return s.Do(gossip.Event{Kind: gossip.Publish, Text: text, Relays: 1})
}

// Receive gives the node a packet, which must pass Check, and returns the Send actions.
func (s *SingleNode) Receive(from gossip.NodeID, p gossip.Packet) []gossip.Action {
	if err := s.Check(from, p); err != nil {
		s.t.Fatalf("the node refuses a packet of kind %v from node %d: %v", p.Kind, from, err)
	}
	return s.Do(gossip.Event{Kind: gossip.Receive, Peer: from, Packet: &p})
}

// DueAt returns the time to which the node has last set a timer.
func (s *SingleNode) DueAt(timer gossip.Timer) time.Duration { return s.dueAt[timer] }

// Fire fires a timer, whether it is due or not, and returns the Send actions.
func (s *SingleNode) Fire(timer gossip.Timer) []gossip.Action {
	return s.Do(gossip.Event{Kind: gossip.TimerFired, Timer: timer})
}

// FireWhenDue sets the clock to the time to which a timer was last set, and fires only that timer.
func (s *SingleNode) FireWhenDue(timer gossip.Timer) []gossip.Action {
	s.Now = s.DueAt(timer)
	return s.Fire(timer)
}

// Elapse lets time pass, fires all timers when they are due, and returns the Send actions.
func (s *SingleNode) Elapse(span time.Duration) (sent []gossip.Action) {
	end := s.Now + span
	for {
		at, isSet := s.pending.Next()
		if !isSet || at >= end {
			break
		}
		s.Now = max(s.Now, at)
		timer, _ := s.pending.Due(s.Now)
		sent = append(sent, s.Fire(timer)...)
	}
	s.Now = end
	return sent
}

// Receivers returns the receivers of the Send actions that carry a packet of a kind, in the order of the actions.
func Receivers(sent []gossip.Action, kind *gossip.PacketKind) (peers []gossip.NodeID) {
	for _, a := range sent {
		if a.Packet.Kind == kind {
			peers = append(peers, a.Peer)
		}
	}
	return peers
}
