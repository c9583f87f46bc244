package scenario

import (
	"math"
	"math/rand/v2"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
)

// This file draws the subscribers of a run, and the origins of its messages among the honest ones.

// SetWorkload sets the messages, the subscribers and the faults of a run, from its graph and its seed.
func (s *Setup) SetWorkload(cfg *sim.Config) (err error) {
	n := cfg.Graph.Len()
	cfg.Topic, cfg.CountChanged = s.Load.Topic, s.Faults.Has(fault.Corrupt)
	cfg.CountLiars = s.Faults.Has(fault.Lie)
	cfg.SplitTimes, cfg.NoPriority = s.Load.Urgent != nil, s.Load.NoPriority
	if cfg.Messages, cfg.Subscribers, err = s.Workload(n, cfg.Seed); err == nil && len(s.Faults) > 0 {
		spared := origins(cfg.Messages, s.Writes)
		if cfg.Protocol.Info().Learns() && !slices.Contains(spared, 1) {
			spared = slices.Insert(spared, 0, 1) // it may be the server; else a mean would mix two kinds of runs
		}
		cfg.Faults, err = s.Faults.Timeline(n, cfg.Seed, spared...)
	}
	return err
}

// Workload returns the messages of a run among n nodes, and its subscribers; nil means all nodes.
func (s *Setup) Workload(n int, seed uint64) (messages []sim.Message, subscribers []int, err error) {
	if s.Load.Count == 0 {
		return nil, nil, nil
	}
	subscribers = drawSubscribers(s.Load, n, seed)
	if !s.Load.DrawsOrigins() {
		return drawMessages(s.Load, n, seed), subscribers, nil
	}
	byzantine, err := s.Faults.Byzantine(n, seed, origins(nil, s.Writes)...)
	if err != nil || byzantine == nil && subscribers == nil {
		return drawMessages(s.Load, n, seed), nil, err
	}
	candidates := slices.Clone(subscribers)
	for id := 1; subscribers == nil && id <= n; id++ {
		candidates = append(candidates, id)
	}
	first := candidates[0]
	candidates = slices.DeleteFunc(candidates, func(id int) bool {
		_, isByzantine := slices.BinarySearch(byzantine, id)
		return isByzantine
	})
	if len(candidates) == 0 {
		candidates = []int{first} // the faults then spare it
	}
	messages = drawMessages(s.Load, len(candidates), seed)
	for i := range messages {
		messages[i].Origin = candidates[messages[i].Origin-1]
	}
	return messages, subscribers, nil
}

// drawSubscribers returns the nodes that subscribe, ascending, or nil if all do. A fixed origin is among them,
// and a larger fraction contains a smaller one.
func drawSubscribers(l settings.Load, n int, seed uint64) []int {
	count := max(int(math.Round(l.Subscribers*float64(n))), 1)
	if l.Subscribers == 0 || count == n {
		return nil
	}
	ids := rand.New(rand.NewPCG(seed, subscriberDraws)).Perm(n)
	for i := range ids {
		ids[i]++
	}
	if !l.DrawsOrigins() {
		at := slices.Index(ids, l.Node)
		ids[0], ids[at] = ids[at], ids[0]
	}
	return slices.Sorted(slices.Values(ids[:count]))
}
