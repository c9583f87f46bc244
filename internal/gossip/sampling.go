package gossip

import (
	"slices"
	"time"
)

// sampling is the peer sampling service (Jelasity et al., TOCS 2007, section 2). In each cycle a node swaps
// half of its view with a partner.
//
// Both sides age their views after the merge; see exchange.
type sampling struct {
	view
	partialView
	cfg      *samplingConfig
	asked    view   // partners that have not answered, and since when
	mustAge  bool   // the view has not grown older for the last request yet
	replied  NodeID // the last partner that has answered; 0 if none has
	timedOut bool   // a request has got no answer since the last reconnect
}

// samplingConfig holds the parameters; all nodes share it.
type samplingConfig struct {
	size, heal, swap, fanout, quickStart int
	order                                SampleOrder // of partners
	push, pull                           bool
	interval, timeout, reconnect         time.Duration
}

const (
	maxViewSize = 256
	maxAge      = 1 << 30 // a forged age must not overflow
)

func samplingMembership() MembershipInfo {
	const paper = "Jelasity et al. 2007"
	return MembershipInfo{
		Name: "sampling", Summary: "peer sampling with a small random view that changes with every exchange",
		Doc: `
Each node has a partial view of the network, in which every member has an age. In each cycle it
exchanges half of its view with one of these members, so the view remains a random sample of the
network. There are no persistent links, so the protocol must be one that contacts its peers in cycles.
The default protocol is hybrid.`[1:],
		Source: "Jelasity, Voulgaris, Guerraoui, Kermarrec, van Steen, TOCS 2007",
		Params: []Param{
			countParam("size", "30", 4, maxViewSize, "number of members in a view (c in the paper)", paper),
			countParam("heal", "0", 0, maxViewSize/2,
				"maximum number of oldest members dropped when a view overflows after an "+
					"exchange (H in the paper)", paper+", the swapper policy"),
			countParam("swap", "15", 0, maxViewSize/2,
				"maximum number of members just sent that are dropped when a view still overflows after "+
					"healing; any further excess is dropped at "+
					"random (S in the paper)", paper+", the swapper policy"),
			choiceParam("select", "rand head tail", "which member of the view becomes the exchange "+
				"partner: rand (a random one), head (the youngest) or tail (the oldest)", paper),
			choiceParam("mode", "pushpull push pull", "direction of a view exchange: pushpull (both ways), "+
				"push (the initiator only sends) or pull (it only receives, so no node "+
				"learns of new nodes)", paper),
			timeParam("interval", "1s", "time between a node's view exchanges", "our choice"),
			countParam("fanout", "1", 1, maxViewSize, "number of exchange partners per cycle", paper),
			orOff(timeParam("timeout", "2s",
				"time after which a partner that has not replied is removed from the view",
				"our choice: without a timeout, select=tail keeps contacting dead "+
					"members; the paper uses 0")),
			reconnectParam(), quickStartParam(),
		},
		prepare: func(v values) (func(Peers) membership, bool) {
			const onlyPush, onlyPull = 1, 2 // in the choices of mode
			cfg := &samplingConfig{
				size: v.count("size"), heal: v.count("heal"), swap: v.count("swap"),
				fanout: v.count("fanout"),
				order:  SampleOrder(v["select"]), push: v["mode"] != onlyPull, pull: v["mode"] != onlyPush,
				interval: v.duration("interval"), timeout: v.duration("timeout"),
				reconnect: v.duration("reconnect"), quickStart: v.count("quick_start"),
			}
			return func(contacts Peers) membership {
				return &sampling{cfg: cfg, partialView: partialView{contacts: contacts}}
			}, false
		},
	}
}

func (c *samplingConfig) noticesSilence() bool { return c.pull && c.timeout > 0 }

func (s *sampling) isPeer(id NodeID) bool { return s.view.has(id) }
func (s *sampling) members(yield func(Member) bool) {
	slices.Values(slices.Concat(s.view, s.lost))(yield)
}
func (s *sampling) member(id NodeID) (Member, bool) { return findMember(id, s.view, s.lost) }
func (s *sampling) joined() bool                    { return s.quickCycles == 0 }

func (s *sampling) join(n *Node, _ bool) {
	s.merge(n, 0, descriptors(drawSome(n, s.contacts, s.cfg.size, 0)...))
	s.startCycles(n, s.cfg.interval, s.cfg.quickStart)
}

// quit tells the view, which passes the news on.
func (s *sampling) quit(n *Node) {
	for _, m := range s.view {
		n.sendMembers(Goodbye, m.ID, MemberPacket{Datagram: true})
	}
}

func (s *sampling) timerFired(n *Node, _ Timer) {
	if !s.period.due(n) {
		return
	}
	s.setNextCycle(n, s.cfg.interval)
	if s.mustAge {
		s.age()
	}
	for len(s.asked) > 0 && n.now()-s.asked[0].Since >= s.cfg.timeout {
		s.drop(n, s.asked[0].ID, Dead, NoAnswer)
		s.timedOut = true
	}
	if n.takeTurn(&s.nextCall, s.cfg.reconnect) {
		s.reconnect(n)
	}
	s.cfg.order.sort(s.view, n.random())
	for _, partner := range slices.Clone(s.view[:min(s.cfg.fanout, len(s.view))]) {
		s.request(n, partner.ID)
		if s.cfg.noticesSilence() && !s.asked.has(partner.ID) {
			s.asked = append(s.asked, Member{ID: partner.ID, Since: n.now()})
		}
	}
	s.mustAge = s.cfg.pull
	if !s.cfg.pull {
		s.age()
	}
}

// reconnect begins exchanges with members outside the view. One exchange joins two parts of an overlay. It
// also calls a contact if the node is alone, or cannot know whom it has lost.
func (s *sampling) reconnect(n *Node) {
	lost, probed := s.nextLost(), s.nextToProbe(n, s.view)
	s.request(n, lost)
	s.request(n, probed)
	s.referMembers(n, lost, probed)
	if s.timedOut && !s.view.has(s.replied) { // it may be the only member that the node can reach
		s.request(n, s.replied)
	}
	s.timedOut = false
	if s.contacts.Len() > 0 && (len(s.view) == 0 || !s.cfg.noticesSilence()) {
		s.request(n, drawOne(n, s.contacts))
	}
}

// request begins an exchange, unless the partner is 0.
func (s *sampling) request(n *Node, partner NodeID) {
	if partner == 0 {
		return
	}
	p := MemberPacket{Datagram: true}
	if s.cfg.push {
		p.List = s.offer(n)
	}
	n.sendMembers(Shuffle, partner, p)
}

// offer returns the node itself and half of its view, if possible without the oldest. What it returns is at
// the head of the view afterwards.
func (s *sampling) offer(n *Node) []Descriptor {
	Uniform.sort(s.view, n.random())
	s.moveOldestToEnd(min(s.cfg.heal, len(s.view)))
	list := append(make([]Descriptor, 0, s.cfg.size/2), Descriptor{ID: n.id})
	for _, m := range s.view[:min(s.cfg.size/2-1, len(s.view))] {
		list = append(list, Descriptor{ID: m.ID, Number: m.Number})
	}
	return list
}

// moveOldestToEnd keeps the order of the others.
func (s *sampling) moveOldestToEnd(count int) {
	for rest := s.view; count > 0; count, rest = count-1, rest[:len(rest)-1] {
		at, age := 0, uint32(0)
		for i := range rest {
			if rest[i].Number > age {
				at, age = i, rest[i].Number
			}
		}
		oldest := rest[at]
		copy(rest[at:], rest[at+1:])
		rest[len(rest)-1] = oldest
	}
}

func (s *sampling) receive(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if id, hops := departureIn(n, from, kind, p); id != 0 {
		s.noteDeparture(n, from, id, hops, true)
		if id == from {
			s.drop(n, id, Left, Told)
		} else if s.view.remove(id) {
			n.addAction(NewPeers, 0)
		}
		return
	}
	s.asked.remove(from)
	if kind == Shuffled {
		s.replied = from
	}
	if s.noteHeard(n, from) {
		s.request(n, s.nextLost()) // a partition may be over
	}
	switch {
	case kind == Ping:
		n.sendMembers(Ack, from, MemberPacket{Datagram: true})
	case kind == PingFor:
		s.receiveReferral(n, from, p.List)
	case kind == Ack:
		s.merge(n, from, descriptors(from))
	case (kind == Shuffle || kind == Shuffled) && len(p.List) <= s.cfg.size/2:
		s.exchange(n, from, kind, p)
	}
}

// exchange handles a request or its reply.
//
// Both sides must age their views after the merge. If the initiator aged its view when it sends, the members
// that it receives would stay one cycle younger than the same members at its partner. Healing keeps the
// youngest, so it would favor members that are contacted often, and these would be contacted even more often.
// That skews the distribution of in-degrees.
func (s *sampling) exchange(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if kind == Shuffle && s.cfg.pull {
		n.sendMembers(Shuffled, from, MemberPacket{List: s.offer(n), Datagram: true})
	} else {
		s.mustAge = false
		s.hurry(n)
	}
	s.merge(n, from, p.List)
	s.age()
}

// merge adds members to the view, and cuts it back to its size.
func (s *sampling) merge(n *Node, from NodeID, list []Descriptor) {
	for _, d := range list {
		i := s.view.index(d.ID)
		if d.ID == n.id || s.lost.has(d.ID) || i >= 0 && s.view[i].Number <= d.Number {
			continue
		}
		m := n.toldBy(from, d.ID)
		m.Number = min(d.Number, maxAge)
		if i >= 0 {
			s.view[i] = m
		} else if s.verify(n, from, d.ID) {
			s.view = append(s.view, m)
		}
	}
	excess := max(len(s.view)-s.cfg.size, 0)
	healed := min(s.cfg.heal, excess)
	s.moveOldestToEnd(healed)
	s.view = slices.Delete(s.view[:len(s.view)-healed], 0, min(s.cfg.swap, excess-healed))
	for len(s.view) > s.cfg.size {
		s.view.remove(drawOne(n, s))
	}
	n.addAction(NewPeers, 0)
}

func (s *sampling) age() {
	for i := range s.view {
		s.view[i].Number++
	}
}

func (s *sampling) linkFailed(n *Node, id NodeID) {
	// Without replies, nothing would ever show that the member is back.
	if s.cfg.noticesSilence() && (s.view.has(id) || s.asked.has(id)) {
		s.drop(n, id, Dead, LinkLost)
	}
}

func (s *sampling) drop(n *Node, id NodeID, state MemberState, cause Cause) {
	s.asked.remove(id)
	s.noteLost(n, id, state, cause)
	if s.view.remove(id) {
		n.addAction(NewPeers, 0)
	}
}
