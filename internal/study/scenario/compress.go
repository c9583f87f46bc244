package scenario

import (
	"strconv"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/filler"
)

// noteCompression adds notes that say on which kind of message text the gain of compression was measured.
func (w *Sweep) noteCompression() {
	var entropies []string
	hasShortTexts, hasForged := false, false
	for _, p := range w.Points {
		s := p.Setup
		if !s.Node.Compress || !p.Publishes() {
			continue
		}
		if s.Load.Size == 0 {
			hasShortTexts = true
		}
		if s.Faults.Has(fault.Corrupt) {
			hasForged = true
		}
		if s.Load.Entropy != nil {
			entropies = append(entropies, strconv.Itoa(*s.Load.Entropy))
		}
	}

	add := func(sentence string) { w.Notes.Add(note.Note{Text: sentence, Importance: note.Background}) }
	if entropies != nil {
		someEntropies := text.Or(SomeDistinct(entropies))
		add("compression is measured on " + filler.Describe(someEntropies))
	}
	if entropies != nil && hasForged {
		add("the texts that corrupt nodes send repeat one word, and compress to almost nothing")
	}
	if hasShortTexts {
		add("without --size, texts have a few bytes, so compression can save only on the rest of the packets")
	}
}
