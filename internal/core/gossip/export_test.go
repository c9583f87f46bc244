package gossip

import (
	"slices"
)

// The tests in package gossip_test need these. They are outside because package gossiptest imports this one.

const (
	SessionTimeout  = sessionTimeout
	PokeDelay       = pokeDelay
	MaxTurn         = maxTurn
	MaxBatchPackets = maxBatchPackets
	MaxBatchBytes   = maxBatchBytes
	TimerLinger     = timerLinger
	FirstCoreTimer  = firstCoreTimer
)

var MaxIdleReplies = maxIdleReplies

func (n *Node) LastSessionNumber() uint32 { return n.ensureSessions().lastNumber }
func (n *Node) ActiveSessions() int       { return len(n.ensureSessions().active) }
func (n *Node) QueuedPulls() int          { return len(n.ensureSessions().pullQueue) }

// LeaveSessionNumber returns the number of the first session that hands on messages after a Leave.
func (n *Node) LeaveSessionNumber() uint32 {
	active := n.ensureSessions().active
	return active[slices.IndexFunc(active, func(s session) bool { return s.isLeave })].number
}

func (s *Store) IndexLen() int            { return len(s.more.index.byOrigin) }
func (s *Store) ChunkCount() int          { return s.more.rest.Held() }
func (s *Store) Fingerprint() Fingerprint { return s.sortedKeys().fingerprint() }
