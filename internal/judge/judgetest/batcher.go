package judgetest

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"time"
)

// Batcher is a broadcast node that sends numbered batches to its neighbors, and repeats each batch until it is
// acknowledged. When it starts, it asks its neighbors for their values. It is correct unless a field adds a bug.
type Batcher struct {
	Retry    time.Duration // the time between two tries of a batch
	BacksOff bool          // the time between two tries doubles after each try

	// Each of these fields adds a bug.
	MaxTries       int  // the node gives up on a batch after this many tries; 0 means no limit
	AckClearsQueue bool // an acknowledgement also removes the values that wait for the next batch
	AckClearsLast  bool // an acknowledgement also removes the newest unacknowledged batch
	IgnoresOld     bool // the node acknowledges but ignores a batch that a newer batch has overtaken
	Forgets        bool // the node does not ask for its neighbors' values, so a restart loses its values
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
	Batch     int64               `json:"batch,omitempty"` // the number of a batch
}

// neighbor is the state that a Batcher keeps for one neighbor.
type neighbor struct {
	queue    []int64 // the values for the next batch
	unacked  []*batch
	newest   int64 // the number of the last batch that was accepted from the neighbor
	isSynced bool  // the neighbor has sent its values, or Batcher.Forgets keeps the node from asking for them
}

type batch struct {
	body
	sentAt time.Time
	tries  int
}

type batcherState struct {
	Batcher
	out       *json.Encoder
	name      string
	values    map[int64]bool
	neighbors map[string]*neighbor

	// lastBatch is the number of the latest batch. It starts at the current time in milliseconds, so that a restarted
	// node repeats no number.
	lastBatch int64
}

// Main runs the node.
func (b Batcher) Main(_ context.Context, in io.Reader, out io.Writer) error {
	s := batcherState{
		Batcher:   b,
		out:       json.NewEncoder(out),
		values:    map[int64]bool{},
		neighbors: map[string]*neighbor{},
		lastBatch: time.Now().UnixMilli(),
	}

	messages := make(chan batcherMessage)
	go readMessages(in, messages) // Main returns only after this goroutine has closed the channel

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

// readMessages sends the messages from in to the channel, and closes the channel at the first error.
func readMessages(in io.Reader, messages chan<- batcherMessage) {
	defer close(messages)
	decoder := json.NewDecoder(in)
	for {
		var m batcherMessage
		if decoder.Decode(&m) != nil {
			return
		}
		messages <- m
	}
}

func (s *batcherState) send(to string, b body) {
	_ = s.out.Encode(batcherMessage{Src: s.name, Dest: to, Body: b})
}

// learn stores values, and queues the new ones for all neighbors but their sender.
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

// flush sends to each neighbor what is due: a request for its values, a new batch, and the retries of earlier batches.
func (s *batcherState) flush() {
	for name, n := range s.neighbors {
		if !n.isSynced {
			s.send(name, body{Type: "hello"}) // the neighbor answers with its values, in a "state" message
		}

		if len(n.queue) > 0 {
			s.lastBatch++
			n.unacked = append(n.unacked, &batch{body: body{Type: "batch", Messages: n.queue, Batch: s.lastBatch}})
			n.queue = nil
		}

		// A new batch has the zero time as sentAt, so it is due at once.
		for _, b := range n.unacked {
			hasTriesLeft := s.MaxTries == 0 || b.tries < s.MaxTries
			pause := s.Retry
			if s.BacksOff {
				pause <<= max(b.tries-1, 0)
			}
			if time.Since(b.sentAt) >= pause && hasTriesLeft {
				b.sentAt = time.Now()
				b.tries++
				s.send(name, b.body)
			}
		}
	}
}

func (s *batcherState) handle(from string, b body) {
	n := s.neighbors[from]
	reply := body{Type: b.Type + "_ok", InReplyTo: b.ID}
	// all never returns nil, because omitzero would drop the field "messages" from the reply.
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
		reply = body{Type: "got", Batch: b.Batch}
		if !s.IgnoresOld || b.Batch > n.newest {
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
