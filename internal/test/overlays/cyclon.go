package overlays

import (
	"slices"
	"time"

	"gossip/protocol"
)

// Cyclon has one-sided views, and no failure detector. In each cycle a node swaps some entries with its oldest peer.
var Cyclon = protocol.Protocol{
	Name:     "cyclon",
	Periodic: true,
	Params: append(cycles.Params(),
		protocol.Param{Name: "view", Default: 8, Min: 1, Max: 100, Doc: "entries in a view"},
		protocol.Param{Name: "swap", Default: 4, Min: 1, AtMost: "view", Doc: "entries in a shuffle"}),
	Kinds: []*protocol.Kind{shuffle, answer},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		fresh := shuffler{size: v.Int("view"), swap: v.Int("swap"), cycle: cycles.New(v)}
		return protocol.Setup{New: func() protocol.Behavior { return new(fresh) }}, nil
	},
}

// Entry is an element of the view of Cyclon, and of the bodies of its packets.
type Entry struct {
	ID  protocol.NodeID
	Age int
}

var (
	shuffle = &protocol.Kind{Name: "shuffle", Body: []Entry{}}
	answer  = &protocol.Kind{Name: "answer", Body: []Entry{}}
	cycles  = protocol.Cycles{Interval: time.Second}
)

// shuffler is Cyclon at one node.
type shuffler struct {
	protocol.Base
	size, swap int
	cycle      protocol.Cycle
	view       []Entry
	offered    []Entry // the entries in the node's latest shuffle
}

func (n *shuffler) View() (ids []protocol.NodeID) {
	for _, entry := range n.view {
		ids = append(ids, entry.ID)
	}
	return ids
}

func (n *shuffler) Start(e protocol.Env) {
	for _, id := range e.Contacts(n.size) {
		n.view = append(n.view, Entry{ID: id})
	}
	n.cycle.Start(e)
}

func (n *shuffler) TimerFired(e protocol.Env, t protocol.Timer) {
	if !n.cycle.Due(e, t) {
		return
	}
	n.cycle.Next(e, false)
	if len(n.view) == 0 {
		return
	}

	for k := range n.view {
		n.view[k].Age++
	}
	oldest := slices.MaxFunc(n.view, func(a, b Entry) int { return a.Age - b.Age })
	n.view = slices.DeleteFunc(n.view, func(entry Entry) bool { return entry == oldest })

	n.offered = draw(e, n.view, n.swap-1)
	e.Send(oldest.ID, protocol.Packet{Kind: shuffle, Body: append([]Entry{{ID: e.ID()}}, n.offered...)})
}

func (n *shuffler) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	replaceable := n.offered
	if p.Kind == shuffle {
		replaceable = draw(e, n.view, n.swap)
		e.Send(from, protocol.Packet{Kind: answer, Body: replaceable})
	}

	for _, entry := range p.Body.([]Entry) {
		if entry.ID == 0 || entry.ID == e.ID() || slices.Contains(n.View(), entry.ID) {
			continue
		}
		for len(n.view) == n.size && len(replaceable) > 0 {
			n.view = slices.DeleteFunc(n.view, func(old Entry) bool { return old.ID == replaceable[0].ID })
			replaceable = replaceable[1:]
		}
		if len(n.view) < n.size {
			n.view = append(n.view, entry)
		}
	}
}

// draw returns a new list with at most count random elements of a list.
func draw[T any](e protocol.Env, list []T, count int) []T {
	drawn := slices.Clone(list)
	e.Rand().Shuffle(len(drawn), func(a, b int) { drawn[a], drawn[b] = drawn[b], drawn[a] })
	return drawn[:min(count, len(drawn))]
}
