package recording

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
)

// CheckSize refuses a network that has more than MaxNodes.
func CheckSize(nodes int) error {
	if nodes > MaxNodes {
		return problem.Usagef("the web UI shows at most %d nodes, but this run has %d", MaxNodes, nodes).
			WithHint("use fewer nodes, or run gossip simulate without --ui")
	}
	return nil
}

// fullError says that a recording has as much of something as a browser can show.
type fullError struct{ things string }

func (e fullError) Error() string { return fmt.Sprintf("the run has too many %s to show", e.things) }

// note explains a recording that ends at this time of its run. round is 0 if the run has no rounds.
func (e fullError) note(at, round time.Duration) string {
	end := at.Round(100 * time.Microsecond).String()
	if round > 0 {
		end = fmt.Sprintf("round %d", at/round)
	}
	return fmt.Sprintf("the run is shown only until %s, because it has too many %s; gossip simulate measures all of it",
		end, e.things)
}

// maxTraceBytes bounds the time of a simulation whose events are mostly not recorded, such as timers. It is about
// five million events.
const maxTraceBytes = 500 << 20

// boundedTrace fails with a fullError after a number of bytes.
type boundedTrace struct {
	io.Reader
	left int
}

func (b *boundedTrace) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, fullError{"events"}
	}
	n, err := b.Reader.Read(p[:min(len(p), b.left)])
	b.left -= n
	return n, err
}

// AddNotes appends sentences to the note, except empty ones.
func (r *Recording) AddNotes(notes ...string) {
	notes = slices.DeleteFunc(slices.Concat([]string{r.Note}, notes), func(note string) bool { return note == "" })
	r.Note = strings.Join(notes, ". ")
}
