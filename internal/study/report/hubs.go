package report

import (
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/study/experiment"
)

// missingHubsNotes returns a note if some runs have selected hubs in a graph that has none. If the topology is swept,
// the note names the topologies that it is about.
func (r *Report) missingHubsNotes() []string {
	var topologies []string
	for _, p := range r.Points {
		name := p.Values["topology"].Shown()
		missesHubs := slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.MissesHubs })
		if missesHubs && !slices.Contains(topologies, name) {
			topologies = append(topologies, name)
		}
	}

	switch {
	case topologies == nil:
		return nil
	case r.design.Sweeps("topology"):
		return []string{"in " + text.And(topologies) + ", " + fault.NoHubsNote}
	}
	return []string{fault.NoHubsNote}
}
