package protocoltest_test

import (
	"testing"
	"time"

	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/protocol/protocoltest"
)

func TestProtocolsWithoutMessagesConform(t *testing.T) {
	for _, b := range testenv.Sample(4, []snowball{
		{pause: 100 * time.Millisecond},
		{pause: 100 * time.Millisecond, hasInterval: true},
		{pause: 15 * time.Second},
		{pause: 0},
	}) {
		protocoltest.CheckWithoutMessages(t, b.declare())
	}
}

func failuresWithoutMessages() map[string]failure {
	checking := func(p protocol.Protocol) func(*testing.T) {
		return func(t *testing.T) { protocoltest.CheckWithoutMessages(t, p) }
	}
	with := func(b snowball) func(*testing.T) { return checking(b.declare()) }
	const short, long = 100 * time.Millisecond, time.Minute

	flooding := protocol.Protocol{Name: "flooding", New: func() protocol.Behavior { return flooder{} }}
	reliable := snowball{pause: short}.declare()
	reliable.Reliable = true
	asSpreader := func(t *testing.T) { protocoltest.Check(t, snowball{pause: short}.declare()) }

	return map[string]failure{
		"forgotten relay": {`no message reaches a second node.*CheckWithoutMessages`, asSpreader},
		"forgotten query": {`no node sends a packet`, with(snowball{pause: short, isSilent: true})},
		"spreads":         {`the protocol spreads messages`, checking(flooding)},
		"reliable":        {`a Reliable protocol spreads messages`, checking(reliable)},
		"odd color":       {`makes node \d+ panic`, with(snowball{pause: short, trustsColors: true})},
		"late odd color":  {`makes node \d+ panic`, with(snowball{pause: long, hasInterval: true, trustsColors: true})},
		"shared counts":   {`share`, with(snowball{pause: short, hasInterval: true, sharesCounts: true})},
		"never decides":   {`set Setup.Interval`, with(snowball{pause: short, neverDecides: true})},
	}
}

// snowball is a small Snowball: a node asks random peers for their color, prefers the color that it has heard most
// often, and decides after a number of answers in a row that agree with it.
type snowball struct {
	pause       time.Duration // the time between two queries; with 0, each answer causes the next query
	hasInterval bool          // the protocol declares the pause as its Setup.Interval

	// These fields turn on mistakes.
	isSilent, trustsColors, sharesCounts, neverDecides bool
}

var (
	query  = &protocol.Kind{Name: "query"}
	answer = &protocol.Kind{Name: "answer", Body: 0}
)

func (b snowball) declare() protocol.Protocol {
	return protocol.Protocol{Name: "snowball", Kinds: []*protocol.Kind{query, answer}, Prepare: b.prepare}
}

func (b snowball) prepare(protocol.Values) (setup protocol.Setup, err error) {
	shared := new([2]int)
	setup.New = func() protocol.Behavior {
		if b.sharesCounts {
			return &voter{snowball: b, counts: shared}
		}
		return &voter{snowball: b, counts: new([2]int)}
	}

	if b.hasInterval {
		setup.Interval = b.pause
	}
	return setup, nil
}

type voter struct {
	protocol.Base
	snowball
	color, streak, queries int
	counts                 *[2]int // the number of answers for each color
}

func (v *voter) Start(e protocol.Env) {
	v.color = e.Rand().IntN(2)
	if v.pause == 0 {
		v.ask(e)
	} else {
		e.SetTimer(0, e.Now()+v.pause)
	}
}

func (v *voter) LinkChanged(e protocol.Env, _ protocol.NodeID, change protocol.LinkChange) {
	if v.pause == 0 && change == protocol.WentUp {
		v.ask(e)
	}
}

func (v *voter) TimerFired(e protocol.Env, _ protocol.Timer) {
	if !v.isDone() {
		v.ask(e)
		e.SetTimer(0, e.Now()+v.pause)
	}
}

// isDone reports whether the node has decided, or has given up because its peers do not answer or agree.
func (v *voter) isDone() bool {
	maxQueries := 200
	if v.pause > 0 {
		maxQueries = int(3 * time.Minute / v.pause)
	}
	return !v.neverDecides && (v.streak >= 40 || v.queries >= maxQueries)
}

func (v *voter) ask(e protocol.Env) {
	v.queries++
	if v.isSilent {
		return
	}
	for _, peer := range e.Contacts(1) {
		e.Send(peer, protocol.Packet{Kind: query})
	}
}

func (v *voter) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	if p.Kind == query {
		e.Send(from, protocol.Packet{Kind: answer, Body: v.color})
		return
	}

	color := p.Body.(int)
	if color == 0 || color == 1 || v.trustsColors {
		v.count(color)
	}
	if v.pause == 0 && !v.isDone() {
		v.ask(e)
	}
}

func (v *voter) count(color int) {
	v.counts[color]++
	if color == v.color {
		v.streak++
		return
	}

	v.streak = 0
	if v.counts[color] > v.counts[v.color] {
		v.color = color
	}
}
