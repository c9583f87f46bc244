package declare

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// memberEnv is the protocol.Env and the protocol.Oracle of a user's membership. It differs from those of a protocol in
// its peers, its timers and its packets.
type memberEnv struct {
	gossip.MemberEnv
	shared   *sharedByMembers
	contacts gossip.Peers
}

func (e *memberEnv) Peers() protocol.Peers { return e.contacts }

func (e *memberEnv) Contacts(count int) []protocol.NodeID {
	drawn := e.shared.drawn[:0]
	if count >= e.contacts.Len() {
		for k := range e.contacts.Len() {
			drawn = append(drawn, e.contacts.At(k))
		}
	} else if count > 0 {
		drawn = e.DrawSomeInto(drawn, e.contacts, count, 0)
	}
	e.shared.drawn = drawn
	return drawn
}

func (e *memberEnv) SetTimer(t protocol.Timer, at time.Duration) {
	e.InnerEnv.SetTimer(gossip.MembershipTimer(t), at)
}

func (e *memberEnv) DropTimer(t protocol.Timer) { e.InnerEnv.DropTimer(gossip.MembershipTimer(t)) }

func (e *memberEnv) Send(to protocol.NodeID, p protocol.Packet) {
	kinds := e.shared.kinds
	k := slices.IndexFunc(kinds, func(kind *gossip.PacketKind) bool { return kind.Declared == p.Kind })
	if k < 0 {
		panic("the Kind of the packet is not in Protocol.Kinds")
	}
	e.SendDeclared(to, kinds[k], p, e.shared.isPeriodic)
}

func (e *memberEnv) Relay(protocol.NodeID, int) { panic(onlyForProtocols("Relay")) }
func (e *memberEnv) Flood(protocol.NodeID, int) { panic(onlyForProtocols("Flood")) }
func (e *memberEnv) PullFrom(protocol.NodeID)   { panic(onlyForProtocols("PullFrom")) }

func (e *memberEnv) SendNotice(protocol.NodeID, *protocol.Kind, protocol.Notice) {
	panic(onlyForProtocols("SendNotice"))
}

func (e *memberEnv) Cut(int, int, int) protocol.Part      { panic(onlyForProtocols("Cut")) }
func (e *memberEnv) Deliver(...protocol.Part) (int, bool) { panic(onlyForProtocols("Deliver")) }

// onlyForProtocols returns the panic message for a method of Env that a membership must not call.
func onlyForProtocols(method string) string {
	return "a membership cannot call Env." + method + ", because only the protocol that runs over it spreads messages"
}
