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
	"gossip/internal/model/trace"
	"gossip/protocol"
	"gossip/topology"
)

// Try makes some small runs of a user's protocol, and returns the first mistake. Besides those that a guard finds, these
// are a result that differs for one seed, state that nodes share, and a run that ends too early.
func Try(p *gossip.Protocol) error {
	cfg, err := trialConfig(p)
	if err != nil {
		return err
	}
	separate, single := cfg, cfg
	if separate.Protocol, err = withSeparateSetups(p); err != nil {
		return err
	}
	single.Messages = cfg.Messages[:1] // no other message keeps this run going
	var outcomes [4]string
	for i, cfg := range []Config{cfg, cfg, separate, single} {
		if outcomes[i], err = runTrial(cfg); err != nil {
			return err
		}
	}
	switch name := p.Info().Name; {
	case outcomes[1] != outcomes[0]:
		return &problem.Error{Text: "protocol " + name + " is not deterministic: two runs with the same seed differ",
			Hint: "use only e.Now() and e.Rand(), change no global variable, and do not send in the order of a map"}
	case outcomes[2] != outcomes[0]:
		return &problem.Error{Text: "protocol " + name + " shares state between nodes, which real nodes cannot do",
			Hint: "create all that a node changes in Setup.New, not in Prepare"}
	}
	return nil
}

// withSeparateSetups returns the protocol with a call of Prepare for each node, as in real processes.
func withSeparateSetups(p *gossip.Protocol) (*gossip.Protocol, error) {
	row, prepare := p.Info(), p.Info().Prepare
	row.Prepare = func(v protocol.Values) (protocol.Setup, error) {
		setup, err := prepare(v)
		setup.New = func() protocol.Behavior {
			own, _ := prepare(v) // it has accepted these values
			return own.New()
		}
		return setup, err
	}
	return gossip.NewProtocol(gossip.Selection{
		Protocol: row, Membership: p.Membership(), Params: param.ByName(p.Settings()),
	})
}

// trialRounds limits a trial, in units of RoundLength.
const trialRounds = 100

func trialConfig(p *gossip.Protocol) (Config, error) {
	const nodes, messages = 40, 6
	degree := min(max(p.Info().Degree, 6), nodes-1)
	if p.Info().Multicasts {
		degree = nodes - 1
	}
	graph, err := topology.Generate(topology.Spec{
		Kind: "random", N: nodes, Seed: 1, Values: map[string]float64{"degree": float64(degree)},
	})
	cfg := Config{
		Graph: graph, Protocol: p, Seed: 1, Until: trialRounds * RoundLength(p),
		Network: link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond), Loss: 0.1},
	}
	for i := range messages {
		cfg.Messages = append(cfg.Messages, Message{Origin: 1 + i/2, At: time.Duration(i) * time.Millisecond})
	}
	return cfg, err
}

// runTrial returns the hash of the trace, with the protocol's metrics.
func runTrial(cfg Config) (string, error) {
	s, ctx, hasher := new(simulation), context.Background(), NewHasher(cfg)
	cfg.Observer = hasher
	var r Result
	err := s.runGuarded(ctx, cfg, func() (err error) {
		if r, err = s.run(ctx, cfg); err != nil || r.End != trace.Quiet || !s.active.counted {
			return err
		}
		return s.checkIsDone(ctx)
	})
	if err != nil {
		return "", err
	}
	return fmt.Sprint(hasher.Hex(), r.ofRows), nil
}

// checkIsDone lets the nodes go on after the end of the run.
func (s *simulation) checkIsDone(ctx context.Context) error {
	const laterRounds = 10
	deliveries := len(s.tally.log)
	s.runNodesUntil(ctx, s.now+laterRounds*int64(max(RoundLength(s.cfg.Protocol), 100*time.Millisecond)))
	if len(s.tally.log) == deliveries {
		return nil
	}
	return s.guard.errorf("still spreads messages when no node is Active, so runs would end too early").
		WithHint("Active must be true while a node will send, offer or request a message\n" +
			"announcements and requests need their Kind.Role")
}

// trials has a func() error for each user's protocol with its settings.
var trials sync.Map

// TryOnce is Try before the first run with some settings. It leaves situational mistakes to that run, because the
// protocol may be meant only for its network.
func TryOnce(ctx context.Context, p *gossip.Protocol) error {
	key := fmt.Sprint(p.Info().Name, p.Settings())
	trial, _ := trials.LoadOrStore(key, sync.OnceValue(func() error { return Try(p) }))
	_, err := parallel.Interruptible(ctx, func() (any, error) { return nil, trial.(func() error)() })
	if !errors.As(err, new(situationalError)) {
		return err
	}
	return nil
}
