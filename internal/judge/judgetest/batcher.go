package judgetest

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"time"
)

// Batcher is a broadcast node that sends numbered batches to its neighbors, and repeats each until it is acknowledged.
// At its start, it asks them for their values. It is correct unless a field adds a bug.
type Batcher struct {
	Retry time.Duration // the interval

	MaxTries       int  // of a batch; 0 for no limit
	AckClearsQueue bool // an acknowledgement also removes the values that wait for the next batch
	AckClearsLast  bool // it also removes the newest batch
	IgnoresOld     bool // a batch that a newer one has overtaken is acknowledged unread
	Forgets        bool // it does not ask for the values after a restart
}

// batchInterval is the time between two batches to a neighbor.
const batchInterval = 150 * time.Millisecond

type batcherMessage struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

type body struct {
	Type      string              `json:"type"`
	ID        int                 `json:"msg_id,omitempty"`
	InReplyTo int                 `json:"in_reply_to,omitempty"`
	Topology  map[string][]string `json:"topology,omitempty"`
	Message   int64               `json:"message,omitempty"`
	Messages  []int64             `json:"messages,omitzero"`
	Batch     int64               `json:"batch,omitempty"` // also the number of a hello
}

// neighbor is what a Batcher keeps for each.
type neighbor struct {
	queue    []int64
	unacked  []*batch
	newest   int64 // of the batches from it
	isSynced bool
}

type batch struct {
	body
	sentAt time.Time
	tries  int
}

type batcherState struct {
	Batcher
	out          *json.Encoder
	name         string
	hello, batch int64 // the last number of each; they start at the time in ms, so a restart repeats none
	values       map[int64]bool
	neighbors    map[string]*neighbor
}

// Main runs the node.
func (b Batcher) Main(_ context.Context, in io.Reader, out io.Writer) error {
	s := batcherState{Batcher: b, out: json.NewEncoder(out), values: map[int64]bool{},
		neighbors: map[string]*neighbor{}}
	s.hello, s.batch = time.Now().UnixMilli(), time.Now().UnixMilli()
	messages := make(chan batcherMessage)
	go func() { // Main returns only after it
		defer close(messages)
		for decoder, m := json.NewDecoder(in), (batcherMessage{}); decoder.Decode(&m) == nil; m = (batcherMessage{}) {
			messages <- m
		}
	}()
	ticker := time.NewTicker(batchInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
			s.flush()
		case m, ok := <-messages:
			if !ok {
				return nil
			}
			s.name = m.Dest
			s.handle(m.Src, m.Body)
		}
	}
}

func (s *batcherState) send(to string, b body) { _ = s.out.Encode(batcherMessage{s.name, to, b}) }

func (s *batcherState) learn(from string, values ...int64) {
	for _, v := range values {
		for name, n := range s.neighbors {
			if !s.values[v] && name != from {
				n.queue = append(n.queue, v)
			}
		}
		s.values[v] = true
	}
}

func (s *batcherState) flush() {
	for name, n := range s.neighbors {
		if !n.isSynced {
			s.send(name, body{Type: "hello"})
		}
		if len(n.queue) > 0 {
			s.batch++
			n.unacked = append(n.unacked, &batch{body: body{Type: "batch", Messages: n.queue, Batch: s.batch}})
			n.queue = nil
		}
		for _, b := range n.unacked {
			if time.Since(b.sentAt) >= s.Retry && (s.MaxTries == 0 || b.tries < s.MaxTries) {
				b.sentAt, b.tries = time.Now(), b.tries+1
				s.send(name, b.body)
			}
		}
	}
}

func (s *batcherState) handle(from string, b body) {
	reply, n := body{Type: b.Type + "_ok", InReplyTo: b.ID}, s.neighbors[from]
	all := func() []int64 { return slices.AppendSeq([]int64{}, maps.Keys(s.values)) }
	switch b.Type {
	case "topology":
		for _, name := range b.Topology[s.name] {
			s.neighbors[name] = &neighbor{isSynced: s.Forgets}
		}
	case "broadcast":
		s.learn(from, b.Message)
	case "read":
		reply.Messages = all()
	case "hello":
		reply = body{Type: "state", Messages: all()}
	case "state":
		n.isSynced = true
		s.learn(from, b.Messages...)
		return
	case "batch":
		if reply = (body{Type: "got", Batch: b.Batch}); !s.IgnoresOld || b.Batch > n.newest {
			n.newest = b.Batch
			s.learn(from, b.Messages...)
		}
	case "got":
		s.acknowledge(n, b.Batch)
		return
	}
	s.send(from, reply)
}

func (s *batcherState) acknowledge(n *neighbor, number int64) {
	if s.AckClearsLast && len(n.unacked) > 0 {
		n.unacked = n.unacked[:len(n.unacked)-1]
	}
	if s.AckClearsQueue {
		n.queue = nil
	}
	n.unacked = slices.DeleteFunc(n.unacked, func(b *batch) bool { return b.Batch == number })
}
