package node

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"time"
	"unicode/utf8"

	"gossip/internal/catalog"
	"gossip/internal/gossip"
	"gossip/internal/journal"
	"gossip/internal/sample"
	"gossip/internal/wire"
)

// driver passes events to the protocol core and carries out its actions. It holds everything that changes
// while a node runs. Node.mu guards it: see Node.do.
type driver struct {
	cfg         Config
	core        *gossip.Node
	protocol    gossip.ProtocolInfo
	params      []wire.Param
	peers       peerList // ascending by id; the core has a pointer to it, unless there is an overlay
	overlay     *overlay // nil without a membership
	sampler     sample.Sampler
	clock       clock
	timers      gossip.Timers
	alarm       *time.Timer // calls fireTimers when the first timer is due
	repairLog   *time.Timer // calls logRepaired
	repaired    int         // counts the messages that reconciliation has brought since the last logRepaired
	parser      *wire.Parser
	firstUnread int // clients have read all messages before this position in the store
	dropped     int // counts the relays that were too long for a line
	traffic     wire.Traffic
	counts      wire.Counts
	waits       []*wait
	watchers    []*watcher

	claims map[gossip.NodeID]*idClaims // see duplicates.go

	keeper gossip.NodeID // the peer that confirmed the latest /KEEP

	journal       *journal.Journal // nil unless the node is durable
	damage        string           // describes the damage that the journal had when the node started
	diskErr       error            // why the last write to the journal failed
	rewrittenSize int64            // the size of the journal after its last rewrite
	nextRewrite   time.Duration    // the earliest time at which a failed rewrite is retried

	fetch          stateFetch
	readers        []*stateReader // the /READ requests that hold a snapshot of the shared state
	stateOverflows bool           // the last result of the core's StateOverflows
	stateIsLarge   bool           // the last argument of Config.OnLargeState

	started  bool // the core has received its Start event
	draining bool // the node is stopping, and accepts no new messages or writes

	// These buffers are reused for each event, to save allocations.
	actions []gossip.Action
	packet  gossip.Packet
	line    []byte
	encoded gossip.Packet // the packet whose encoding is in line
}

func newDriver(cfg Config) (_ *driver, err error) {
	if cfg.Protocol == nil {
		if cfg.Protocol, err = catalog.NewProtocol("", nil); err != nil {
			return nil, err
		}
	}
	s := &driver{cfg: cfg, protocol: cfg.Protocol.Info(), params: []wire.Param{}}
	for _, setting := range cfg.Protocol.Settings() {
		s.params = append(s.params, wire.Param(setting))
	}
	var peers gossip.Peers = &s.peers
	if cfg.hasMembership() {
		s.overlay = new(overlay)
		peers = &s.overlay.contacts
	}
	if s.core, err = cfg.newCore(peers); err != nil {
		return nil, err
	}
	s.parser = wire.NewParser(s.core)
	s.clock.now = cfg.NotBefore
	s.clock.tick()
	if s.overlay != nil {
		s.overlay.createdAt = s.clock.now
	}
	if cfg.DurableDir != "" {
		err = s.openJournal()
	}
	s.fetch.isComplete = cfg.Founder && s.damage == ""
	return s, err
}

// fireTimers passes the timers that are due to the core, and sets the alarm for the next one.
func (s *driver) fireTimers() {
	if s.overlay != nil {
		s.sweep()
	}
	for {
		timer, due := s.timers.Due(s.clock.now)
		if !due {
			s.setAlarm()
			return
		}
		s.step(gossip.Event{Kind: gossip.TimerFired, Timer: timer})
	}
}

func (s *driver) setAlarm() {
	if at, waits := s.timers.Next(); waits {
		s.alarm.Reset(at - s.clock.now)
	}
}

// receive handles a line from a link. The peer gets an error for a bad one. Its own errors are only logged.
func (s *driver) receive(l *link, line []byte) {
	if l.isForgotten {
		return // the link was replaced, or its peer removed: the next link makes up for it
	}
	l.heardAt = s.clock.now
	if err := s.handleLine(l, line); err != nil {
		s.cfg.Log.Warn("bad line from a peer", "peer", l.peer, "err", err)
		s.write(l, wire.AppendJSON(nil, wire.ErrorReply{Error: err.Error()}))
	}
}

func (s *driver) handleLine(l *link, line []byte) error {
	switch payload, isKeep := bytes.CutPrefix(line, []byte(wire.VerbKeep+":")); {
	case isKeep && utf8.Valid(payload):
		return s.keep(l, payload)
	case s.overlay != nil && bytes.HasPrefix(line, []byte(wire.VerbAt+":")):
		return s.learnAddresses(l.peer, line[len(wire.VerbAt+":"):])
	case string(line) == keptRequest:
		s.replyKept(l)
	case string(line) == keptAll, string(line) == keptNotAll:
		s.receiveKept(l, string(line) == keptAll)
	case string(line) == leaving:
		l.ended = io.EOF
	case len(line) > 0 && line[0] == '{':
		s.cfg.Log.Warn("a peer complains", "peer", l.peer, "line", string(line[:min(len(line), 200)]))
		s.noteOldPeer(l, line)
	default:
		packet, err := s.parser.Line(line)
		if err != nil {
			return err
		}
		return s.receivePacket(l.peer, packet)
	}
	return nil
}

// receivePacket checks a packet and passes it to the core. The copy in the driver saves an allocation.
func (s *driver) receivePacket(from gossip.NodeID, packet gossip.Packet) error {
	if err := s.core.Check(from, packet); err != nil {
		return err
	}
	s.countReceived(&packet)
	s.packet = packet
	ev := gossip.Event{Kind: gossip.Receive, Peer: from, Packet: &s.packet}
	if packet.Kind == gossip.Offer || packet.Kind == gossip.Delta {
		s.receiveState(ev)
		s.noteStatePacket(from, packet.Control.State)
	} else {
		s.step(ev)
	}
	s.packet = gossip.Packet{}
	return nil
}

// step passes an event to the core and carries out its actions. It returns the first message that was
// delivered, nil if there was none. Only a client's request can cause an error.
func (s *driver) step(ev gossip.Event) (delivered *gossip.Message, err error) {
	if s.actions, err = s.core.Step(s.clock.now, ev, s.actions[:0]); err != nil {
		return nil, err
	}
	hasNewPeers, hasNewState := false, false
	for i := range s.actions {
		a := &s.actions[i]
		switch a.Kind {
		case gossip.Deliver:
			s.deliver(a)
			delivered = cmp.Or(delivered, a.Packet.Message)
		case gossip.SetTimer:
			if s.timers.Set(a.At, a.Timer) {
				s.setAlarm()
			}
		case gossip.DropTimer:
			s.timers.Drop(a.Timer)
			s.setAlarm()
		case gossip.Send:
			s.send(a)
		case gossip.Conflict, gossip.Replace:
			s.noteConflict(a)
		case gossip.Notify:
			s.noteMember(a)
		case gossip.NewPeers:
			hasNewPeers = true
		case gossip.StateChanged:
			s.noteState(a)
			hasNewState = a.Peer != 0
		case gossip.StateExpired:
			s.noteState(a)
		}
	}
	clear(s.actions) // so that they keep no path in memory
	s.encoded = gossip.Packet{}
	if hasNewPeers {
		s.followPeers()
	}
	if hasNewState {
		s.announceTags()
	}
	if s.protocol.Aggregates() {
		s.reportEstimate()
	}
	return delivered, nil
}

func (s *driver) noteConflict(a *gossip.Action) {
	m := a.Packet.Message
	s.cfg.Log.Warn("conflict: two texts have the same origin and time", "origin", m.Origin, "time_ns", m.Time,
		"peer", a.Peer, "kept", fmt.Sprintf("%.40s", m.Text), "replaced", a.Kind == gossip.Replace)
	if a.Kind == gossip.Replace {
		s.persist(a.Packet)
	}
}

func (s *driver) deliver(a *gossip.Action) {
	s.persist(a.Packet)
	for _, w := range s.watchers {
		w.delivered(s.cfg.ID, s.clock.now, a)
	}
	if a.Peer == 0 {
		s.counts.Accepted++ // a client published it here
		return
	}
	delay := max(0, s.clock.now-time.Duration(a.Packet.Message.Time)) // the clocks of two machines differ
	s.countDelay(delay)
	if a.Packet.Kind == gossip.Repair {
		s.traffic.Repaired++
		isRoutine := s.protocol.RepairsLoss() && delay <= 10*time.Second
		if !isRoutine {
			if s.repaired++; s.repaired == 1 {
				s.repairLog.Reset(time.Second) // one line for all that come until then
			}
		}
	}
}

func (s *driver) logRepaired() {
	s.cfg.Log.Info("reconciliation brought missing messages", "messages", s.repaired)
	s.repaired = 0
}

// send puts a packet into the outbox of a peer, or drops it if there is no link or no room. The core makes up
// for it when the link is up and has room again.
func (s *driver) send(a *gossip.Action) {
	if a.Packet.Kind.OfMembership() {
		s.sendOfMembership(a.Peer, a.Packet)
		return
	}
	p := s.peer(a.Peer)
	if p == nil && s.overlay != nil {
		p = s.reach(a.Peer)
	}
	if p == nil || p.link == nil || p.link.dropping {
		return
	}
	s.markIncomplete(a.Packet)
	s.markVolatile(a.Packet)
	if p.link.isOld {
		a.Packet = forOldPeer(a.Packet)
	}
	limit := s.cfg.OutboxLimit
	resent := s.resentNextCycle(a.Packet.Kind)
	if resent {
		limit /= 2 // the other half is for packets that are sent only once
		if p.link.out.lacksRoom(len(a.Packet.Message.Text), limit) {
			return // before encoding it
		}
	}
	if s.encoded != a.Packet { // most relays go to several peers
		s.line = wire.AppendPacket(s.line[:0], a.Packet)
		s.encoded = a.Packet
	}
	switch {
	case len(s.line) > s.cfg.lineLimit():
		s.dropped++
		s.cfg.Log.Error("relay dropped: no peer takes so long a line", "peer", p.id, "bytes", len(s.line))
	case s.carry(p, limit):
		s.countSent(a.Packet.Kind)
	case !resent:
		s.overflow(p.link)
	}
}

// carry puts the packet in s.line into the outbox of a peer, or loses it, as the conditions say. It reports
// false if there is no room. What gets lost counts as sent: the sender does not notice.
func (s *driver) carry(p *peer, limit int) bool {
	delay, isLost := s.drawFate(p)
	p.link.sentAt = s.clock.now + delay
	return isLost || p.link.out.hold(s.line, limit, s.clock.now, delay)
}

// drawFate draws what the conditions of a peer do to one packet.
func (s *driver) drawFate(p *peer) (delay time.Duration, isLost bool) {
	if p.Latency != "" && !s.draining {
		delay = time.Duration(p.latency.Draw(rand.Uint64()))
	}
	return delay, p.Loss > 0 && rand.Float64() < p.Loss
}

// countSent counts the packet in s.line as sent.
func (s *driver) countSent(kind *gossip.PacketKind) {
	size := int64(len(s.line))
	s.traffic.BytesSent += size
	if !kind.Payload() {
		s.traffic.ControlSent++
		s.traffic.ControlBytesSent += size
		return
	}
	s.traffic.CountRelay(kind)
}

// resentNextCycle reports whether such packets are sent again in the next cycle, so that one may be dropped.
func (s *driver) resentNextCycle(kind *gossip.PacketKind) bool {
	return s.protocol.Style == gossip.Periodic && kind == gossip.Relay
}

func (s *driver) write(l *link, b []byte) {
	if !l.dropping && !l.out.append(b, s.cfg.OutboxLimit) {
		s.overflow(l)
	}
}

// overflow is called when an outbox refused bytes. If it is closed, the link is about to end. If it is full,
// the link drops everything until it is empty.
func (s *driver) overflow(l *link) {
	if l.out.closed {
		return
	}
	l.dropping = true
	s.traffic.Overflows++
	s.cfg.Log.Warn("outbox full: the peer is too slow, and will have to reconcile",
		"peer", l.peer, "limit_bytes", s.cfg.OutboxLimit)
}

// drained is called when the writer of a link has nothing to do. If packets were dropped, the core must know
// when the peer has all others.
func (s *driver) drained(l *link) {
	l.stalled = false
	if !l.dropping || len(l.out.held) > 0 {
		return
	}
	l.dropping = false
	if p := s.peer(l.peer); p != nil && p.link == l {
		s.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
	}
}

// parseOneShotRelay parses a relay that did not come over a link. Its sender is the last node of its path,
// which must be a peer.
func (s *driver) parseOneShotRelay(payload []byte) (gossip.Packet, error) {
	packet, err := s.parser.Relay(payload)
	if from := packet.Path.Last(); err == nil && !s.isPeer(from) {
		err = fmt.Errorf("the path ends at node %d, which is not a peer of node %d", from, s.cfg.ID)
	}
	return packet, err
}

func errStopping(id int) error { return fmt.Errorf("node %d is stopping", id) }
