package node

import (
	"maps"

	"gossip/internal/core/gossip"
)

// readMarks record which messages clients have read. A copy of readMarks is a snapshot, because mark replaces the map
// instead of changing it.
type readMarks struct {
	all     int            // all messages before this store position are read
	byTopic map[string]int // for some topics, a higher position; all messages of the topic before it are read
}

func (r readMarks) isUnread(position int, m *gossip.Message) bool {
	return position >= r.all && position >= r.byTopic[m.Topic]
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
	r.byTopic = marks
}

func (r readMarks) hasUnread(store *gossip.Store, topic string) bool {
	for _, record := range store.From(max(r.all, r.byTopic[topic])) {
		if record.Message.Topic == topic {
			return true
		}
	}
	return false
}

func (r readMarks) countUnread(store *gossip.Store) (unread int) {
	if len(r.byTopic) == 0 {
		return store.LenFrom(r.all)
	}
	for i, record := range store.From(r.all) {
		if r.isUnread(i, record.Message) {
			unread++
		}
	}
	return unread
}
