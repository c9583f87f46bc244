package judge

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/judge/judgetest"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/topology"
)

// testNode is a node of a test, without its way of spreading values.
type testNode struct {
	ctx   context.Context
	out   io.Writer
	name  string
	all   []string
	peers []string

	turn     chan struct{}    // a lock; a virtual clock does not advance while a mutex blocks
	values   map[int64]string // with the true sender; "" for a client
	timers   sync.WaitGroup
	requests []*testMessage // of clients, that wait for a service
	onStore  func(value int64, from string)
}

type testMessage struct {
	Src  string
	Body struct {
		Type      string
		ID        int      `json:"msg_id"`
		InReplyTo int      `json:"in_reply_to"`
		NodeID    string   `json:"node_id"`
		NodeIDs   []string `json:"node_ids"`
		Topology  map[string][]string
		Message   int64
		Element   int64
		Delta     int64
		Echo      any
		Values    []int64
		Data      []byte
		Value     int64
		Key       string
		Code      int
	}
}

type body = map[string]any

// A behavior handles a message before the test node does, and reports whether it is done with it.
type behavior func(n *testNode, m *testMessage) bool

func (n *testNode) send(to string, b body) {
	line, _ := json.Marshal(body{"src": n.name, "dest": to, "body": b})
	n.print("%s\n", line)
}

func (n *testNode) print(format string, args ...any) { _, _ = fmt.Fprintf(n.out, format, args...) }

func (n *testNode) reply(m *testMessage, b body) {
	answer := body{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID}
	maps.Copy(answer, b)
	n.send(m.Src, answer)
}

// store returns those of the values that are new.
func (n *testNode) store(from string, values ...int64) (fresh []int64) {
	for _, v := range values {
		if _, has := n.values[v]; !has {
			n.values[v], fresh = from, append(fresh, v)
			n.onStore(v, from)
		}
	}
	return fresh
}

func (n *testNode) list() []int64 { return slices.Sorted(maps.Keys(n.values)) }

func (n *testNode) toPeers(except string, b body) {
	for _, peer := range n.peers {
		if peer != except {
			n.send(peer, b)
		}
	}
}

// after calls f later, and again in the same interval while it returns true.
func (n *testNode) after(d time.Duration, f func() bool) {
	n.timers.Go(func() {
		for again := true; again; {
			select {
			case <-n.ctx.Done():
				return
			case <-time.After(d):
			}
			n.turn <- struct{}{}
			again = f()
			<-n.turn
		}
	})
}

// handle answers the clients. It spreads nothing.
func (n *testNode) handle(m *testMessage) {
	switch m.Body.Type {
	case "init", "topology":
		n.reply(m, nil)
	case "broadcast":
		n.store("", m.Body.Message)
		n.reply(m, nil)
	case "read":
		n.reply(m, body{"messages": n.list()})
	case "echo":
		n.reply(m, body{"echo": m.Body.Echo})
	}
}

// trial is a run on a virtual clock: by default a broadcast on a grid of 9 nodes. A behavior may call time.Sleep
// to model a slow node, which takes no real time.
type trial struct {
	behaviors []behavior
	faults    []string
	nodes     int
	kind      string
	change    func(*Config)

	mu      sync.Mutex
	senders map[string][]string // by node and value: the true senders, one for each start of the node
}

func (tr *trial) main(ctx context.Context, in io.Reader, out io.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	n := &testNode{ctx: ctx, out: out, turn: make(chan struct{}, 1), values: make(map[int64]string)}
	defer n.timers.Wait()
	defer cancel()
	n.onStore = func(value int64, from string) {
		tr.mu.Lock()
		defer tr.mu.Unlock()
		key := fmt.Sprint(n.name, " ", value)
		tr.senders[key] = append(tr.senders[key], from)
	}
	for decoder := json.NewDecoder(bufio.NewReader(in)); ; {
		m := new(testMessage)
		if decoder.Decode(m) != nil {
			return nil
		}
		n.turn <- struct{}{}
		switch m.Body.Type {
		case "init":
			n.name, n.all = m.Body.NodeID, m.Body.NodeIDs
		case "topology":
			n.peers = m.Body.Topology[n.name]
		}
		if !slices.ContainsFunc(tr.behaviors, func(b behavior) bool { return b(n, m) }) {
			n.handle(m)
		}
		<-n.turn
	}
}

func (tr *trial) config(t *testing.T) Config {
	t.Helper()
	cfg := DefaultConfig()
	cfg.Program, cfg.Start = []string{"node"}, judgetest.Starter(tr.main)
	cfg.Duration, cfg.Recovery, cfg.Rate = 4*time.Second, 3*time.Second, 20
	cfg.Network.Latency = link.Constant(100 * time.Millisecond)
	cfg.Spec = topology.Spec{Kind: topology.Grid, N: 9, Seed: 1}
	if tr.nodes > 0 {
		cfg.Spec.N = tr.nodes
	}
	if tr.kind != "" {
		cfg.Spec.Kind = tr.kind
	}
	var err error
	cfg.Graph, err = topology.Generate(cfg.Spec)
	require.NoError(t, err)
	for _, words := range tr.faults {
		f, err := fault.Parse(words, fault.Clock{End: cfg.Duration})
		require.NoError(t, err)
		cfg.Faults = append(cfg.Faults, f)
	}
	if tr.change != nil {
		tr.change(&cfg)
	}
	return cfg
}

func (tr *trial) run(t *testing.T) (h *host, err error) {
	t.Helper()
	cfg := tr.config(t)
	require.NoError(t, cfg.Validate())
	tr.senders = make(map[string][]string)
	synctest.Test(t, func(t *testing.T) {
		h = newHost(cfg)
		err = h.run(t.Context())
	})
	return h, err
}

func (tr *trial) result(t *testing.T) *Result {
	t.Helper()
	h, err := tr.run(t)
	require.NoError(t, err)
	return h.result()
}

func with(behaviors ...behavior) []behavior { return behaviors }

// on handles the messages of one type.
func on(bodyType string, f func(*testNode, *testMessage)) behavior {
	return func(n *testNode, m *testMessage) bool {
		if m.Body.Type == bodyType {
			f(n, m)
		}
		return m.Body.Type == bodyType
	}
}

// at limits a behavior to one node.
func at(name string, b behavior) behavior {
	return func(n *testNode, m *testMessage) bool { return n.name == name && b(n, m) }
}

func ignore(*testNode, *testMessage) {}

// floods forwards each new value once.
func floods(n *testNode, m *testMessage) bool {
	var fresh []int64
	switch m.Body.Type {
	case "broadcast":
		fresh = n.store("", m.Body.Message)
	case "gossip":
		fresh = n.store(m.Src, m.Body.Values...)
	}
	if len(fresh) > 0 {
		n.toPeers(m.Src, body{"type": "gossip", "values": fresh})
	}
	return false
}

// repeats sends all values to all peers in an interval, in the body that encode makes.
func repeats(encode func([]int64) body, decode func(*testMessage) []int64) behavior {
	return func(n *testNode, m *testMessage) bool {
		switch m.Body.Type {
		case "topology":
			n.after(300*time.Millisecond, func() bool {
				n.toPeers("", encode(n.list()))
				return true
			})
		case "state":
			n.store(m.Src, decode(m)...)
		}
		return false
	}
}

// syncs is a correct node.
func syncs() behavior {
	return repeats(func(values []int64) body { return body{"type": "state", "values": values} },
		func(m *testMessage) []int64 { return m.Body.Values })
}

// compresses hides its values.
func compresses() behavior {
	return repeats(func(values []int64) body {
		data, _ := json.Marshal(values)
		return body{"type": "state", "data": data}
	}, func(m *testMessage) (values []int64) {
		_ = json.Unmarshal(m.Body.Data, &values)
		return values
	})
}

// sendsRanges names only the first and the last value of each range.
func sendsRanges() behavior {
	return repeats(func(values []int64) body {
		var ends []int64
		for _, v := range values {
			if len(ends) == 0 || ends[len(ends)-1] != v-1 {
				ends = append(ends, v, v)
			}
			ends[len(ends)-1] = v
		}
		return body{"type": "state", "values": ends}
	}, func(m *testMessage) (values []int64) {
		for ends := range slices.Chunk(m.Body.Values, 2) {
			for v := ends[0]; v <= ends[1]; v++ {
				values = append(values, v)
			}
		}
		return values
	})
}

// offers announces a value, and sends it on request. It requests the value from every peer that announces it, so
// the first offer need not come from the true sender. typeOf gives the type of each of its three messages.
func offers(typeOf func(step string) string) behavior {
	return func(n *testNode, m *testMessage) bool {
		message := func(step string, values []int64) body {
			return body{"type": typeOf(step), "key": step, "values": values}
		}
		var fresh []int64
		switch {
		case m.Body.Type == "broadcast":
			fresh = n.store("", m.Body.Message)
		case m.Body.Key == "data":
			fresh = n.store(m.Src, m.Body.Values...)
		case m.Body.Key == "want":
			n.send(m.Src, message("data", m.Body.Values))
		case m.Body.Key == "offer":
			if _, has := n.values[m.Body.Values[0]]; !has {
				n.send(m.Src, message("want", m.Body.Values))
			}
		}
		if len(fresh) > 0 {
			n.toPeers(m.Src, message("offer", fresh))
		}
		return false
	}
}
