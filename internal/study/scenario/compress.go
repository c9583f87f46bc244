package scenario

import (
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/filler"
)

// chooseEntropy makes the texts of --size and --urgent-size random if the nodes compress them, and only then.
func (s *Setup) chooseEntropy() {
	if !s.Compress || s.Load.Size == 0 && s.Load.UrgentSize == 0 {
		s.Load.Entropy = nil
	} else if s.Load.Entropy == nil {
		s.Load.Entropy = new(filler.DefaultEntropy)
	}
}

// checkEntropy refuses --entropy if no point uses it.
func (w *Sweep) checkEntropy() error {
	if w.Scenario.IsGiven("entropy") && !w.AnyPoint(func(p Point) bool { return p.Setup.Load.Entropy != nil }) {
		return UnusedEntropyError()
	}
	return nil
}

// UnusedEntropyError is the error for an --entropy without the flags that it needs.
func UnusedEntropyError() error {
	return problem.Usagef("--entropy applies only to the texts of --size, and only with --compress").
		WithHint("give all three, as in --compress --size 1KiB --entropy 4, or omit --entropy")
}

// CompressionNotes states which texts the gain of compression is for.
func (w *Sweep) CompressionNotes() (notes []string) {
	var entropies []string
	hasLabels, hasForged := false, false
	for _, p := range w.Points {
		s := p.Setup
		if !s.Compress || !p.Publishes() {
			continue
		}
		hasLabels, hasForged = hasLabels || s.Load.Size == 0, hasForged || s.Faults.Has(fault.Corrupt)
		if s.Load.Entropy != nil {
			entropies = append(entropies, strconv.Itoa(*s.Load.Entropy))
		}
	}
	if entropies != nil {
		notes = append(notes, "compression is measured on "+filler.Describe(text.Or(SomeDistinct(entropies))))
	}
	if entropies != nil && hasForged {
		notes = append(notes, "the texts that corrupt nodes send repeat one word, and compress to almost nothing")
	}
	if hasLabels {
		notes = append(notes, "without --size, texts have a few bytes, so compression can save only on the rest "+
			"of the packets")
	}
	return notes
}
