package node

import (
	"cmp"
	"fmt"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/sample"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/journal"
)

// driver passes events to the protocol core and carries out its actions. It holds everything that changes
// while a node runs. Node.mu guards it: see Node.do.
type driver struct {
	cfg      Config
	core     *gossip.Node
	protocol gossip.ProtocolInfo
	params   []wire.Param
	maxLine  int // the cached result of Config.lineLimit

	peers    peerList // ascending by ID; the core has a pointer to this list unless there is an overlay
	overlay  *overlay // nil without a membership
	samplers sample.Samplers
	streams  streams

	hasAddedMembership bool // the cached value of MembershipInfo.IsAdded

	clock     clock
	timers    gossip.Timers
	alarm     *time.Timer // calls fireTimers when the first timer is due
	repairLog *time.Timer // calls logRepaired
	repaired  int         // the number of messages that reconciliation has brought and that are not logged yet

	uplink     uploader
	processing processing
	datagrams  delayedDatagrams
	parser     *wire.Parser
	encoder    wire.Encoder

	marks   readMarks
	byTopic topicCounter
	dropped int // the number of relays that were too long for a line
	traffic wire.Traffic
	counts  wire.Counts

	unusedParts unusedParts

	waits    []*wait
	watchers []*watcher
	tagWatch tagWatch
	lies     lies

	claims map[gossip.NodeID]*idClaims // the processes that claim each node ID; see duplicates.go

	keeper gossip.NodeID // the peer that confirmed the latest /KEEP

	postponed        postponement  // how long cycles have waited for peers; see cycles.go
	backlogUntil     time.Duration // the time until which clients wait because of a backlog; see backlog.go
	pace, urgentPace pace
	feedback         feedback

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
	handover handover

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

	d := &driver{cfg: cfg, protocol: cfg.Protocol.Info(), params: []wire.Param{}, maxLine: cfg.lineLimit()}
	d.streams = newStreams(cfg)
	d.pace = newPace(cfg.Nodes)
	d.urgentPace = newPace(cfg.Nodes)
	d.unusedParts = newUnusedParts(d.protocol)
	for _, setting := range cfg.Protocol.Settings() {
		d.params = append(d.params, wire.Param(setting))
	}

	var peers gossip.Peers = &d.peers
	if cfg.hasMembership() {
		d.overlay = new(overlay)
		d.hasAddedMembership = cfg.Protocol.Membership().IsAdded
		peers = &d.overlay.contacts
	}
	if d.core, err = cfg.newCore(peers, d); err != nil {
		return nil, err
	}
	d.parser = wire.NewParser(d.core)
	d.encoder.Parser = d.parser

	d.clock.now = cfg.NotBefore
	d.clock.tick()
	if d.overlay != nil {
		d.overlay.createdAt = d.clock.now
	}

	if cfg.DurableDir != "" {
		err = d.openJournal()
	}
	d.fetch.isComplete = cfg.Founder && d.damage == ""
	return d, err
}

// fireTimers passes the timers that are due to the core, and sets the alarm for the next one.
func (d *driver) fireTimers() {
	if d.overlay != nil {
		d.sweep()
	}
	for {
		timer, due := d.timers.Due(d.clock.now)
		switch {
		case !due:
			d.setAlarm()
			return
		case timer == sweepTimer:
			d.setSweepTimer()
		case !d.postpone(timer):
			d.step(gossip.Event{Kind: gossip.TimerFired, Timer: timer})
		}
	}
}

func (d *driver) setAlarm() {
	if at, hasTimer := d.timers.Next(); hasTimer {
		d.alarm.Reset(at - d.clock.now)
	}
}

// step passes an event to the core and carries out the resulting actions. It returns the first message that was
// delivered, or nil if there was none. Only a client's request can cause an error.
func (d *driver) step(ev gossip.Event) (delivered *gossip.Message, err error) {
	if d.actions, err = d.core.Step(d.clock.now, ev, d.actions[:0]); err != nil {
		return nil, err
	}

	hasNewPeers, hasStateFromPeer := false, false
	for i := range d.actions {
		a := &d.actions[i]
		switch a.Kind {
		case gossip.Deliver:
			d.deliver(a)
			d.countRebuilt(&ev, a)
			delivered = cmp.Or(delivered, a.Packet.Message)
		case gossip.SetTimer:
			if isFirst := d.timers.Set(a.At, a.Timer); isFirst {
				d.setAlarm()
			}
		case gossip.DropTimer:
			d.timers.Drop(a.Timer)
			d.setAlarm()
		case gossip.Send:
			d.send(a)
		case gossip.Conflict, gossip.Replace:
			d.noteConflict(a)
			d.countRebuilt(&ev, a)
		case gossip.Reject:
			d.logRejected(a.Peer, a.Packet.Message)
			d.countRejected(&ev, a)
		case gossip.Notify:
			d.noteMember(a)
		case gossip.NewPeers:
			hasNewPeers = true
		case gossip.StateChanged:
			d.noteState(a)
			hasStateFromPeer = a.Peer != 0
		case gossip.StateExpired:
			d.noteState(a)
		}
	}

	clear(d.actions) // so that the buffer keeps no path in memory
	d.encoded = gossip.Packet{}

	if hasNewPeers {
		d.followPeers()
	}
	if hasStateFromPeer {
		// The peer may have sent the tags of an earlier process of this node, which the current tags must replace.
		d.announceTags()
	}
	if len(d.watchers) > 0 {
		d.reportEstimate()
		d.reportTestError()
	}
	return delivered, nil
}

func (d *driver) noteConflict(a *gossip.Action) {
	m := a.Packet.Message
	d.cfg.Log.Warn("conflict: two texts have the same origin and time", "origin", m.Origin, "time_ns", m.Time,
		"peer", a.Peer, "kept", fmt.Sprintf("%.40s", m.Text), "replaced", a.Kind == gossip.Replace)
	if a.Kind == gossip.Replace {
		d.persist(a.Packet)
	}
}

func (d *driver) deliver(a *gossip.Action) {
	if d.journal != nil {
		d.persist(a.Packet)
	}
	if a.Packet.Message.IsUrgent {
		d.postponed.urgentUntil = d.clock.now + urgentTime
	}
	for _, w := range d.watchers {
		w.delivered(d.cfg.ID, d.clock.now, a)
	}

	if a.Peer == 0 {
		d.counts.Accepted++ // a client published it here
		return
	}

	delay := max(0, d.clock.now-time.Duration(a.Packet.Message.Time)) // the origin's clock may be ahead
	d.countDelay(delay)
	if a.Packet.Kind == gossip.Repair {
		d.noteRepaired(delay)
	}
}

// noteRepaired counts a message that reconciliation has brought, and logs it unless the repair is routine. delay is
// the age of the message.
func (d *driver) noteRepaired(delay time.Duration) {
	d.traffic.Repaired++
	isRoutine := d.protocol.RepairsLoss() && delay <= 10*time.Second
	if isRoutine {
		return
	}

	d.repaired++
	if d.repaired == 1 {
		d.repairLog.Reset(time.Second) // one log line covers all repairs of the next second
	}
}

func (d *driver) logRepaired() {
	d.cfg.Log.Info("reconciliation brought missing messages", "messages", d.repaired)
	d.repaired = 0
}

func errStopping(id int) error { return fmt.Errorf("node %d is stopping", id) }
