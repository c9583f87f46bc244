package sim

import (
	"slices"
	"strings"
	"testing"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// viewer is a user's membership. Its view begins with its first contacts, and it has a cycle in each second.
type viewer struct {
	protocol.Base
	view []protocol.NodeID

	isPeriodic bool
	cycle      func(v *viewer, e protocol.Env)
	receive    func(v *viewer, e protocol.Env, from protocol.NodeID, p protocol.Packet)
	linkFailed func(v *viewer, e protocol.Env, peer protocol.NodeID)
	prepare    func(v *viewer) // may change the other fields for one Setup
}

func (v *viewer) View() []protocol.NodeID { return v.view }

func (v *viewer) Start(e protocol.Env) {
	v.view = slices.Clone(e.Contacts(e.Peers().Len()))
	e.SetTimer(0, e.Now()+time.Second)
}

func (v *viewer) TimerFired(e protocol.Env, _ protocol.Timer) {
	e.SetTimer(0, e.Now()+time.Second)
	if v.cycle != nil {
		v.cycle(v, e)
	}
}

func (v *viewer) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	if v.receive != nil {
		v.receive(v, e, from, p)
	}
}

func (v *viewer) LinkChanged(e protocol.Env, peer protocol.NodeID, _ protocol.LinkChange) {
	if v.linkFailed != nil {
		v.linkFailed(v, e, peer)
	}
}

func (v *viewer) sendToView(e protocol.Env, p protocol.Packet) {
	for _, id := range v.view {
		e.Send(id, p)
	}
}

func (v *viewer) add(e protocol.Env, id protocol.NodeID) {
	if id != e.ID() && !slices.Contains(v.view, id) {
		v.view = append(v.view, id)
	}
}

var (
	hello    = protocol.Packet{Kind: &protocol.Kind{Name: "hello"}}
	idsKind  = &protocol.Kind{Name: "ids", Body: []protocol.NodeID{}}
	intKind  = &protocol.Kind{Name: "int", Body: 0}
	textKind = &protocol.Kind{Name: "text", Body: ""}
	callKind = &protocol.Kind{Name: "call", Body: callingBody{}}
)

// callingBody calls a function when it is encoded.
type callingBody struct{ call func() }

func (b callingBody) AppendText(text []byte) ([]byte, error) {
	b.call()
	return text, nil
}

func (*callingBody) UnmarshalText([]byte) error { return nil }

// over returns a run of one message on a line of five nodes, with a protocol over the membership.
func (v viewer) over(t *testing.T, info gossip.ProtocolInfo, faults ...string) runspec.Config {
	trials.Clear()
	row, err := declare.AddedMembership(protocol.Protocol{
		Name: "mine", Periodic: v.isPeriodic,
		Kinds: []*protocol.Kind{hello.Kind, idsKind, intKind, textKind, callKind},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			own := v
			if v.prepare != nil {
				v.prepare(&own)
			}
			return protocol.Setup{Interval: time.Second, New: func() protocol.Behavior { return new(own) }}, nil
		},
	})
	require.NoError(t, err)

	cfg := runspec.Config{Seed: 1, Messages: []runspec.Message{{Origin: 1, At: time.Second}}}
	cfg.Network.Latency = link.Uniform(5*time.Millisecond, 20*time.Millisecond)
	cfg.Protocol, err = gossip.NewProtocol(gossip.Selection{Protocol: info, Membership: row})
	require.NoError(t, err)
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: "line", N: 5})
	require.NoError(t, err)

	var plan fault.Plan
	for _, text := range faults {
		f, err := fault.Parse(text, fault.Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	cfg.Faults, err = plan.Timeline(5, 1)
	require.NoError(t, err)
	return cfg
}

func protocolNamed(t *testing.T, name string) gossip.ProtocolInfo {
	info, err := catalog.LookupProtocol(name)
	require.NoError(t, err)
	return info
}

func inEachCycle(cycle func(v *viewer, e protocol.Env)) viewer { return viewer{cycle: cycle} }

// sendsBody is a membership whose nodes send a packet to their views in each cycle.
func sendsBody(kind *protocol.Kind, body any) viewer {
	return inEachCycle(func(v *viewer, e protocol.Env) { v.sendToView(e, protocol.Packet{Kind: kind, Body: body}) })
}

// sendsFirstPeer is a membership whose nodes tell their views of their first peer, and add the nodes that they are told
// of. The ID travels in a packet of the given kind.
func sendsFirstPeer(kind *protocol.Kind) viewer {
	return viewer{
		isPeriodic: true,
		cycle: func(v *viewer, e protocol.Env) {
			body := map[*protocol.Kind]any{idsKind: []protocol.NodeID{v.view[0]}, intKind: int(v.view[0])}[kind]
			v.sendToView(e, protocol.Packet{Kind: kind, Body: body})
		},
		receive: func(v *viewer, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
			if kind == intKind {
				v.add(e, protocol.NodeID(p.Body.(int)))
			} else {
				v.add(e, p.Body.([]protocol.NodeID)[0])
			}
		},
	}
}

func TestTheGuardNamesTheMistakesOfAMembership(t *testing.T) {
	global := 0
	withID := func(id func(v *viewer, e protocol.Env) protocol.NodeID) viewer {
		return inEachCycle(func(v *viewer, e protocol.Env) { v.view = append(v.view, id(v, e)) })
	}

	for want, v := range testenv.SampleByName(4, map[string]viewer{
		"panicked: oh":                inEachCycle(func(*viewer, protocol.Env) { panic("oh") }),
		"cannot call Env.Relay":       inEachCycle(func(_ *viewer, e protocol.Env) { e.Relay(2, 0) }),
		"cannot call Env.Flood":       inEachCycle(func(_ *viewer, e protocol.Env) { e.Flood(0, 0) }),
		"cannot call Env.PullFrom":    inEachCycle(func(_ *viewer, e protocol.Env) { e.PullFrom(2) }),
		"cannot call Env.Cut":         inEachCycle(func(_ *viewer, e protocol.Env) { e.Cut(0, 0, 1) }),
		"cannot call Env.Deliver":     inEachCycle(func(_ *viewer, e protocol.Env) { e.Deliver() }),
		"timer must be 0 to 63":       inEachCycle(func(_ *viewer, e protocol.Env) { e.SetTimer(64, e.Now()) }),
		"sets timer 3 to 1s":          inEachCycle(func(_ *viewer, e protocol.Env) { e.SetTimer(3, time.Second) }),
		"to the ID 0,":                inEachCycle(func(_ *viewer, e protocol.Env) { e.Send(0, hello) }),
		"to node 5, without its":      inEachCycle(func(_ *viewer, e protocol.Env) { e.Send(5, hello) }),
		"keeps one-sided links":       inEachCycle(func(v *viewer, _ protocol.Env) { v.view = v.view[:1] }),
		"that node itself":            withID(func(_ *viewer, e protocol.Env) protocol.NodeID { return e.ID() }),
		"node 2 twice":                withID(func(v *viewer, _ protocol.Env) protocol.NodeID { return v.view[0] }),
		"the ID 0, which no node has": withID(func(*viewer, protocol.Env) protocol.NodeID { return 0 }),
		"the ID 99, which":            withID(func(*viewer, protocol.Env) protocol.NodeID { return 99 }),
		"into the view of node":       sendsFirstPeer(intKind),
		"not in Protocol.Kinds":       sendsBody(wordKind, ""),
		"has a body of type string":   sendsBody(intKind, ""),
		"whose body has the ID 99":    sendsBody(idsKind, []protocol.NodeID{99}),
		"does not survive the wire":   sendsBody(textKind, "\xff"),
		"its body has 1048578 bytes":  sendsBody(textKind, strings.Repeat("x", 1<<20)),
		"panicked: in a body":         sendsBody(callKind, callingBody{func() { panic("in a body") }}),
		"changes a packet of kind ids": inEachCycle(func(v *viewer, e protocol.Env) {
			v.sendToView(e, protocol.Packet{Kind: idsKind, Body: v.view})
			slices.Reverse(v.view)
		}),
		"is not deterministic": inEachCycle(func(v *viewer, e protocol.Env) {
			global++
			e.Send(v.view[0], protocol.Packet{Kind: intKind, Body: global})
		}),
		"shares state between nodes": {prepare: func(v *viewer) {
			shared := 0
			v.cycle = func(v *viewer, e protocol.Env) {
				shared++
				e.Send(v.view[0], protocol.Packet{Kind: intKind, Body: shared})
			}
		}},
		"packets or timers multiply": {
			cycle:   func(v *viewer, e protocol.Env) { v.sendToView(e, hello) },
			receive: func(_ *viewer, e protocol.Env, from protocol.NodeID, _ protocol.Packet) { e.Send(from, hello) },
		},
		"never lets time pass": {
			linkFailed: func(_ *viewer, e protocol.Env, peer protocol.NodeID) { e.Send(peer, hello) },
		},
	}) {
		t.Run(want, func(t *testing.T) {
			_, err := Run(t.Context(), v.over(t, protocolNamed(t, "rumor"), "crash 3 at 1s"))
			require.ErrorContains(t, err, want)
			assert.Regexp(t, "^membership mine ", err.Error())
		})
	}
}

func TestAPanicNamesTheCulpritAndItsPlace(t *testing.T) {
	fragile := inEachCycle(func(*viewer, protocol.Env) { panic("oh") })
	_, err := Run(t.Context(), fragile.over(t, protocolNamed(t, "dedup")))
	assert.Contains(t, problem.HintOf(err), "guard_members_test.go:")

	// The membership's change of its view leads to this call of the protocol.
	row, err := declare.Added(protocol.Protocol{Name: "upper", New: func() protocol.Behavior {
		return &viewer{linkFailed: func(*viewer, protocol.Env, protocol.NodeID) { panic("oh") }}
	}})
	require.NoError(t, err)
	_, err = Run(t.Context(), viewer{}.over(t, row))
	assert.EqualError(t, err, "protocol upper panicked: oh")
}

func TestAMembershipThatHangsIsNamed(t *testing.T) {
	defer func(usual time.Duration) { maxCallTime = usual }(maxCallTime)
	maxCallTime = 100 * time.Millisecond

	release := make(chan struct{})
	defer close(release)
	for place, stuck := range map[string]viewer{
		"in a cycle": inEachCycle(func(*viewer, protocol.Env) { <-release }),
		"in a body":  sendsBody(callKind, callingBody{func() { <-release }}),
	} {
		_, err := Run(t.Context(), stuck.over(t, protocolNamed(t, "dedup")))
		assert.ErrorContains(t, err, "membership mine hangs", place)
	}
}

func TestLongAMembershipMayUseTheIDsOfABody(t *testing.T) {
	testenv.Long(t)
	cfg := sendsFirstPeer(idsKind).over(t, protocolNamed(t, "rumor"))
	worker := NewWorker()
	_, err := worker.Run(t.Context(), cfg)
	require.NoError(t, err)
	assert.Equal(t, []int{1, 2, 4}, gossip.PeerIDs(worker.Node(3).Peers()), "node 2 has told node 3 of node 1")
}

func TestAllProtocolsRunOverMutualViews(t *testing.T) {
	for _, name := range []string{"flood", "dedup", "plumtree", "gossipsub", "inv", "hybrid"} {
		r, err := Run(t.Context(), viewer{}.over(t, protocolNamed(t, name)))
		require.NoError(t, err, name)
		assert.Equal(t, 1.0, r.ValueOrNaN("coverage"), name)
	}
}

func TestLongPartsSpreadOverAMembership(t *testing.T) {
	testenv.Long(t)
	c := coder{count: 6, needed: 3}
	r, err := Run(t.Context(), viewer{}.over(t, c.config(t).Protocol.Info()))
	require.NoError(t, err)
	assert.Equal(t, 1.0, r.ValueOrNaN("coverage"))
	assert.Equal(t, 6.0*4, r.ValueOrNaN("payload_messages"), "each part crosses each link once")

	c.deliver = func(e protocol.Env, parts []protocol.Part) { e.Deliver(parts[0]) }
	_, err = Run(t.Context(), viewer{}.over(t, c.config(t).Protocol.Info()))
	assert.ErrorContains(t, err, "protocol coder rebuilds no message")
}

func TestAProtocolCatchesUpWithAPeerThatStayedInTheView(t *testing.T) {
	greeter := inEachCycle(func(v *viewer, e protocol.Env) { v.sendToView(e, hello) })
	r, err := Run(t.Context(), greeter.over(t, protocolNamed(t, "dedup"), "partition 4,5 at 500ms for 2s"))
	require.NoError(t, err)
	assert.Equal(t, 1.0, r.ValueOrNaN("coverage"))
}
