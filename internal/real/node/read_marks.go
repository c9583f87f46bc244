package node

import (
	"maps"

	"gossip/internal/core/gossip"
	"gossip/internal/model/filler"
)

// readMarks record which messages clients have read. A copy of readMarks is a snapshot, because mark replaces the map
// instead of changing it. The messages of gossip bench always count as read.
type readMarks struct {
	all     int            // all messages before this store position are read
	byTopic map[string]int // for some topics, a higher position; all messages of the topic before it are read

	counted unreadCount // the last result of countUnread; reset when a mark changes
}

// unreadCount lets a node count only the new messages each time that it is asked for its status.
type unreadCount struct {
	end       int // the store position up to which messages were counted
	forgotten int // the number of messages that the store had forgotten by then
	unread    int
}

func (r readMarks) isUnread(position int, m *gossip.Message) bool {
	return position >= r.all && position >= r.byTopic[m.Topic] && !filler.IsBench(m.Text)
}

// mark marks the stored messages of a topic as read. If topic is "", it marks all messages.
func (r *readMarks) mark(store *gossip.Store, topic string) {
	if topic == "" {
		*r = readMarks{all: store.End()}
		return
	}

	// Only a topic with an unread message gets a mark. This limits the number of marks to the number of stored topics.
	if !r.hasUnread(store, topic) {
		return
	}

	marks := map[string]int{}
	maps.Copy(marks, r.byTopic)
	isBeforeStore := func(_ string, position int) bool { return position <= store.Start() }
	maps.DeleteFunc(marks, isBeforeStore) // such a mark covers only forgotten messages
	marks[topic] = store.End()
	*r = readMarks{all: r.all, byTopic: marks}
}

func (r readMarks) hasUnread(store *gossip.Store, topic string) bool {
	for _, record := range store.From(max(r.all, r.byTopic[topic])) {
		if record.Message.Topic == topic {
			return true
		}
	}
	return false
}

func (r *readMarks) countUnread(store *gossip.Store) int {
	if forgotten := store.End() - store.Len(); forgotten != r.counted.forgotten {
		r.counted = unreadCount{forgotten: forgotten}
	}

	for i, record := range store.From(max(r.all, r.counted.end)) {
		if r.isUnread(i, record.Message) {
			r.counted.unread++
		}
	}
	r.counted.end = store.End()
	return r.counted.unread
}
