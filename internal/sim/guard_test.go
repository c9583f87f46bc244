package sim

import (
	"math"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/declare"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// scripted is a user's protocol. It floods unless it has a function for deliveries.
type scripted struct {
	protocol.Base
	delivered, duplicate func(e protocol.Env, from protocol.NodeID, i int)
	fired                func(e protocol.Env)
	receive              func(e protocol.Env, from protocol.NodeID, p protocol.Packet)
	start                func(e protocol.Env)
	measure              func(e protocol.Env) float64
	interval             time.Duration
	isActive, isEndless  bool
	prepare              func(s *scripted) // may change the others for one Setup
}

func (s scripted) Start(e protocol.Env) {
	if s.start != nil {
		s.start(e)
	}
}

func (s scripted) Measure(o protocol.Oracle, _ string) float64 {
	if s.measure == nil {
		return math.NaN()
	}
	return s.measure(o)
}

func (s scripted) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if s.delivered == nil {
		e.Flood(from, i)
	} else {
		s.delivered(e, from, i)
	}
}

func (s scripted) Duplicate(e protocol.Env, from protocol.NodeID, i int) {
	if s.duplicate != nil {
		s.duplicate(e, from, i)
	}
}

func (s scripted) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	if s.receive != nil {
		s.receive(e, from, p)
	}
}

func (s scripted) TimerFired(e protocol.Env, _ protocol.Timer) { s.fired(e) }

func (s scripted) Active(protocol.Env) bool { return s.isActive }

var (
	numberKind = &protocol.Kind{Name: "number", Body: 0.0}
	wordKind   = &protocol.Kind{Name: "word", Body: ""}
	listKind   = &protocol.Kind{Name: "list", Notices: true, Role: protocol.Request}
)

// run spreads one message along a line of five nodes.
func (s scripted) run(t *testing.T) (measure.Result, error) {
	return s.runWith(t, runspec.Config{Messages: []runspec.Message{{Origin: 1}}})
}

// runWith makes a run on a line of five nodes.
func (s scripted) runWith(t *testing.T, cfg runspec.Config) (measure.Result, error) {
	trials.Clear()
	row, err := declare.Added(protocol.Protocol{
		Name: "mine", Kinds: []*protocol.Kind{numberKind, wordKind, listKind},
		Metrics: []protocol.Metric{{Name: "value"}},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			own := s
			if s.prepare != nil {
				s.prepare(&own)
			}
			create := func() protocol.Behavior { return own }
			return protocol.Setup{New: create, Interval: s.interval, Endless: s.isEndless}, nil
		},
	})
	require.NoError(t, err)
	if !cfg.Rounds.Synchronous {
		cfg.Network.Latency = link.Uniform(time.Second, time.Second)
	}
	cfg.Protocol, err = gossip.NewProtocol(gossip.Selection{Protocol: row})
	require.NoError(t, err)
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: "line", N: 5})
	require.NoError(t, err)
	return Run(t.Context(), cfg)
}

func onDelivery(act func(e protocol.Env)) scripted {
	return scripted{delivered: func(e protocol.Env, _ protocol.NodeID, _ int) { act(e) }}
}

func sending(p protocol.Packet) scripted {
	return onDelivery(func(e protocol.Env) { e.Send(e.Peers().At(0), p) })
}

func ticking(interval time.Duration) scripted {
	set := func(e protocol.Env) { e.SetTimer(0, e.Now()+interval) }
	s := onDelivery(set)
	s.fired = set
	return s
}

// delaying floods a second after each delivery.
func delaying() scripted {
	s := ticking(time.Second)
	s.fired = func(e protocol.Env) { e.Flood(0, 0) }
	return s
}

func TestMistakesOfAUsersProtocolAreNamed(t *testing.T) {
	var calls time.Duration
	unstable, neverActive, alwaysActive := delaying(), delaying(), ticking(time.Second)
	unstable.delivered = func(e protocol.Env, _ protocol.NodeID, _ int) { calls++; e.SetTimer(0, e.Now()+calls) }
	neverActive.interval, alwaysActive.interval, alwaysActive.isActive = time.Second, time.Second, true
	echo := sending(protocol.Packet{Kind: listKind})
	echo.receive = protocol.Env.Send
	sharing := scripted{prepare: func(s *scripted) {
		var once sync.Once
		s.delivered = func(e protocol.Env, from protocol.NodeID, i int) { once.Do(func() { e.Flood(from, i) }) }
	}}
	reusing := onDelivery(func(e protocol.Env) {
		notices := slices.Repeat([]protocol.Notice{{Key: e.Message(0).Key}}, 2)
		e.Send(e.Peers().At(0), protocol.Packet{Kind: listKind, Notices: notices})
	})
	reusing.receive = func(_ protocol.Env, _ protocol.NodeID, p protocol.Packet) { p.Notices[0].Value++ }
	for want, s := range testenv.SampleByName(4, map[string]scripted{
		"panicked: runtime error: index out of range":  onDelivery(func(e protocol.Env) { _ = e.Topics()[0] }),
		"panicked: the node has no message at this":    onDelivery(func(e protocol.Env) { e.Relay(2, 99) }),
		"panicked: the number of a timer must be":      onDelivery(func(e protocol.Env) { e.SetTimer(64, e.Now()) }),
		"sets timer 0 to 1s after the Unix epoch":      onDelivery(func(e protocol.Env) { e.SetTimer(0, time.Second) }),
		"from node 1 to node 3, which is not its peer": onDelivery(func(e protocol.Env) { e.Relay(3, 0) }),
		"to node 0, which is not its peer":             {delivered: protocol.Env.Relay},
		"is not in Protocol.Kinds":                     sending(protocol.Packet{Kind: &protocol.Kind{Name: "other"}}),
		"type int, but Kind.Body has the type float64": sending(protocol.Packet{Kind: numberKind, Body: 1}),
		"the wire: json: unsupported value: NaN":       sending(protocol.Packet{Kind: numberKind, Body: math.NaN()}),
		`the wire: "\xff" arrives as`:                  sending(protocol.Packet{Kind: wordKind, Body: "\xff"}),
		"no message can have the key": sending(protocol.Packet{
			Kind: listKind, Notices: []protocol.Notice{{}},
		}),
		"shares state between nodes":                 sharing,
		"changes a packet of kind list after it was": reusing,
		"is not deterministic":                       unstable,
		"runs would end too early":                   neverActive,
		"its nodes still are Active":                 alwaysActive,
		"its nodes still send packets or set timers": echo,
		"never lets time pass":                       ticking(0),
		"its packets or timers multiply":             {duplicate: protocol.Env.Flood},
	}) {
		_, err := s.run(t)
		assert.ErrorContains(t, err, want)
		assert.Regexp(t, "^protocol mine ", err, want)
	}
}

// The guard lets such a protocol take ten million steps.
func TestLongABusyProtocolThatNeverEndsIsNamed(t *testing.T) {
	testenv.Long(t)
	_, err := ticking(100 * time.Microsecond).run(t)
	assert.ErrorContains(t, err, "protocol mine never ends: 17m")
}

func TestGlobalVariablesAreNamed(t *testing.T) {
	// Each protocol but the last gives the same results in all runs that follow each other.
	drawn := make(map[protocol.NodeID]float64)
	draw := func(e protocol.Env) { drawn[e.ID()] = e.Rand().Float64() }
	started := make(map[protocol.NodeID]bool)
	starts := 0.0
	for name, s := range map[string]scripted{
		"a metric reads what each run resets": {start: draw, measure: func(protocol.Env) float64 { return drawn[1] }},
		"a node reads what each run resets": {start: draw,
			delivered: func(e protocol.Env, from protocol.NodeID, i int) {
				if drawn[e.ID()] > 0.3 {
					e.Flood(from, i)
				}
			}},
		"a metric reads a set": {
			start:   func(e protocol.Env) { started[e.ID()] = true },
			measure: func(protocol.Env) float64 { return float64(len(started)) },
		},
		"a metric reads a counter": {
			start:   func(protocol.Env) { starts++ },
			measure: func(protocol.Env) float64 { return starts },
		},
	} {
		_, err := s.run(t)
		assert.ErrorContains(t, err, "protocol mine shares state between nodes", name)
	}

	_, err := scripted{measure: func(e protocol.Env) float64 { return e.Now().Seconds() }}.run(t)
	assert.NoError(t, err, "a metric may read the clock")
}

func TestARunWithoutMessagesLastsUntilItsLimit(t *testing.T) {
	const period = 2 * time.Second
	wait := func(e protocol.Env) { e.SetTimer(0, e.Now()+period) }
	s := scripted{start: wait, interval: period}
	s.fired = func(e protocol.Env) {
		e.Send(e.Peers().At(0), protocol.Packet{Kind: numberKind, Body: 1.0})
		wait(e)
	}

	for _, s.isEndless = range []bool{false, true} {
		for _, synchronous := range []bool{false, true} {
			cfg := runspec.Config{Until: 30 * time.Second}
			cfg.Rounds.Synchronous = synchronous
			r, err := s.runWith(t, cfg)
			require.NoError(t, err)
			assert.Equal(t, trace.Expired, r.End)
			packets, _ := r.Value("messages")
			assert.Equal(t, 75.0, packets, "each of 5 nodes sends in 15 periods")
		}
	}
}

func TestAMethodThatDoesNotReturnIsNamed(t *testing.T) {
	defer func(usual time.Duration) { maxCallTime = usual }(maxCallTime)
	maxCallTime = 100 * time.Millisecond
	_, err := onDelivery(func(protocol.Env) {
		<-t.Context().Done()
		runtime.Goexit()
	}).run(t)
	assert.EqualError(t, err, "protocol mine hangs: a method has not returned for 100ms")
	assert.Contains(t, problem.HintOf(err), "TestAMethodThatDoesNotReturnIsNamed.func2 at ")
}

func TestWithoutCyclesARunWaitsForAllTimers(t *testing.T) {
	r, err := delaying().run(t)
	require.NoError(t, err)
	assert.Equal(t, trace.Covered, r.End)
	last, _ := r.Value("t_last")
	assert.Equal(t, 8.0, last, "four hops, each with a second of delay and one of latency")
}

func TestARunWaitsForRequests(t *testing.T) {
	s := scripted{interval: time.Second}
	s.delivered = func(e protocol.Env, _ protocol.NodeID, i int) {
		e.SendNotice(e.Peers().At(e.Peers().Len()-1), listKind, protocol.Notice{Key: e.Message(i).Key})
	}
	s.receive = func(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
		if i, found := e.Find(p.Notices[0].Key); found {
			e.Relay(from, i)
		} else {
			e.Send(from, p)
		}
	}
	r, err := s.run(t)
	require.NoError(t, err)
	assert.Equal(t, trace.Covered, r.End)
}

func TestAnEndlessProtocolNeedsNoMethodActive(t *testing.T) {
	s := delaying()
	s.isEndless, s.interval = true, time.Millisecond // so it is idle for far more than idleRounds
	r, err := s.run(t)
	require.NoError(t, err)
	assert.Equal(t, trace.Covered, r.End)
}
