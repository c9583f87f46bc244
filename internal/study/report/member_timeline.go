package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// MemberTimeline says which members were suspected, dead or really down in a single run, and when. A plot and the web
// UI both draw it. Its times are in seconds, or in rounds.
type MemberTimeline struct {
	Members []MemberBars // the most important members, ascending by ID
	Remark  string       // accounts for the members that are not listed; may be empty

	// Lead is the worst accusation of the run, from the first suspicion until no node accuses the member. Its Node is 0
	// if no member was accused.
	Lead measure.Period
}

// MemberBars is the row of one member in a timeline.
type MemberBars struct {
	Node int
	Bars []render.Bar
}

// A memberHistory is what happened to one member in a run.
type memberHistory struct {
	node    int
	periods []measure.Period
	outages []render.Bar // the times in which the member was really down
}

// NewMemberTimeline returns the timeline of a run that was measured with Request.Listings. Of cfg, it needs Faults and
// Among. unit is the unit of the times in the run's result.
func NewMemberTimeline(run experiment.Run, cfg runspec.Config, unit time.Duration) MemberTimeline {
	return newMemberTimeline(run, cfg, unit, maxPanelRows)
}

func newMemberTimeline(run experiment.Run, cfg runspec.Config, unit time.Duration, limit int) MemberTimeline {
	members := memberHistories(run, cfg, unit)
	shown, omitted := mostImportant(members, limit)

	t := MemberTimeline{Lead: leadOf(members)}
	for _, m := range shown {
		t.Members = append(t.Members, MemberBars{Node: m.node, Bars: m.bars()})
	}

	switch {
	case len(omitted) > 0:
		t.Remark = omittedMembersText(omitted)
	case len(run.Periods) > 0: // the rows say everything
	case cfg.Among != nil:
		t.Remark = "No selected member was suspected."
	default:
		t.Remark = "No member was suspected."
	}
	return t
}

// memberHistories returns the members that were suspected, dead or really down in a run.
func memberHistories(run experiment.Run, cfg runspec.Config, unit time.Duration) []memberHistory {
	byNode := make(map[int]memberHistory)
	for node, outages := range outagesOf(cfg.Faults, endOf(run), unit) {
		if cfg.IsAmong(node) {
			byNode[node] = memberHistory{node: node, outages: outages}
		}
	}
	for _, period := range run.Periods {
		m := byNode[period.Node]
		m.node = period.Node
		m.periods = append(m.periods, period)
		byNode[m.node] = m
	}
	return slices.Collect(maps.Values(byNode))
}

// outagesOf returns the times up to end in which nodes had crashed or left, by node ID.
func outagesOf(changes fault.Timeline, end float64, unit time.Duration) map[int][]render.Bar {
	outages := make(map[int][]render.Bar)
	for _, change := range changes {
		at := float64(change.At) / float64(unit)
		if at > end {
			break
		}

		for _, node := range change.Nodes {
			switch change.Kind {
			case fault.Down:
				outage := render.Bar{Grade: render.Absent, From: at, Until: end, IsOpen: true}
				outages[node] = append(outages[node], outage)
			case fault.Up:
				latest := &outages[node][len(outages[node])-1]
				latest.Until = at
				latest.IsOpen = false
			}
		}
	}
	return outages
}

// mostImportant splits the members into at most limit that get a row, ascending by ID, and the others, of which the
// most important comes first.
func mostImportant(members []memberHistory, limit int) (shown, omitted []memberHistory) {
	members = slices.SortedFunc(slices.Values(members), func(a, b memberHistory) int {
		return cmp.Or(compareImportance(a, b), cmp.Compare(a.node, b.node))
	})

	count := min(limit, len(members))
	shown, omitted = members[:count], members[count:]
	slices.SortFunc(shown, func(a, b memberHistory) int { return cmp.Compare(a.node, b.node) })
	return shown, omitted
}

// compareImportance puts the more important member first. The worse level is more important. Within a level, it is the
// longer time at that level. Only the time in which a member was running counts, so that many real crashes cannot
// displace a false death.
func compareImportance(a, b memberHistory) int {
	return cmp.Or(cmp.Compare(b.worstLevel(), a.worstLevel()), cmp.Compare(b.wronglyAtWorst(), a.wronglyAtWorst()))
}

// leadOf returns the worstAccusation of the most important member. Of equally important ones, it takes the earliest.
func leadOf(members []memberHistory) measure.Period {
	accused := slices.DeleteFunc(slices.Clone(members), func(m memberHistory) bool { return len(m.periods) == 0 })
	if len(accused) == 0 {
		return measure.Period{}
	}

	lead := slices.MinFunc(accused, func(a, b memberHistory) int {
		return cmp.Or(
			compareImportance(a, b),
			cmp.Compare(a.worstAccusation().From, b.worstAccusation().From),
			cmp.Compare(a.node, b.node))
	})
	return lead.worstAccusation()
}

// worstAccusation returns the first period at the worst level, extended to the whole time in which the member was
// accused without a break. The member must have a period.
func (m memberHistory) worstAccusation() measure.Period {
	worst := m.worstLevel()
	index := slices.IndexFunc(m.periods, func(p measure.Period) bool { return p.Level == worst })
	whole := m.periods[index]

	for i := index - 1; i >= 0 && m.periods[i].Until == whole.From; i-- {
		whole.From = m.periods[i].From
	}
	for i := index + 1; i < len(m.periods) && m.periods[i].From == whole.Until; i++ {
		whole.Until = m.periods[i].Until
		whole.IsOpen = m.periods[i].IsOpen
	}
	return whole
}

// worstLevel returns the worst level of the member, or 0 if no node noticed that it was down.
func (m memberHistory) worstLevel() (worst measure.Level) {
	for _, period := range m.periods {
		worst = max(worst, period.Level)
	}
	return worst
}

// wronglyAtWorst returns how long the member was at its worst level although it was running.
func (m memberHistory) wronglyAtWorst() (total float64) {
	worst := m.worstLevel()
	for _, period := range m.periods {
		if period.Level != worst {
			continue
		}

		length := period.Until - period.From
		for _, outage := range m.outages {
			overlap := min(period.Until, outage.Until) - max(period.From, outage.From)
			length -= max(0, overlap)
		}
		total += length
	}
	return total
}

// bars returns the outages of the member, and then its periods.
func (m memberHistory) bars() []render.Bar {
	bars := slices.Clone(m.outages)
	for _, period := range m.periods {
		bars = append(bars, render.Bar{
			Grade:  gradeOf(period.Level),
			From:   period.From,
			Until:  period.Until,
			IsOpen: period.IsOpen,
		})
	}
	return bars
}

// omittedMembersText says how many members have no row, and how many of them were declared dead.
func omittedMembersText(omitted []memberHistory) string {
	dead := 0
	for _, m := range omitted {
		if m.worstLevel() > measure.Suspected {
			dead++
		}
	}

	deadText := "none"
	if dead > 0 {
		deadText = text.Thousands(dead)
	}
	return fmt.Sprintf("%s left out, %s declared dead; --among selects others.",
		text.Count(len(omitted), "member"), deadText)
}
