package judge

import (
	"slices"
	"strings"
	"sync"
	"time"
)

// counterNode is a test node with callbacks for replies, and the state of a counter.
type counterNode struct {
	*testNode
	lastID  int
	waiting map[int]func(*testMessage) // the callback for each msg_id
	totals  map[string]int64           // the total of each node, by its name
}

// counterProgram has the handlers of a counter. Without a handler for reads, the node returns the sum of its totals.
type counterProgram struct {
	add     func(n *counterNode, delta int64, done func())
	read    func(n *counterNode, done func(int64))
	receive func(n *counterNode, m *testMessage)
}

func (p counterProgram) behavior() behavior {
	var nodes sync.Map
	return func(base *testNode, m *testMessage) bool {
		stored, _ := nodes.LoadOrStore(base,
			&counterNode{testNode: base, waiting: map[int]func(*testMessage){}, totals: map[string]int64{}})
		n := stored.(*counterNode)

		switch {
		case m.Body.Type == "init":
			return false
		case m.Body.InReplyTo != 0:
			n.finish(m.Body.InReplyTo, m)
		case m.Body.Type == "add":
			p.add(n, m.Body.Delta, func() { n.reply(m, nil) })
		case m.Body.Type != "read":
			p.receive(n, m)
		case p.read != nil:
			p.read(n, func(value int64) { n.reply(m, body{"value": value}) })
		default:
			var sum int64
			for _, total := range n.totals {
				sum += total
			}
			n.reply(m, body{"value": sum})
		}
		return true
	}
}

// call sends a request. After a timeout other than 0, it passes an empty message to then.
func (n *counterNode) call(dest string, request body, timeout time.Duration, then func(*testMessage)) {
	n.lastID++
	id := n.lastID
	n.waiting[id] = then
	request["msg_id"] = id
	n.send(dest, request)

	if timeout > 0 {
		n.after(timeout, func() bool {
			n.finish(id, new(testMessage))
			return false
		})
	}
}

func (n *counterNode) finish(id int, reply *testMessage) {
	if then := n.waiting[id]; then != nil {
		delete(n.waiting, id)
		then(reply)
	}
}

func (n *counterNode) toOthers(f func(peer string)) {
	for _, peer := range n.all {
		if peer != n.name {
			f(peer)
		}
	}
}

// stored describes a counter in the key "sum" of a service. It is correct if only the service is set.
type stored struct {
	service                 string
	writes                  bool          // the node uses write instead of cas
	readTimeout, casTimeout time.Duration // a read then counts as 0, and a cas as failed
	maxTries                int
}

func (s stored) get(n *counterNode, then func(int64)) {
	n.call(s.service, body{"type": "read", "key": "sum"}, s.readTimeout, func(m *testMessage) { then(m.Body.Value) })
}

func (s stored) add(n *counterNode, delta int64, tries int, done func()) {
	s.get(n, func(old int64) {
		request := body{"type": "cas", "key": "sum", "from": old, "to": old + delta, "create_if_not_exists": true}
		if s.writes {
			request = body{"type": "write", "key": "sum", "value": old + delta}
		}
		n.call(s.service, request, s.casTimeout, func(m *testMessage) {
			if strings.HasSuffix(m.Body.Type, "_ok") || tries == s.maxTries {
				done()
			} else {
				s.add(n, delta, tries+1, done)
			}
		})
	})
}

func (s stored) program() counterProgram {
	return counterProgram{
		add: func(n *counterNode, delta int64, done func()) { s.add(n, delta, 1, done) },
		read: func(n *counterNode, done func(int64)) {
			request := body{"type": "write", "key": "sync", "value": 1000*n.lastID + slices.Index(n.all, n.name)}
			n.call(s.service, request, 0, func(*testMessage) { s.get(n, done) })
		},
	}
}

// readsAgainForOthers returns the first of several reads, like a node that also reads for its peers.
func readsAgainForOthers() counterProgram {
	s := stored{service: "seq-kv"}
	p := s.program()
	p.read = func(n *counterNode, done func(int64)) {
		var values []int64
		for range 8 {
			s.get(n, func(value int64) {
				values = append(values, value)
				if len(values) == 8 {
					done(values[0])
				}
			})
		}
	}
	return p
}

// readsItsSyncKey loses updates, and makes harmless overwrites of a second key.
func readsItsSyncKey() counterProgram {
	p := stored{service: "seq-kv", writes: true}.program()
	read := p.read
	p.read = func(n *counterNode, done func(int64)) {
		n.call("seq-kv", body{"type": "read", "key": "sync"}, 0, func(*testMessage) { read(n, done) })
	}
	return p
}

// writesOwnTotal overwrites the key with the node's total, and does not wait for the previous write.
func writesOwnTotal() counterProgram {
	p := stored{service: "lin-kv"}.program()
	p.add = func(n *counterNode, delta int64, done func()) {
		n.totals[n.name] += delta
		n.call("lin-kv", body{"type": "write", "key": "sum", "value": n.totals[n.name]}, 0,
			func(*testMessage) { done() })
	}
	return p
}

// sendsTotals sends the node's total after each delta. merge combines a kept and a received total.
func sendsTotals(merge func(kept, received int64) int64) counterProgram {
	return counterProgram{
		add: func(n *counterNode, delta int64, done func()) {
			n.totals[n.name] += delta
			n.toOthers(func(peer string) {
				n.call(peer, body{"type": "total", "value": n.totals[n.name]}, 0, func(*testMessage) {})
			})
			done()
		},
		receive: func(n *counterNode, m *testMessage) {
			n.totals[m.Src] = merge(n.totals[m.Src], m.Body.Value)
			n.reply(m, nil)
		},
	}
}

// sharesOneSum sends the whole counter after each delta, and takes over the one that it receives.
func sharesOneSum() counterProgram {
	return counterProgram{
		add: func(n *counterNode, delta int64, done func()) {
			n.totals["all"] += delta
			n.toOthers(func(peer string) { n.send(peer, body{"type": "sum", "value": n.totals["all"]}) })
			done()
		},
		receive: func(n *counterNode, m *testMessage) { n.totals["all"] = m.Body.Value },
	}
}

// retriesDeltas repeats a delta until it is acknowledged, and adds each copy. encode makes the body, and decode
// reverses it.
func retriesDeltas(encode func(id int, delta int64) body, decode func(*testMessage) int64) counterProgram {
	var push func(n *counterNode, peer string, request body)
	push = func(n *counterNode, peer string, request body) {
		n.call(peer, request, 3*time.Second, func(m *testMessage) {
			if m.Body.Type == "" {
				push(n, peer, request)
			}
		})
	}
	return counterProgram{
		add: func(n *counterNode, delta int64, done func()) {
			n.totals[n.name] += delta
			n.toOthers(func(peer string) { push(n, peer, encode(n.lastID, delta)) })
			done()
		},
		receive: func(n *counterNode, m *testMessage) {
			n.totals[m.Src] += decode(m)
			n.reply(m, body{"type": "got"}) // only its timing shows this to be an acknowledgement
		},
	}
}
