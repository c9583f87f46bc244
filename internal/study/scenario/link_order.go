package scenario

import (
	"cmp"
	"math/rand/v2"

	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// noteLinkOrder adds a note if a random latency delays the messages of a point much more than its mean suggests,
// because the links keep their packets in order.
func (w *Sweep) noteLinkOrder(p Point) {
	s := p.Setup
	keepsOrder := s.Links.CanReorder() && !s.Links.Datagrams && !s.Rounds.Synchronous
	// Cycles and limited rates delay a series of messages much more than the order does.
	isPacedOtherwise := s.Protocol.Info().Periodic || s.Upload.String() != "" || s.Links.Bandwidth > 0
	if !keepsOrder || isPacedOtherwise || s.Load.Count < 2 || w.Scenario.Command != settings.Simulate {
		return
	}

	// With the default latency, only a large effect gets a note.
	notable := 1.5
	if !w.Scenario.hasDefaultLatency() {
		notable = 1.2
	}
	if slowdownByOrder(typicalLatency(s.Links), s.Load) >= notable {
		w.addNote("with a random latency, packets wait for earlier ones on their link, as in TCP; " +
			"--datagrams lets them overtake")
	}
}

// hasDefaultLatency reports whether no flag changes the latency. It compares the value of --latency, because results
// record the default, which therefore counts as given when they are repeated.
func (s *Scenario) hasDefaultLatency() bool {
	isDefault := s.Text("latency") == s.Flag("latency").Default
	return isDefault && !s.IsGiven("latency-between") && !s.IsGiven("latency-jitter")
}

// typicalLatency returns the latency that takes the most time on the way of a message.
func typicalLatency(links link.Settings) link.Latency {
	if links.Table != nil {
		return links.Jitter.Plus(links.Table.Longest / 2)
	}
	return cmp.Or(links.Between, links.Latency)
}

// slowdownByOrder estimates the factor by which the order raises the mean delay on a link that carries all messages.
func slowdownByOrder(latency link.Latency, load settings.Load) float64 {
	const packets = 2000
	sampler := latency.Sampler()
	random := rand.NewPCG(1, 1) // the note must not depend on the seed

	var drawnSum, delaySum, delay float64
	for i := range packets {
		if i%load.Count == 0 { // the series of messages begins again, on an empty link
			delay = 0
		}
		drawn := float64(sampler.Draw(random.Uint64()))
		delay = max(drawn, delay-load.Interval)
		drawnSum += drawn
		delaySum += delay
	}
	return delaySum / max(drawnSum, 1)
}
