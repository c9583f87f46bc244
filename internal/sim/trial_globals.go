package sim

import (
	"context"
	"fmt"
	"maps"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
)

// This file finds global variables of a user's protocol. A protocol that resets them at the start gives the same
// results in runs that follow each other, but not in runs that overlap, as those of several workers do. So a trial
// pauses one run, and makes another one meanwhile.

// runPaused makes a run, and calls meanwhile while its messages are still spreading. It returns the outcome as a text:
// the hash of the trace, and the protocol's own metrics. It is an error if meanwhile changes these metrics.
func runPaused(cfg runspec.Config, meanwhile func() error) (string, error) {
	s := new(simulation)
	ctx := context.Background()
	hasher := NewHasher(cfg)
	cfg.Observer = hasher
	cfg.Until = 20 * time.Millisecond // all messages are published, and have made at most a few hops

	var before string
	var isRepeatable bool // false if Measure is not deterministic, which Try reports as such
	_, err := s.runAndCheck(ctx, cfg, func(measure.Result) error {
		before = s.measuredText()
		isRepeatable = s.measuredText() == before
		return nil
	})
	if err != nil {
		return "", err
	}

	if err := meanwhile(); err != nil {
		return "", err
	}

	var outcome string
	err = s.runGuarded(ctx, cfg, func() error {
		if isRepeatable && s.measuredText() != before {
			return sharedStateError(cfg.Protocol)
		}
		s.runLonger(ctx)
		outcome = hasher.Hex() + s.measuredText()
		return nil
	})
	if err != nil {
		return "", err
	}
	return outcome, nil
}

// measuredText returns the values of the protocol's own metrics at each node.
func (s *simulation) measuredText() string { return fmt.Sprint(maps.Collect(s.measurements)) }

// runOtherNetwork makes a run with another seed and more nodes than the other trials, so that it leaves other values
// in global variables.
func runOtherNetwork(p *gossip.Protocol) error {
	cfg, err := trialConfig(p, trialNodes+2) // a regular graph of any degree exists for an even number of nodes
	if err != nil {
		return err
	}

	cfg.Seed++
	_, err = runTrial(cfg)
	return err
}

func sharedStateError(p *gossip.Protocol) error {
	return &problem.Error{
		Text: suspectOf(p) + " shares state between nodes, which real nodes cannot do",
		Hint: "create all that a node changes or measures in Setup.New, not in Prepare or in a global variable",
	}
}
