package sim

import "gossip/internal/core/gossip"

// This file tracks which live nodes hold each message, and with which text.

// messageState is what we know of one message of the run.
type messageState struct {
	original *gossip.Message // the message as its origin accepted it; nil until then
	at       int64           // when the message was accepted, in ns
	holders  int             // the number of live nodes in the audience that hold the message
	changed  int             // the number of holders that have a changed text
	sources  int             // the number of live nodes from which others can get the message; see audience.isSource
}

// progress counts the accepted messages that have not finished spreading.
type progress struct {
	incomplete int // the messages that some live node in the audience lacks
	heldByNone int // the incomplete messages that no live node can pass on
	disputed   int // the messages of which the nodes in the audience hold different texts
}

// add adds a message to the counts (sign is 1), or removes it from them (sign is -1). To change a messageState, remove
// it first and add it again afterward.
func (p *progress) add(x *messageState, living, sign int) {
	if x.holders < living {
		p.incomplete += sign
		if x.sources == 0 {
			p.heldByNone += sign
		}
	}
	if x.changed > 0 && x.changed < x.holders {
		p.disputed += sign
	}
}

// beginPublish notes that a node gets a message from a client now. If the node accepts it, addDelivery is
// called next.
func (t *tally) beginPublish(index int, now int64) {
	t.messages[index].at = now
	t.accepting = int32(index)
}

func (t *tally) indexOf(m *gossip.Message) int32 {
	if len(t.messages) == 1 {
		return 0
	}
	return t.indexes[m.Key]
}

// isChanged reports whether a message has another text than its origin gave it.
func (t *tally) isChanged(m *gossip.Message) bool {
	original := t.messages[t.indexOf(m)].original
	return m != original && m.Text != original.Text
}

func (t *tally) addDelivery(i uint32, now int64, m *gossip.Message, path *gossip.Path) {
	if t.accepting >= 0 { // the origin accepts it
		t.messages[t.accepting].original = m
		t.indexes[m.Key] = t.accepting
		t.progress.add(&t.messages[t.accepting], t.sim.audience.living, 1)
		t.accepting = -1
		t.accepted++
	}

	index := t.indexOf(m)
	t.log = append(t.log, delivery{at: now, node: i, hop: int32(path.Len() - 1)})
	if len(t.messages) > 1 {
		t.logMessages = append(t.logMessages, index)
	}
	if t.countsChanged {
		t.logChanged = append(t.logChanged, t.isChanged(m))
	}
	t.addHolder(i, &t.messages[index], m, 1)
}

// addHolder notes that a node has received (sign is 1) or lost (sign is -1) a message.
func (t *tally) addHolder(i uint32, x *messageState, m *gossip.Message, sign int) {
	audience := &t.sim.audience
	t.progress.add(x, audience.living, -1)
	if audience.isSource(i, m) {
		x.sources += sign
	}
	if audience.counts(i) {
		x.holders += sign
		if t.countsChanged && t.isChanged(m) {
			x.changed += sign
		}
	}
	t.progress.add(x, audience.living, 1)
}

// textReplaced notes that a node has replaced its text of a message. A message has only two texts: the original and
// the changed one.
func (t *tally) textReplaced(i uint32, m *gossip.Message) {
	audience := &t.sim.audience
	x := &t.messages[t.indexOf(m)]
	if !audience.counts(i) {
		return
	}

	t.progress.add(x, audience.living, -1)
	if t.isChanged(m) {
		x.changed++
	} else {
		x.changed--
	}
	t.progress.add(x, audience.living, 1)
}

// nodeEnded notes that a node has crashed, and has lost its messages and its mass.
func (t *tally) nodeEnded(i uint32) {
	for _, r := range t.sim.nodes[i].Store().From(0) {
		t.addHolder(i, &t.messages[t.indexOf(r.Message)], r.Message, -1)
	}

	t.logStart[i] = int32(len(t.log))
	t.arrivedAtDead += int64(t.copiesByNode[i])
	t.copiesByNode[i] = 0
	t.lostMass += t.sim.nodes[i].SumWeight().Sum
}

// recount updates what depends on the number of live nodes.
func (t *tally) recount() {
	t.progress = progress{}
	for i := range t.messages {
		if x := &t.messages[i]; x.original != nil {
			t.progress.add(x, t.sim.audience.living, 1)
		}
	}
}

// covered reports whether every live node in the audience has all messages that it can still get, and whether
// the texts are final.
func (t *tally) covered() bool {
	willReplace := t.disputed > 0 && !t.sim.cfg.Protocol.Info().KeepsFirstText
	if willReplace {
		return false
	}
	if t.countsChanged && t.copiesInFlight > 0 && t.sim.audience.byzantine != nil {
		return false // a copy in flight may bring a changed text
	}
	return t.incomplete == 0 || (t.copiesInFlight == 0 && t.incomplete == t.heldByNone)
}

// stillHeld reports whether the node of the k-th delivery is alive and has not restarted since.
func (t *tally) stillHeld(k int, d delivery) bool {
	if len(t.logStart) == 0 {
		return true
	}
	start, restarted := t.logStart[d.node]
	return !t.sim.faults.down(d.node) && (!restarted || int32(k) >= start)
}
