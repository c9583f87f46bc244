package node

import (
	"maps"

	"gossip/internal/core/gossip"
)

// readMarks say which messages clients have read. A copy stays as it is when the original changes.
type readMarks struct {
	all     int            // all messages before this position in the store
	byTopic map[string]int // and those of a topic before a later position
}

func (r readMarks) isUnread(position int, m *gossip.Message) bool {
	return position >= r.all && position >= r.byTopic[m.Topic]
}

// mark marks the stored messages of a topic as read, or with "" all messages.
func (r *readMarks) mark(store *gossip.Store, topic string) {
	if topic == "" {
		*r = readMarks{all: store.End()}
		return
	}
	for _, record := range store.From(max(r.all, r.byTopic[topic])) {
		if record.Message.Topic == topic { // so there are no more marks than stored topics
			marks := map[string]int{}
			maps.Copy(marks, r.byTopic)
			maps.DeleteFunc(marks, func(_ string, position int) bool { return position <= store.Start() })
			marks[topic], r.byTopic = store.End(), marks
			return
		}
	}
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
