package ui

import (
	"slices"

	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// splitByTopic groups messages by topic, in the order in which the topics first occur. A recording has only one
// audience, so each topic needs its own recording.
func splitByTopic(messages []observe.Traced) (groups [][]observe.Traced) {
	for _, m := range messages {
		i := slices.IndexFunc(groups, func(group []observe.Traced) bool { return group[0].Topic == m.Topic })
		if i < 0 {
			i = len(groups)
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], m)
	}
	return groups
}

// setTopic makes the recording of a running network count only the subscribers of a topic. It does nothing if the
// topic is "".
func setTopic(r *recording.Recording, topic string, rec record.Network) {
	if topic == "" {
		return
	}

	r.Topic = topic
	r.Subscribers = []int{}
	for _, id := range rec.Subscribers()[topic] {
		if i := slices.Index(r.IDs, id); i >= 0 {
			r.Subscribers = append(r.Subscribers, i)
		}
	}
}
