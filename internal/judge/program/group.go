package program

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/real/proc"
)

// A Command says what to run.
type Command struct {
	Args   []string // the program, which is looked up in PATH, and its arguments
	Flag   Flag     // how the user has named the program; for hints
	LogDir string   // the directory that keeps the standard error of each node, as NAME.log; "" keeps no logs

	// Echo, unless nil, gets each line of the standard error of each node. It may be called from any goroutine.
	Echo func(name, line string)
}

// A Group manages the copies of one program. It is not a process group: each copy leads a process group of its own.
// Any goroutine may call its methods.
type Group struct {
	path  string // the path of the program
	args  []string
	flag  Flag
	logs  *logDir
	marks marks
	echo  func(name, line string)

	cpuWait cpuWait

	mu       sync.Mutex
	running  map[*child]struct{}
	watchdog *watchdog // nil until the first start
	isClosed bool

	closing    chan struct{}
	goroutines sync.WaitGroup
	closeOnce  func() error
}

// Open checks that the program can be run, and creates the directory for the logs. It starts no copy. The
// caller closes the Group.
func Open(c Command) (*Group, error) {
	path, err := c.Flag.findProgram(c.Args)
	if err != nil {
		return nil, err
	}
	logs, err := openLogDir(c.LogDir)
	if err != nil {
		return nil, err
	}

	g := &Group{
		path:    path,
		args:    slices.Clone(c.Args),
		flag:    c.Flag,
		logs:    logs,
		marks:   newMarks(),
		echo:    c.Echo,
		running: map[*child]struct{}{},
		closing: make(chan struct{}),
	}
	g.closeOnce = sync.OnceValue(g.close)
	return g, nil
}

// Start starts a copy for the named node. It is a Starter.
func (g *Group) Start(name string) (Process, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.isClosed {
		return nil, fmt.Errorf("start %s: the run has ended", name)
	}

	c, err := g.start(name)
	if err != nil {
		return nil, g.flag.explainStart(err, name, g.path)
	}

	g.running[c] = struct{}{}
	g.watchdog.add(c.pid)
	g.goroutines.Go(func() { g.supervise(c) })
	return c, nil
}

// start does the work of Start, which holds g.mu. The first call also starts the watchdog and the collection of logs.
func (g *Group) start(name string) (*child, error) {
	file, err := g.logs.file(name + ".log")
	if err != nil {
		return nil, err
	}

	if g.watchdog == nil {
		if g.watchdog, err = startWatchdog(g.marks.pattern()); err != nil {
			return nil, err
		}
		g.goroutines.Go(g.collectLogs)
	}

	stderr := &log{file: file}
	if g.echo != nil {
		stderr.echo = func(line string) { g.echo(name, line) }
	}
	c, err := startChild(g.path, g.args, g.marks.next(), stderr)
	if err != nil {
		return nil, err
	}
	if len(g.running) < maxLargeLogPipes {
		growPipe(c.log.pipe, logBatchBytes)
	}
	return c, nil
}

// CreateLog creates an additional file in the log directory, with the same size limits as the logs. It returns nil
// if logs are not kept. Write errors are reported by Close.
func (g *Group) CreateLog(name string) (io.Writer, error) {
	file, err := g.logs.file(name)
	if file == nil {
		return nil, err // not file, because a nil *logFile would make a non-nil io.Writer
	}
	return file, nil
}

// supervise cleans up after a copy when it exits.
func (g *Group) supervise(c *child) {
	awaitExit(c.pid)
	c.endDescendants()

	g.mu.Lock()
	g.watchdog.remove(c.pid)
	delete(g.running, c)
	g.mu.Unlock()
	c.release()
}

// collectLogs reads the logs of all copies in rounds, until the Group is closed.
func (g *Group) collectLogs() {
	buffer := make([]byte, logBatchBytes)
	timer := time.NewTimer(logInterval)
	defer timer.Stop()
	for {
		select {
		case <-g.closing:
			return
		case <-timer.C:
		}

		total := 0
		for _, c := range g.children() {
			total += c.log.collect(buffer)
		}
		timer.Reset(pauseAfterLogs(total))
	}
}

func (g *Group) children() []*child {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Collect(maps.Keys(g.running))
}

// Close kills the copies that still run, and waits for them. It fails if a log could not be written, or if a
// copy cannot be killed. It may be called again.
func (g *Group) Close() error { return g.closeOnce() }

func (g *Group) close() error {
	g.mu.Lock()
	g.isClosed = true
	g.mu.Unlock()
	close(g.closing)

	children := g.children()
	for _, c := range children {
		c.Kill()
	}
	err := awaitKilled(children)
	if err == nil { // otherwise supervise still waits for a copy, and may never return
		g.goroutines.Wait()
	}

	if g.watchdog != nil {
		g.watchdog.stop()
	}
	return cmp.Or(err, g.logs.close())
}

// awaitKilled waits for copies that were killed. It has a timeout, because a copy may never end if it belongs to
// another user, as under sudo, or if it hangs in the kernel.
func awaitKilled(children []*child) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*proc.KillWait)
	defer cancel()
	for _, c := range children {
		select {
		case <-c.released:
		case <-ctx.Done():
			return &problem.Error{
				Text: fmt.Sprintf("process %d of the program did not end", c.pid),
				Hint: "inspect it with ps; it may belong to another user, or be blocked in the kernel",
			}
		}
	}
	return nil
}
