package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/sim"
)

// Flaps sums up the false alarms of all runs by member, the most first. A member that a fault draws in only some
// runs can have two entries.
func (s *Summary) Flaps() (flaps []sim.Flap) {
	index := make(map[sim.Flap]int)
	for _, run := range s.Runs {
		for _, f := range run.Flaps {
			member := sim.Flap{Node: f.Node, IsAffected: f.IsAffected}
			if _, isListed := index[member]; !isListed {
				index[member], flaps = len(flaps), append(flaps, member)
			}
			flaps[index[member]].Count += f.Count
		}
	}
	slices.SortStableFunc(flaps, func(a, b sim.Flap) int { return cmp.Or(b.Count-a.Count, a.Node-b.Node) })
	return flaps
}

// flapText names the affected and the healthy members that flapped most. It is "" if none did.
func (r *Report) flapText(p Summary) string {
	const named = 3
	flaps, names := p.Flaps(), nodename.FromFile(r.design.File)
	var sentences []string
	for _, group := range []string{"Affected", "Healthy"} {
		total, most := 0, []string{}
		for _, f := range flaps {
			if f.IsAffected != (group == "Affected") {
				continue
			}
			if total += f.Count; len(most) < named {
				most = append(most, fmt.Sprintf("node %s (%s)", text.Printable(names.Spell(f.Node)),
					text.Count(f.Count, "time")))
			}
		}
		if total > 0 {
			sentences = append(sentences, fmt.Sprintf("%s members flapped %s in %s, most often %s.", group,
				text.Count(total, "time"), text.Count(len(p.Runs), "run"), text.And(most)))
		} else if group == "Healthy" && flaps != nil && r.design.Scenario.Text("among") == "" {
			sentences = append(sentences, "No healthy member flapped.")
		}
	}
	return strings.Join(sentences, " ")
}

// writeFlaps writes flapText for each point of a small sweep, if the results are about false alarms.
func (r *Report) writeFlaps(page text.Page) {
	isAlarm := func(name string) bool { return strings.HasPrefix(name, "false_") }
	if len(r.Points) > maxPanels || !slices.ContainsFunc(r.shownMetrics(), isAlarm) && !r.Points[0].Setup.Timeline {
		return
	}
	for _, p := range r.Points {
		words := r.flapText(p)
		if words == "" {
			continue
		}
		if len(r.Points) > 1 {
			words = r.pointName(p) + ": " + words
		}
		page.Printf("\n%s\n", strings.Join(text.Wrap(words, text.Width), "\n"))
	}
}
