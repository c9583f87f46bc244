package ui

import (
	"slices"

	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// splitByTopic groups messages by their topics, in the order of their first messages. A recording has one
// audience, so each topic needs its own.
func splitByTopic(messages []observe.Traced) (groups [][]observe.Traced) {
	for _, m := range messages {
		i := slices.IndexFunc(groups, func(group []observe.Traced) bool { return group[0].Topic == m.Topic })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], m)
	}
	return groups
}

// setTopic makes the recording of a running network count only the subscribers of a topic, unless that is "".
func setTopic(r *recording.Recording, topic string, rec record.Network) {
	if topic == "" {
		return
	}
	r.Topic, r.Subscribers = topic, []int{}
	for _, id := range rec.Subscribers()[topic] {
		if i := slices.Index(r.IDs, id); i >= 0 {
			r.Subscribers = append(r.Subscribers, i)
		}
	}
}
