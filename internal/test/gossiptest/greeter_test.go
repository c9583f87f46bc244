package gossiptest

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/protocol"
)

// greeter is a small correct membership with a Body and a Metric. In each period a node sends its members to
// a random one of them. It never removes a member.
type greeter struct {
	gossip.PeerList // all members
	hello           *gossip.PacketKind
	alarm           gossip.Alarm
}

// textBody is any text.
type textBody string

func (t textBody) AppendText(b []byte) ([]byte, error) { return append(b, t...), nil }

func parseText(text []byte) (any, error) { return textBody(text), nil }

// greeterRow is like announcerRow.
func greeterRow(wrap func(*greeter) gossip.Membership) gossip.MembershipInfo {
	hello := &gossip.PacketKind{Name: "hello", Verb: "/HELLO", Content: gossip.MembersContent, Parse: parseText}
	create := func(contacts gossip.Peers) gossip.Membership {
		g := &greeter{hello: hello}
		for i := range contacts.Len() {
			g.PeerList = append(g.PeerList, contacts.At(i))
		}
		if wrap != nil {
			return wrap(g)
		}
		return g
	}
	return gossip.MembershipInfo{
		Name: "greeter", Summary: "greet a random member", Doc: "It is an example.", Source: "this test",
		Packets: []*gossip.PacketKind{hello},
		Metrics: []gossip.Metric{{Name: "greeter_members", Unit: "nodes", Doc: "known members"}},
		Prepare: func(param.Values) (gossip.MembershipSetup, error) {
			return gossip.MembershipSetup{New: create, Period: time.Second}, nil
		},
	}
}

func (g *greeter) IsPeer(id gossip.NodeID) bool { return slices.Contains(g.PeerList, id) }

func (g *greeter) Members(yield func(gossip.Member) bool) {
	for _, id := range g.PeerList {
		if !yield(gossip.Member{ID: id}) {
			return
		}
	}
}

func (g *greeter) Member(id gossip.NodeID) (gossip.Member, bool) {
	return gossip.Member{ID: id}, g.IsPeer(id)
}

func (g *greeter) Join(e gossip.MemberEnv, _ bool) { g.greet(e) }

func (g *greeter) TimerFired(e gossip.MemberEnv, _ gossip.Timer) {
	if g.alarm.Due(e) {
		g.greet(e)
	}
}

func (g *greeter) greet(e gossip.MemberEnv) {
	members := &gossip.MemberPacket{Datagram: true}
	for _, id := range g.PeerList {
		members.List = append(members.List, gossip.Descriptor{ID: id})
	}
	e.SendBody(e.DrawOne(g), g.hello, *members, textBody(" grüß [dich]"))
	g.alarm.Set(e, gossip.FirstMembershipTimer, e.Now()+time.Second)
}

func (g *greeter) Receive(e gossip.MemberEnv, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind != g.hello {
		return
	}
	g.add(e, from)
	for _, d := range p.Control.Members.List {
		g.add(e, d.ID)
	}
}

func (g *greeter) add(e gossip.MemberEnv, id gossip.NodeID) {
	if id != e.ID() && !g.IsPeer(id) {
		g.PeerList = append(g.PeerList, id)
		e.PeersChanged()
	}
}

func (*greeter) Joined() bool                               { return true }
func (*greeter) Quit(gossip.MemberEnv)                      {}
func (*greeter) LinkFailed(gossip.MemberEnv, gossip.NodeID) {}
func (g *greeter) Measure(protocol.Oracle, string) float64  { return float64(g.Len()) }
