package sim

import (
	"math"
	"slices"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/detection"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// members is the state of a run whose nodes have a membership. There is no table of links: a node reaches any other
// node unless a fault prevents it, in which case the sender learns at once that the link failed.
type members struct {
	on        bool
	failed    []linkEnd // the links that have failed in this step, of which the sender has not been told yet
	detection detection.Meter
	nextCheck int64 // when to check next whether the run is over, in ns

	isObserving   bool // the run lasts for Config.ObservationTime after its last delivery or fault
	hasEndedEarly bool // the run has ended before that time, because it had nothing to wait for

	guard *memberGuard // nil unless the membership is a user's

	failedProbes int // the number of failed probes of members in Config.Among

	staysImpaired bool      // the run has a cut, a loss or a lag that never ends
	canRecover    bool      // the faults end; see LastFaultEnd
	accused       idset.Set // the members that any node has ever listed as suspect, as dead or as left

	idle       packetCount // the membership packets at the end of the settle time
	idleLength int64       // the time that idle covers, in ns
}

func newMembers(cfg runspec.Config) members {
	if !cfg.Protocol.HasMembership() {
		return members{}
	}

	const forever = math.MaxInt64 // the end of a span whose fault never ends
	impairs := func(s fault.Span) bool {
		// A slow fault loses nothing that the membership could repair later, so only ObservesMembership waits for it.
		return s.Until == forever && s.Kind.HasEffect(fault.DegradesLinks) && s.Kind != fault.Slow
	}
	_, canRecover := cfg.Faults.LastEnd()
	return members{
		on:            true,
		detection:     detection.NewMeter(cfg),
		nextCheck:     int64(cfg.Protocol.Period()),
		isObserving:   cfg.ObservesMembership && !cfg.ObservesAfterEnd(),
		staysImpaired: slices.ContainsFunc(cfg.Faults.Spans(forever), impairs),
		canRecover:    canRecover,
	}
}

// contactsOf returns the contacts that the node with index i gets when it starts. With static peers, these are its
// neighbors in the graph. With a membership, they never include an absent node:
//
//   - A node that joins gets the seeds.
//   - A node that restarts gets all nodes, as a real process does, because its neighbors may be dead.
//   - A founder gets all founders if the membership has a full view, and otherwise its neighbors.
func (s *simulation) contactsOf(i int) gossip.Peers {
	if !s.members.on {
		return s.peers.of(i)
	}

	isRestart := s.faults.breakCount > 0 // the first start of every founder precedes the first break
	needsAll := s.cfg.Protocol.Membership().FullView || isRestart
	hasJoins := s.joins.newcomers != nil
	switch {
	case s.joins.isAbsent(i):
		return othersAmong(s.joins.seeds, i)
	case hasJoins && (needsAll || s.peers.isComplete):
		return othersAmong(s.joins.present, i)
	case needsAll:
		return &completePeers{self: int32(i), n: int32(s.n)}
	}
	return s.contactsOfFounder(i)
}

// reportFailedLinks tells a node of the links that failed in its last step.
func (s *simulation) reportFailedLinks() {
	failed := slices.Compact(s.members.failed)
	s.members.failed = nil // notify steps the node, in which further links may fail
	s.faults.notify(gossip.LinkDown, failed)
}

// linksOfMembers does the work of workingLinks if the nodes have a membership. The links of a node then lead to its
// current peers instead of its neighbors in the graph.
func (f *faults) linksOfMembers(b linkBreaks) (up []linkEnd) {
	for i := range uint32(f.sim.n) {
		peers := f.sim.nodes[i].Peers()
		for k := range peers.Len() {
			j := uint32(peers.At(k) - 1)
			if b.breaksEitherWay(i, j) && !f.linkDown(i, j) {
				up = append(up, linkEnd{i, j})
			}
		}
	}
	return up
}

// noteMember handles an action of kind Notify: the node with index i has given a member a new state.
func (s *simulation) noteMember(i uint32, a *gossip.Action) {
	at := time.Duration(s.now)
	if a.State != gossip.Alive {
		s.members.accused.Add(int(a.Peer))
	}
	s.members.detection.Noticed(detection.Opinion{
		At:     at,
		Node:   int(i + 1),
		Member: int(a.Peer),
		State:  a.State,
		IsTold: a.Cause == gossip.Told,
	})

	if s.cfg.Observer != nil {
		s.cfg.Observer.Observe(trace.Record{
			At:    at,
			Kind:  trace.MemberChanged,
			Node:  gossip.NodeID(i + 1),
			Peer:  a.Peer,
			State: a.State,
			Cause: a.Cause,
		})
	}
}

// notePauses tells the detection of changes that pause or resume nodes.
func (s *simulation) notePauses(changes []*fault.Change) {
	for _, c := range changes {
		s.members.detection.Apply(c)
	}
}

// countFailedProbe handles an action of kind ProbeFailed.
func (s *simulation) countFailedProbe(a *gossip.Action) {
	if s.cfg.IsAmong(int(a.Peer)) {
		s.members.failedProbes++
	}
}

// logAction passes an action of the node with index i to Config.MemberLog, if there is one.
func (s *simulation) logAction(i uint32, a *gossip.Action) {
	if s.cfg.MemberLog != nil {
		s.cfg.MemberLog(time.Duration(s.now), gossip.NodeID(i+1), *a)
	}
}

// observeView passes the current peers of the node with index i to the observer, if a membership chooses them.
func (s *simulation) observeView(i uint32) {
	if s.cfg.Observer != nil && s.cfg.Protocol.HasOverlay() {
		s.cfg.Observer.Observe(trace.Record{
			At:    time.Duration(s.now),
			Kind:  trace.ViewChanged,
			Node:  gossip.NodeID(i + 1),
			Peers: s.nodes[i].Peers(),
		})
	}
}

// membersAreDone does the work of isOver if the nodes have a membership. Such nodes never rest, so it checks once per
// period whether the run can end. Without Config.Until, the run ends as soon as the messages have spread and the
// membership has recovered, unless it is observing the membership.
func (s *simulation) membersAreDone() bool {
	if s.now < s.members.nextCheck {
		return false
	}
	period := int64(s.cfg.Protocol.Period())
	s.members.nextCheck = s.now + period

	if s.cfg.EndsAtPoolDeath && s.members.detection.HasPoolDeath() {
		return true
	}
	if s.cfg.Until > 0 || s.hasPendingInput() || s.worksInCycles() {
		return false
	}

	var hasSpread bool
	if s.active.tracked {
		hasSpread = s.active.count == 0 && s.tally.nothingInFlight()
	} else {
		hasSpread = s.tally.covered() && s.hasFinishedSending()
	}
	if !hasSpread && s.uplinks.waitingCopies > 0 {
		return false // a slow upload may take longer than the timeout below
	}
	if hasSpread && !s.members.isObserving && s.hasRecovered() {
		s.members.hasEndedEarly = true
		return true
	}

	// Give up after a long time without a delivery or a fault, unless a slow mechanism is still at work.
	timeout := int64(s.cfg.ObservationTime())
	if s.now-s.lastDeliveryOrFault() < timeout || s.timersWillSpread() || s.willDetect() || s.willMeetNewcomers() {
		return false
	}
	awaitsRepair := !hasSpread && (s.willRepair() || s.mayStillRebuild())
	return !awaitsRepair && !s.mayStillRecover()
}

// maxRecoveryPeriods is how long a run waits for a pool to take its live members back. A node that has missed a
// refutation learns of it only in a comparison of member lists. In a pool of 1,000 nodes, these are 180 periods apart.
const maxRecoveryPeriods = 400

// mayStillRecover reports whether the faults have ended, and some node still lists a live member as gone.
func (s *simulation) mayStillRecover() bool {
	protocol := s.cfg.Protocol
	isOverdue := s.now-s.lastDeliveryOrFault() >= maxRecoveryPeriods*int64(protocol.Period())
	if isOverdue || !s.members.canRecover || !protocol.Membership().FullView {
		return false
	}
	return s.anyMember(func(i uint32, m gossip.Member) bool { return m.State.Gone() && !s.isAway(i, m.ID) })
}

// willDetect reports whether some node has an unreachable or suspected member that it has not yet declared dead, but
// still may.
func (s *simulation) willDetect() bool {
	protocol := s.cfg.Protocol
	longestDetection := protocol.LongestDetection(s.n) * float64(protocol.Period())
	if float64(s.now-s.lastDeliveryOrFault()) >= longestDetection {
		return false
	}
	return s.anyMember(func(i uint32, m gossip.Member) bool {
		return s.isOpenSuspicion(m) || (s.isAway(i, m.ID) && !m.State.Gone())
	})
}

// isOpenSuspicion reports whether a run must wait for the end of a suspicion. A suspicion that a fault has raised can
// become a death long after that fault has ended.
func (s *simulation) isOpenSuspicion(m gossip.Member) bool {
	return s.members.canRecover && m.State == gossip.Suspect
}

// willRepair reports whether the protocol repairs slowly, and some node still lacks a message that a peer can give it.
func (s *simulation) willRepair() bool {
	return s.cfg.Protocol.RepairsSlowly() && s.canSpread(func(i int) gossip.Peers { return s.nodes[i].Peers() })
}

// timersWillSpread reports whether a node waits for a timer to pass a message on, however long that takes.
func (s *simulation) timersWillSpread() bool {
	return s.cfg.Protocol.Info().Waits && s.active.count > 0 && !s.noneReachable()
}

// hasRecovered reports whether the nodes know correctly which members are reachable, and have found each other.
func (s *simulation) hasRecovered() bool {
	if len(s.cfg.Faults) == 0 {
		return true
	}
	if s.members.staysImpaired {
		return false // no opinion is right about a node that only some nodes can hear, or only at times
	}

	fullView := s.cfg.Protocol.Membership().FullView
	isWrong := func(i uint32, m gossip.Member) bool {
		isAway := s.isAway(i, m.ID)
		if s.isOpenSuspicion(m) || (isAway && s.nodes[i].IsPeer(m.ID)) {
			return true
		}
		// A full view must list a member as gone if and only if the member is away.
		return fullView && isAway != m.State.Gone()
	}
	if s.anyMember(isWrong) || !s.newcomersHaveJoined() {
		return false
	}

	// With partial views, the overlay must also be connected, unless a fault is still active.
	if fullView || len(s.faults.active) > 0 {
		return true
	}
	components, _ := s.graph.read().Components()
	return components == 1
}

// setMemberRates sets the metrics of the membership that are per node and time.
func (s *simulation) setMemberRates(r *measure.Result) {
	lived := s.cfg.NodeTime(s.cfg.Faults[:s.faults.applied], time.Duration(s.now)) // in ns, summed over the nodes
	if !s.cfg.Protocol.Membership().IsAdded {
		s.members.detection.SetRate(r, lived)
	}
	if s.cfg.Protocol.Membership().FullView {
		s.members.detection.SetAlarms(r, lived)
	}

	period := float64(s.cfg.Protocol.Period())
	nodePeriods := lived / period
	nodeSeconds := lived / float64(time.Second)
	r.Set("member_load", float64(s.tally.membership.packets)/nodePeriods)
	r.Set("member_bytes", float64(s.tally.membership.bytes)/nodePeriods)
	r.Set("member_bandwidth", float64(s.tally.membership.systemBytes)/nodeSeconds)

	idlePeriods := float64(s.cfg.MeasuredNodes()) * float64(s.members.idleLength) / period
	idleSeconds := float64(s.cfg.MeasuredNodes()) * time.Duration(s.members.idleLength).Seconds()
	r.Set("member_idle_load", float64(s.members.idle.packets)/idlePeriods)
	r.Set("member_idle_bytes", float64(s.members.idle.bytes)/idlePeriods)
	r.Set("member_idle_bandwidth", float64(s.members.idle.systemBytes)/idleSeconds)
}

// setMemberMetrics sets the metrics of the membership, except those of its overlay.
func (s *simulation) setMemberMetrics(r *measure.Result) {
	if !s.members.on {
		return
	}

	s.setMemberRates(r)
	r.SetNodeValue(s.cfg.Request, "view_accuracy", s.valuesOf(s.viewAccuracy))
	if s.cfg.Protocol.Membership().IsAdded { // it reports only its view
		return
	}

	s.members.detection.SetMetrics(r, s.inUnits)
	s.members.detection.SetDeaths(r, s.cfg.Faults, time.Duration(s.now), s.timeUnit())
	if s.cfg.Protocol.Membership().SendsProbes {
		r.Set("failed_probes", float64(s.members.failedProbes))
	}
	if s.cfg.Protocol.Membership().FullView {
		return
	}

	passive := 0 // the members that nodes know without having them as peers
	for i := range s.nodes {
		if s.faults.down(uint32(i)) {
			continue
		}
		for m := range s.nodes[i].Members() {
			if !m.State.Gone() && !s.nodes[i].IsPeer(m.ID) {
				passive++
			}
		}
	}
	r.Set("passive_view", float64(passive)/float64(s.faults.live))
}
