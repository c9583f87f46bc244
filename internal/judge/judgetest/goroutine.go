package judgetest

import (
	"context"
	"crypto/sha256"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/judge/program"
)

// Main is the main function of a node. It must return when ctx ends, or when in or out fails. The error that it
// returns becomes the log of the node.
type Main func(ctx context.Context, in io.Reader, out io.Writer) error

// Starter returns a starter that calls main for each process.
func Starter(main Main) program.Starter {
	return func(name string) (program.Process, error) {
		ctx, cancel := context.WithCancel(context.Background())
		seed := sha256.Sum256([]byte(name))
		random := rand.New(rand.NewChaCha8(seed))
		g := &goroutine{cancel: cancel, exited: make(chan struct{}), random: random}
		g.stdin, g.PipeWriter = io.Pipe()
		g.PipeReader, g.stdout = io.Pipe()

		go func() {
			if err := main(ctx, g.stdin, g.stdout); err != nil {
				g.log.Store(new(err.Error()))
			}
			g.stdin.Close()
			g.stdout.Close()
			close(g.exited)
		}()
		return g, nil
	}
}

// goroutine implements program.Process. A pause does not stop the goroutine, but holds back its output.
type goroutine struct {
	*io.PipeReader // the judge's end of stdout
	*io.PipeWriter // the judge's end of stdin
	stdin          *io.PipeReader
	stdout         *io.PipeWriter

	cancel context.CancelFunc
	exited chan struct{}
	log    atomic.Pointer[string] // the text of the error that Main returned, or nil

	mu      sync.Mutex
	resumed chan struct{} // closed by Resume; nil unless the node is paused
	random  *rand.Rand    // draws the handling times; seeded with the node's name, so that a run repeats
}

func (g *goroutine) Read(b []byte) (int, error) {
	n, err := g.PipeReader.Read(b)
	g.mu.Lock()
	resumed := g.resumed
	g.mu.Unlock()
	if resumed != nil {
		<-resumed
	}
	return n, err
}

// handlingTime is the maximum random delay of a write. Without the delay, a virtual clock would give many events the
// same time.
const handlingTime = time.Millisecond

func (g *goroutine) Write(b []byte) (int, error) {
	g.mu.Lock()
	delay := time.Duration(g.random.Int64N(int64(handlingTime)))
	g.mu.Unlock()

	time.Sleep(delay)
	return g.PipeWriter.Write(b)
}

func (g *goroutine) CloseInput() { g.PipeWriter.Close() }

func (g *goroutine) UnreadInput() int { return 0 }

func (g *goroutine) Pause() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.resumed == nil {
		g.resumed = make(chan struct{})
	}
}

func (g *goroutine) Resume() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.resumed != nil {
		close(g.resumed)
		g.resumed = nil
	}
}

func (g *goroutine) Kill() {
	g.cancel()
	g.stdin.Close()
	g.stdout.Close()
	g.Resume()
}

func (g *goroutine) Wait() string {
	<-g.exited
	if g.log.Load() != nil {
		return "exited with code 1"
	}
	return "exited with code 0"
}

func (g *goroutine) LogTail() []string {
	if line := g.log.Load(); line != nil {
		return []string{*line}
	}
	return nil
}

func (g *goroutine) StackTrace() string {
	return program.DescribeStackTrace([]byte(strings.Join(g.LogTail(), "\n")))
}
