package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/ctxtime"
)

// workbench stands in for Maelstrom. It knows nothing of our nodes but their command line.
type workbench struct {
	trial
	t       testing.TB
	ctx     context.Context
	tasks   sync.WaitGroup
	members []*member

	mu       sync.Mutex
	isCut    func(from, to int) bool // nil while the network is whole
	random   *rand.Rand
	messages int // between nodes, lost ones too
	history  history
}

// trial is what the options of "maelstrom test" say.
type trial struct {
	args     []string // of gossip maelstrom
	spawn    spawner
	workload string // broadcast, g-set, g-counter or pn-counter
	nodes    int
	latency  time.Duration
	jittery  bool // latencies are exponential, so that messages overtake each other
	rate     int  // operations a second; half of them are reads
	duration time.Duration
	nemesis  func(w *workbench) // runs beside the operations; may be nil
	recovery func(w *workbench) // runs after them in a whole network, before the final reads
	seed     uint64

	// promptClients turns a trait of Maelstrom off, see workbench.deliver.
	promptClients bool
}

func (tr trial) isCounter() bool { return strings.HasSuffix(tr.workload, "counter") }

// member is a node with the messages on their way to it, and its client.
type member struct {
	stop    func()
	isDead  bool          // guarded by workbench.mu, like inbox
	inbox   []envelope    // ascending by time
	arrived chan struct{} // capacity 1: there is news in the inbox
	replies chan map[string]json.RawMessage
	lastID  int
}

type envelope struct {
	due  time.Time
	from int // -1 for a client
	line []byte
}

// A spawner starts a node. After stop its output ends.
type spawner func(t testing.TB, args []string) (in io.WriteCloser, out io.Reader, stop func())

func spawnProcess(t testing.TB, args []string) (io.WriteCloser, io.Reader, func()) {
	self, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(self, args...)
	out, stdout := io.Pipe()
	var stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = stdout, &stderr
	in, err := cmd.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	return in, out, func() {
		assert.NoError(t, cmd.Process.Kill())
		assert.EqualError(t, cmd.Wait(), "signal: killed")
		assert.Empty(t, stderr.String())
		assert.NoError(t, stdout.Close())
	}
}

// spawnGoroutine runs the same command in this process, where synctest can give it a virtual clock.
func spawnGoroutine(t testing.TB, args []string) (io.WriteCloser, io.Reader, func()) {
	stdin, in := io.Pipe()
	out, stdout := io.Pipe()
	s := newTestStreams(nil)
	s.in, s.out = stdin, bufio.NewWriter(stdout)
	root := newRootCommand(newCLI(s.streams), commandGroups(args))
	root.SetArgs(args)
	ended := make(chan error)
	go func() { ended <- root.Execute() }()
	return in, out, func() {
		assert.NoError(t, in.Close())
		assert.NoError(t, <-ended)
		assert.Empty(t, s.stderr.String())
		assert.NoError(t, stdout.Close())
	}
}

func nodeName(i int) string { return "n" + strconv.Itoa(i) }

// run makes the trial, and judges what the clients saw.
func (tr trial) run(t testing.TB) figures {
	ctx, cancel := context.WithCancel(t.Context())
	w := &workbench{trial: tr, t: t, ctx: ctx, random: rand.New(rand.NewPCG(tr.seed, 1))}
	defer w.tasks.Wait()
	defer cancel()
	defer func() {
		for _, m := range w.members {
			m.stop()
		}
	}()
	w.start()
	var nemesis sync.WaitGroup
	if tr.nemesis != nil {
		nemesis.Go(func() { tr.nemesis(w) })
	}
	w.operate()
	nemesis.Wait()
	w.cut(nil)
	tr.recovery(w)
	final := time.Now()
	for i := range w.members {
		w.read(i)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if tr.isCounter() {
		return w.history.judgeCounter(w.messages, final)
	}
	return w.history.judge(w.messages, final)
}

func (w *workbench) start() {
	var names []string
	var outputs []io.Reader
	for i := range w.nodes {
		in, out, stop := w.spawn(w.t, append([]string{"maelstrom"}, w.args...))
		m := &member{
			stop: sync.OnceFunc(stop), arrived: make(chan struct{}, 1),
			replies: make(chan map[string]json.RawMessage, 1),
		}
		w.members, names, outputs = append(w.members, m), append(names, nodeName(i)), append(outputs, out)
		w.tasks.Go(func() { w.deliver(i, m, in) })
	}
	for i, out := range outputs {
		w.tasks.Go(func() { w.route(i, out) })
	}
	for i := range w.nodes {
		w.call(i, "init", map[string]any{"node_id": names[i], "node_ids": names}, "")
	}
	if w.workload == "broadcast" {
		for i := range w.nodes {
			w.call(i, "topology", map[string]any{"topology": givenGrid(w.nodes)}, "")
		}
	}
}

// givenGrid returns Maelstrom's default topology.
func givenGrid(nodes int) map[string][]string {
	side := 1
	for side*side < nodes {
		side++
	}
	grid := map[string][]string{nodeName(0): {}}
	join := func(a, b string) { grid[a], grid[b] = append(grid[a], b), append(grid[b], a) }
	for i := range nodes {
		if i%side > 0 {
			join(nodeName(i-1), nodeName(i))
		}
		if i >= side {
			join(nodeName(i-side), nodeName(i))
		}
	}
	return grid
}

// route passes on what a node writes.
func (w *workbench) route(from int, out io.Reader) {
	for lines := bufio.NewReader(out); ; {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		var m struct {
			Src, Dest string
			Body      map[string]json.RawMessage
		}
		var kind rune
		var to int
		err = json.Unmarshal(line, &m)
		_, _ = fmt.Sscanf(m.Dest, "%c%d", &kind, &to)
		switch {
		case err == nil && m.Src == nodeName(from) && kind == 'c' && to == from:
			w.members[from].replies <- m.Body
		case err == nil && m.Src == nodeName(from) && kind == 'n' && to < w.nodes:
			w.send(from, to, line)
		default:
			w.t.Errorf("node %d wrote %q", from, line)
		}
	}
}

func (w *workbench) send(from, to int, line []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	e, m := envelope{time.Now(), from, line}, w.members[to]
	if from >= 0 {
		w.messages++
		delay := float64(w.latency)
		if w.jittery {
			delay *= w.random.ExpFloat64()
		}
		e.due = e.due.Add(time.Duration(delay))
	}
	at := len(m.inbox)
	for at > 0 && m.inbox[at-1].due.After(e.due) {
		at--
	}
	m.inbox = slices.Insert(m.inbox, at, e)
	select {
	case m.arrived <- struct{}{}:
	default:
	}
}

// handlingTime is the most that a delivery takes. Without it a virtual clock would give many the same time.
const handlingTime = time.Millisecond

// deliver feeds a node. Like Maelstrom it takes the next message out of the inbox, and then sleeps until that
// is due. A request that comes meanwhile has to wait, although clients have no latency.
func (w *workbench) deliver(to int, m *member, in io.Writer) {
	for w.ctx.Err() == nil {
		w.mu.Lock()
		var e envelope
		var due <-chan time.Time
		if len(m.inbox) > 0 && w.promptClients && time.Until(m.inbox[0].due) > 0 {
			due = time.After(time.Until(m.inbox[0].due))
		} else if len(m.inbox) > 0 {
			e, m.inbox = m.inbox[0], m.inbox[1:]
		}
		isLost := e.from >= 0 && w.isCut != nil && w.isCut(e.from, to)
		w.mu.Unlock()
		if e.line == nil {
			select {
			case <-m.arrived:
			case <-due:
			case <-w.ctx.Done():
			}
		} else if !isLost {
			w.pause(max(time.Until(e.due), 0) + rand.N(handlingTime))
			_, _ = in.Write(e.line) // the node may be dead
		}
	}
}

func (w *workbench) pause(d time.Duration) { ctxtime.Sleep(w.ctx, d) }

// cut loses the messages for which isCut holds, until the next call.
func (w *workbench) cut(isCut func(from, to int) bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.isCut = isCut
}

// kill ends a node. Its client stops a second earlier: Maelstrom's nodes have no disk, so a message that is
// acknowledged in the last moment may die with them.
func (w *workbench) kill(i int) {
	w.mu.Lock()
	w.members[i].isDead = true
	w.mu.Unlock()
	w.pause(time.Second)
	w.members[i].stop()
}

// operate gives operations to the clients that are free, at random times.
func (w *workbench) operate() {
	random := rand.New(rand.NewPCG(w.seed, 2))
	free := make(chan int, w.nodes)
	for _, i := range random.Perm(w.nodes) {
		free <- i
	}
	var clients sync.WaitGroup
	begin := time.Now()
	for value, at := 0, time.Duration(0); at < w.duration; value++ {
		w.pause(time.Until(begin.Add(at)))
		at += time.Duration(random.Int64N(int64(2*time.Second) / int64(w.rate)))
		i, isRead := <-free, random.IntN(2) == 0
		clients.Go(func() {
			if isRead {
				w.read(i)
			} else {
				w.add(i, value)
			}
			free <- i
		})
	}
	clients.Wait()
}

func (w *workbench) add(i, value int) {
	kind, field := "broadcast", "message"
	if w.workload == "g-set" {
		kind, field = "add", "element"
	}
	if w.isCounter() {
		kind, field, value = "add", "delta", value%5
	}
	if w.workload == "pn-counter" {
		value -= 3
	}
	if _, ok := w.call(i, kind, map[string]any{field: value}, ""); ok {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.history.adds = append(w.history.adds, addition{value, time.Now()})
	}
}

// read returns how many values a node has, and whether it lives.
func (w *workbench) read(i int) (count int, ok bool) {
	field := "messages"
	if w.workload != "broadcast" {
		field = "value"
	}
	r := reading{began: time.Now()}
	result, ok := w.call(i, "read", map[string]any{}, field)
	if w.isCounter() {
		result = fmt.Appendf(nil, "[%s]", result)
	}
	if ok && assert.NoError(w.t, json.Unmarshal(result, &r.values)) && assert.NotNil(w.t, r.values) {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.history.reads = append(w.history.reads, r)
	}
	return len(r.values), ok
}

// awaitAll reads until each living node has as many values as were added, for a minute at most.
func (w *workbench) awaitAll() {
	deadline := time.Now().Add(time.Minute)
	for i := 0; i < w.nodes && time.Now().Before(deadline); {
		if count, ok := w.read(i); ok && count < len(w.history.adds) {
			w.pause(50 * time.Millisecond)
		} else {
			i++
		}
	}
}

// call sends a request to a living node, and returns one field of the reply. As in Maelstrom, that may have
// no other fields than expected.
func (w *workbench) call(i int, kind string, body map[string]any, field string) (_ json.RawMessage, ok bool) {
	m := w.members[i]
	w.mu.Lock()
	isDead := m.isDead
	w.mu.Unlock()
	if isDead {
		return nil, false
	}
	m.lastID++
	body["type"], body["msg_id"] = kind, m.lastID
	line, err := json.Marshal(map[string]any{"src": "c" + strconv.Itoa(i), "dest": nodeName(i), "body": body})
	assert.NoError(w.t, err)
	w.send(-1, i, append(line, '\n'))
	select {
	case reply := <-m.replies:
		result := reply[field]
		delete(reply, field)
		expected := map[string]json.RawMessage{
			"type": fmt.Appendf(nil, `"%s_ok"`, kind), "in_reply_to": fmt.Append(nil, m.lastID),
		}
		ok = maps.EqualFunc(expected, reply, slices.Equal)
		return result, assert.True(w.t, ok, "node %d answers %s with %s", i, kind, reply)
	case <-time.After(time.Minute):
		return nil, assert.Fail(w.t, "no reply", "node %d, %s", i, line)
	}
}
