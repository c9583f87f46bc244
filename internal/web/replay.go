package web

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"sync"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/web/recording"
)

// JudgedRun is a run of a user's program. Clients give the nodes values to spread, and the run has a trace of how some
// of these values spread.
type JudgedRun interface {
	// TracedValues returns the values that have a trace, beginning with the value to show first.
	TracedValues() []int64
	// WriteTraceOf writes the trace of one value. It is never called concurrently.
	WriteTraceOf(value int64, out io.Writer) error
}

// replayer answers POST /replay.
type replayer struct {
	trace string // the path of a trace file; empty if there is none

	mu     sync.Mutex // serializes the calls of judged
	judged JudgedRun  // may be nil
}

func (p *replayer) replay(r *http.Request) (*recording.Recording, error) {
	if p.judged != nil {
		return p.replayValue(r.FormValue("value"))
	}
	if p.trace == "" {
		return nil, problem.Usagef("no trace file is loaded").WithHint("run gossip replay FILE")
	}

	file, err := os.Open(p.trace)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return recording.ReadTrace(file)
}

// replayValue records how a value of the judged run spread. If wanted is empty, it takes the first value.
func (p *replayer) replayValue(wanted string) (*recording.Recording, error) {
	p.mu.Lock()
	defer p.mu.Unlock()

	values := p.judged.TracedValues()
	var texts []string
	for _, value := range values {
		texts = append(texts, strconv.FormatInt(value, 10))
	}
	i := slices.Index(texts, cmp.Or(wanted, texts[0]))
	if i < 0 {
		return nil, problem.Usagef("%q is not among the lost values of this run", text.Excerpt(wanted, 40)).
			WithHint("remove value from the URL")
	}

	var trace bytes.Buffer
	if err := p.judged.WriteTraceOf(values[i], &trace); err != nil {
		return nil, err
	}
	run, err := recording.ReadTrace(&trace)
	if err != nil {
		return run, err
	}
	run.Judged.Values = texts
	return run, nil
}
