package gossip

import (
	"fmt"
	"maps"
	"slices"

	"gossip/protocol"
)

// Interest lists the topics whose messages the sender of a SyncPacket compares. In addition, the sender always compares
// the messages without a topic, and those that it published itself. A nil Interest has no topics.
type Interest struct {
	Topics []string // ascending
	All    bool     // the sender is leaving, and offers all stored messages
}

// anyTopic is the Interest of a leaving node. It also stands in for the Interest of a peer that has not replied yet.
var anyTopic = &Interest{All: true}

func (in *Interest) includes(topic string) bool {
	if in == nil {
		return false
	}
	_, found := slices.BinarySearch(in.Topics, topic)
	return found || in.All
}

func (in *Interest) equal(other *Interest) bool {
	if in == nil || other == nil {
		return in == other
	}
	return in == other || (in.All == other.All && slices.Equal(in.Topics, other.Topics))
}

func (in *Interest) check() error {
	if in == nil {
		return nil
	}
	if err := protocol.CheckTopics(in.Topics...); err != nil {
		return fmt.Errorf("topics of a reconciliation: %w", err)
	}
	return nil
}

// party is one of the two nodes of a reconciliation.
type party struct {
	id       NodeID
	interest *Interest
}

// takes reports whether the party stores and compares a message.
func (p party) takes(m *Message) bool {
	return m.Topic == "" || m.Origin == p.id || p.interest.includes(m.Topic)
}

// scope is the set of messages that two nodes compare: the messages that both parties take. Both nodes compute the
// same set, so their fingerprints agree once they have reconciled, whatever else they store.
//
// The first packet of a session is written before the peer's topics are known, and so describes all messages that its
// sender takes. This superset may cost one more round trip, but no message outside the scope is transferred.
type scope struct{ self, peer party }

func (s scope) has(m *Message) bool { return s.self.takes(m) && s.peer.takes(m) }

func (s scope) equal(other scope) bool {
	samePeer := s.peer.id == other.peer.id || s.peer.interest == anyTopic // with anyTopic, the ID does not matter
	return samePeer && s.peer.interest.equal(other.peer.interest) && s.self.interest.equal(other.self.interest)
}

// topicIndex is what a store needs to reconcile messages with topics.
type topicIndex struct {
	counts map[string]int // the number of messages in storeExtras.sorted for each topic; no count is 0
	views  []*view        // a cache, with the most recently used view first
}

// view caches the keys of the messages in one scope.
type view struct {
	scope scope
	keys  keySet
	end   int // the view is up to date for the store positions before end
}

// maxViews bounds the memory of the views. A session needs two views: one for its first packet, and one for the later
// packets (see scope). If sessions take turns with more than maxViews scopes, their views are evicted before they can
// be reused, and each session has to scan the store.
const maxViews = 4

// TopicCounts returns the number of stored messages for each topic. It builds the store's index of keys.
func (s *Store) TopicCounts() map[string]int {
	s.sortedKeys()
	if s.more.topics == nil {
		return nil
	}
	return maps.Clone(s.more.topics.counts)
}

// countTopic notes that a message with a topic entered (1) or left (-1) the sorted keys.
func (r *storeExtras) countTopic(topic string, change int) {
	if topic == "" {
		return
	}
	if r.topics == nil {
		r.topics = &topicIndex{counts: make(map[string]int)}
	}

	r.topics.counts[topic] += change
	if r.topics.counts[topic] == 0 {
		delete(r.topics.counts, topic)
	}
}

// dropViews discards the cached views. It is called when a stored message is replaced or forgotten.
func (r *storeExtras) dropViews() {
	if r.topics != nil {
		r.topics.views = nil
	}
}

// hasTopics reports whether a stored message has a topic.
func (s *Store) hasTopics() bool {
	s.sortedKeys() // this updates the counts of the topics
	return s.more.topics != nil && len(s.more.topics.counts) > 0
}

// keysIn returns the keys of the messages in a scope, ascending.
func (s *Store) keysIn(sc scope) keySet {
	all := s.sortedKeys()
	topics := s.more.topics
	if topics == nil || topics.areAllIn(sc) {
		return all
	}

	// Add the messages that have arrived since the view was last used.
	v := s.useView(sc)
	var added []entry
	for ; v.end < s.end; v.end++ {
		if m := s.record(v.end).Message; sc.has(m) {
			added = append(added, entry{Key: m.Key, textHash: m.textHash(), position: v.end})
		}
	}
	v.keys.add(added)
	return v.keys
}

// useView returns the view of a scope, and moves it to the front of the cache. It creates the view if necessary. If
// the cache is full, a new view evicts the least recently used view.
func (s *Store) useView(sc scope) *view {
	topics := s.more.topics
	at := slices.IndexFunc(topics.views, func(v *view) bool { return v.scope.equal(sc) })
	if at < 0 {
		at = min(len(topics.views), maxViews-1) // after the last view, or in its place if the cache is full
		topics.views = append(topics.views[:at], s.newView(sc))
	}

	v := topics.views[at]
	copy(topics.views[1:], topics.views[:at]) // the views before v move back by one
	topics.views[0] = v
	return v
}

// areAllIn reports whether both nodes of a scope subscribe to all topics of the store.
func (x *topicIndex) areAllIn(sc scope) bool {
	for topic := range x.counts {
		if !sc.self.interest.includes(topic) || !sc.peer.interest.includes(topic) {
			return false
		}
	}
	return true
}

func (s *Store) newView(sc scope) *view {
	v := &view{scope: sc, end: s.end}
	for _, e := range s.sortedKeys() {
		if sc.has(s.record(e.position).Message) {
			v.keys = append(v.keys, e)
		}
	}
	v.keys.sumFrom(0)
	return v
}

// countNotTakenBy counts the stored messages that none of the given parties takes.
func (s *Store) countNotTakenBy(takers []party) (count int) {
	for _, r := range s.From(0) {
		if !slices.ContainsFunc(takers, func(p party) bool { return p.takes(r.Message) }) {
			count++
		}
	}
	return count
}
