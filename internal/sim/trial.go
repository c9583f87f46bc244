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
	"gossip/internal/model/link"
	"gossip/topology"
)

// Try makes two small runs of a user's protocol, and returns the first mistake. Besides those that a guard finds, these
// are a result that differs for one seed, and a run that ends too early.
func Try(p *gossip.Protocol) error {
	cfg, err := trialConfig(p)
	var hashes [2]string
	for i := 0; i < len(hashes) && err == nil; i++ {
		hasher := NewHasher(cfg)
		cfg.Observer = hasher
		if err = runTrial(cfg); err == nil {
			hashes[i] = hasher.Hex()
		}
	}
	if err != nil || hashes[0] == hashes[1] {
		return err
	}
	return &problem.Error{
		Text: "protocol " + p.Info().Name + " is not deterministic: two runs with the same seed differ",
		Hint: "use only e.Now() and e.Rand(), change no global variable, and do not send in the order of a map",
	}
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

// runTrial lets the nodes go on after the end of the run, to see whether they were done.
func runTrial(cfg Config) error {
	const laterRounds = 10
	s, ctx := new(simulation), context.Background()
	return s.runGuarded(ctx, cfg, func() error {
		if r, err := s.run(ctx, cfg); err != nil || r.End != Quiet || !s.active.counted {
			return err
		}
		deliveries := len(s.tally.log)
		s.runNodesUntil(ctx, s.now+laterRounds*int64(RoundLength(cfg.Protocol)))
		if len(s.tally.log) == deliveries {
			return nil
		}
		return s.guard.errorf("still spreads messages when no node is Active, so runs would end too early").
			WithHint("Active must be true while a node will send, offer or await a message")
	})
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
