package judgetest

import (
	"context"
	"crypto/sha256"
	"io"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/judge/program"
)

// Main is the main function of a node. It must return when ctx ends, or when in or out fails. Its error is its
// log.
type Main func(ctx context.Context, in io.Reader, out io.Writer) error

// Starter returns a starter that calls main for each process.
func Starter(main Main) program.Starter {
	return func(name string) (program.Process, error) {
		ctx, cancel := context.WithCancel(context.Background())
		random := rand.New(rand.NewChaCha8(sha256.Sum256([]byte(name))))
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

// goroutine implements program.Process. A pause holds back its output.
type goroutine struct {
	*io.PipeReader
	*io.PipeWriter
	stdin  *io.PipeReader
	stdout *io.PipeWriter
	cancel context.CancelFunc
	exited chan struct{}
	log    atomic.Pointer[string] // nil unless it has failed

	mu      sync.Mutex
	resumed chan struct{} // nil unless it is paused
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

// handlingTime is the most that a write takes. Without it, a virtual clock would give many events the same time.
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
	if <-g.exited; g.log.Load() != nil {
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
