package recording

import (
	"fmt"
	"io"
	"time"

	"gossip/internal/base/note"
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

// fullError says that a recording has reached a limit of what a browser can show.
type fullError struct {
	things string // what there is too much of, such as "packets"
}

func (e fullError) Error() string { return fmt.Sprintf("the run has too many %s to show", e.things) }

// note explains why the recording ends early. at is the time in the run at which the recording ends. round is the
// length of a round, or 0 if the run has no rounds.
func (e fullError) note(at, round time.Duration) string {
	end := at.Round(100 * time.Microsecond).String()
	if round > 0 {
		end = fmt.Sprintf("round %d", at/round)
	}
	return fmt.Sprintf("the run is shown only until %s, because it has too many %s; gossip simulate measures all of it",
		end, e.things)
}

// maxTraceBytes limits the length of a trace to about five million events. This bounds the running time of a
// simulation in which most events are not recorded, such as timers.
const maxTraceBytes = 500 << 20

// boundedTrace is a reader that fails with a fullError after a number of bytes.
type boundedTrace struct {
	io.Reader
	left int // the number of bytes that may still be read
}

func (b *boundedTrace) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, fullError{"events"}
	}
	n, err := b.Reader.Read(p[:min(len(p), b.left)])
	b.left -= n
	return n, err
}

// AddNotes appends a line to Note for each sentence that is not empty.
func (r *Recording) AddNotes(sentences ...string) {
	for _, n := range note.Of(note.General, sentences...) {
		if r.Note != "" {
			r.Note += "\n"
		}
		r.Note += n.String()
	}
}
