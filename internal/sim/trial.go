package sim

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/protocol"
	"gossip/topology"
)

// Try makes a few small runs of a user's protocol and membership, and returns the first mistake that it finds. In
// addition to the checks of a guard, it detects different results for the same seed, state that nodes share, and a run
// that ends too early.
func Try(p *gossip.Protocol) error {
	trialMutex.Lock()
	defer trialMutex.Unlock()

	if !p.Membership().IsAdded {
		return trySuspect(p)
	}
	alone, err := withIdleProtocol(p)
	if err != nil {
		return err
	}
	if err := trySuspect(alone); err != nil || !p.Info().IsAdded {
		return err
	}
	return trySuspect(p)
}

// trySuspect makes the trial runs for the code that suspectOf names.
func trySuspect(p *gossip.Protocol) error {
	cfg, err := trialConfig(p, trialNodes)
	if err != nil {
		return err
	}

	// This run is the first, because after other runs a global set or maximum may have stopped changing.
	interrupted, err := runPaused(cfg, func() error { return runOtherNetwork(p) })
	if err != nil {
		return err
	}
	uninterrupted, err := runPaused(cfg, func() error { return nil })
	if err != nil {
		return err
	}

	separate := cfg
	if separate.Protocol, err = withSeparateSetups(p); err != nil {
		return err
	}
	single := cfg
	single.Messages = cfg.Messages[:min(1, len(cfg.Messages))] // with one message, runTrial sees an early end

	var outcomes [4]string
	for i, cfg := range []runspec.Config{cfg, cfg, separate, single} {
		if outcomes[i], err = runTrial(cfg); err != nil {
			return err
		}
	}

	// The fourth run only had to end without an error.
	original, repeated, withSeparateState := outcomes[0], outcomes[1], outcomes[2]
	switch {
	case repeated != original:
		return &problem.Error{
			Text: suspectOf(p) + " is not deterministic: two runs with the same seed differ",
			Hint: "use only e.Now() and e.Rand(), change no global variable, and do not send in the order of a map",
		}
	case withSeparateState != original, interrupted != uninterrupted:
		return sharedStateError(p)
	}
	return tryParts(cfg)
}

// trialMutex lets only one trial run at a time. Otherwise the trials for the points of a sweep would use a protocol's
// global variables concurrently, and could crash before they report them.
var trialMutex sync.Mutex

// withSeparateSetups returns a variant of the protocol that calls Prepare once for each node, as real processes do.
func withSeparateSetups(p *gossip.Protocol) (*gossip.Protocol, error) {
	row := p.Info()
	prepare := row.Prepare
	row.Prepare = func(v protocol.Values) (protocol.Setup, error) {
		setup, err := prepare(v)
		setup.New = func() protocol.Behavior {
			own, _ := prepare(v) // prepare has already accepted these values
			return own.New()
		}
		return setup, err
	}

	membership := p.Membership()
	if membership.IsAdded {
		membership = withSeparateMembers(membership)
	}
	return gossip.NewProtocol(gossip.Selection{
		Protocol:   row,
		Membership: membership,
		Params:     param.ByName(p.Settings()),
	})
}

const (
	trialNodes  = 40
	trialRounds = 100 // the limit of a trial, in units of RoundLength
)

// trialConfig returns a run on a small random graph with latency and loss, in which three nodes publish two messages
// each.
func trialConfig(p *gossip.Protocol, nodes int) (runspec.Config, error) {
	const messages = 6
	degree := min(max(p.Info().Degree, 6), nodes-1)
	if p.Info().Multicasts {
		degree = nodes - 1
	}
	graph, err := topology.Generate(topology.Spec{
		Kind:   "random",
		N:      nodes,
		Seed:   1,
		Values: map[string]float64{"degree": float64(degree)},
	})

	cfg := runspec.Config{
		Graph:    graph,
		Protocol: p,
		Seed:     1,
		Until:    trialRounds * p.RoundLength(),
		Network:  link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond), Loss: 0.1},
	}
	for i := range messages {
		cfg.Messages = append(cfg.Messages, runspec.Message{Origin: 1 + i/2, At: time.Duration(i) * time.Millisecond})
	}
	if isOnlyMembershipAdded(p) {
		cfg = forMembership(cfg)
	}
	return cfg, err
}

// runTrial makes one run, and returns its outcome as a text: the hash of the trace, and the protocol's own metrics.
func runTrial(cfg runspec.Config) (string, error) {
	s := new(simulation)
	ctx := context.Background()
	hasher := NewHasher(cfg)
	cfg.Observer = hasher

	r, err := s.runAndCheck(ctx, cfg, func(r measure.Result) error {
		if r.End == trace.Quiet && s.active.tracked {
			return s.checkIsDone(ctx)
		}
		return nil
	})
	if err != nil {
		return "", err
	}
	return fmt.Sprint(hasher.Hex(), r.Others()), nil
}

// checkIsDone lets the nodes continue after the end of the run, and returns an error if they still deliver a message.
func (s *simulation) checkIsDone(ctx context.Context) error {
	deliveries := len(s.tally.deliveries)
	s.runLonger(ctx)
	if len(s.tally.deliveries) == deliveries {
		return nil
	}
	return s.guard.errorf("still spreads messages when no node is Active, so runs would end too early").
		WithHint("Active must be true while a node will send, offer or request a message\n" +
			"announcements and requests need their Kind.Role")
}

// runLonger lets the nodes continue for some rounds after the end of the run.
func (s *simulation) runLonger(ctx context.Context) {
	const laterRounds = 10
	roundLength := max(s.cfg.Protocol.RoundLength(), 100*time.Millisecond)
	if isOnlyMembershipAdded(s.cfg.Protocol) {
		roundLength = s.cfg.Protocol.Period()
	}
	s.runNodesUntil(ctx, s.now+laterRounds*int64(roundLength))
}

// trials maps the names and the settings of a protocol and a membership to a func() error that calls Try only once.
var trials sync.Map

// TryOnce calls Try once for each combination of a protocol, a membership and their settings.
//
// TryOnce ignores mistakes that may depend on the network, such as a panic or a packet to a node that is no peer,
// because the protocol may not be meant for the network of the trial. If such a mistake also occurs in the actual run,
// the guard of that run finds it.
func TryOnce(ctx context.Context, p *gossip.Protocol) error {
	key := fmt.Sprint([]string{p.Info().Name, p.Membership().Name}, p.Settings())
	stored, _ := trials.LoadOrStore(key, sync.OnceValue(func() error { return Try(p) }))
	trial := stored.(func() error)

	_, err := parallel.Interruptible(ctx, func() (any, error) { return nil, trial() })
	if errors.As(err, new(situationalError)) {
		return nil
	}
	return err
}
