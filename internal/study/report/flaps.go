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

// Flaps adds up the false alarms of all runs for each member, and sorts the members by descending count. A member
// flaps when it is declared dead although it is alive. If a fault affects a member in only some of the runs, the member
// can have two entries: one as affected, and one as healthy.
func (s *Summary) Flaps() (flaps []sim.Flap) {
	index := make(map[sim.Flap]int) // the position of each member in flaps; the keys have no Count
	for _, run := range s.Runs {
		for _, f := range run.Flaps {
			member := sim.Flap{Node: f.Node, IsAffected: f.IsAffected}
			if _, isListed := index[member]; !isListed {
				index[member] = len(flaps)
				flaps = append(flaps, member)
			}
			flaps[index[member]].Count += f.Count
		}
	}

	slices.SortStableFunc(flaps, func(a, b sim.Flap) int { return cmp.Or(b.Count-a.Count, a.Node-b.Node) })
	return flaps
}

// flapText names the affected and the healthy members that flapped most. It returns "" if no member flapped.
func (r *Report) flapText(p Summary) string {
	var affected, healthy []sim.Flap
	for _, f := range p.Flaps() {
		if f.IsAffected {
			affected = append(affected, f)
		} else {
			healthy = append(healthy, f)
		}
	}

	if len(affected) == 0 && len(healthy) == 0 {
		return ""
	}

	var sentences []string
	if sentence := r.flapSentence("Affected", affected, len(p.Runs)); sentence != "" {
		sentences = append(sentences, sentence)
	}
	countsAllMembers := r.design.Scenario.Text("among") == "" // --among would limit the false alarms to some members
	if sentence := r.flapSentence("Healthy", healthy, len(p.Runs)); sentence != "" {
		sentences = append(sentences, sentence)
	} else if countsAllMembers {
		sentences = append(sentences, "No healthy member flapped.")
	}
	return strings.Join(sentences, " ")
}

// flapSentence says how often a group of members flapped, and names the first few. It returns "" if none flapped.
func (r *Report) flapSentence(group string, flaps []sim.Flap, runs int) string {
	total := 0
	for _, f := range flaps {
		total += f.Count
	}
	if total <= 0 {
		return ""
	}

	const maxNamed = 3
	names := nodename.FromFile(r.design.File)
	var named []string
	for _, f := range flaps[:min(len(flaps), maxNamed)] {
		name := text.Printable(names.Spell(f.Node))
		named = append(named, fmt.Sprintf("node %s (%s)", name, text.Count(f.Count, "time")))
	}
	return fmt.Sprintf("%s members flapped %s in %s, most often %s.", group,
		text.Count(total, "time"), text.Count(runs, "run"), text.And(named))
}

// writeFlaps writes flapText for each point, if the results are about false alarms. Like the timeline, it is only for
// sweeps of up to maxPanels points.
func (r *Report) writeFlaps(page text.Page) {
	if len(r.Points) > maxPanels {
		return
	}
	isAlarm := func(name string) bool { return strings.HasPrefix(name, "false_") }
	isAboutAlarms := slices.ContainsFunc(r.shownMetrics(), isAlarm) || r.Points[0].Setup.Request.Listings
	if !isAboutAlarms {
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
