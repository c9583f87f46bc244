package scenario

import (
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/filler"
)

// CompressionNotes states which texts the gain of compression is for.
func (w *Sweep) CompressionNotes() (notes []string) {
	var entropies []string
	hasLabels, hasForged := false, false
	for _, p := range w.Points {
		s := p.Setup
		if !s.Node.Compress || !p.Publishes() {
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
