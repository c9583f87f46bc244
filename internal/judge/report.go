package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
)

// WriteText writes the settings, the figures, the spread of one value, and the verdict.
func (r *Result) WriteText(p text.Page) error {
	var table text.Table
	r.addSettings(&table, p)
	r.addFigures(&table)
	if err := table.Write(p); err != nil {
		return err
	}
	if r.Explanation != nil {
		r.writeSpread(p)
	}
	p.Printf("\n")
	for _, warning := range r.Warnings {
		writeItem(p, "warning: ", warning)
	}
	if r.IsValid {
		p.Printf("verdict: valid\n")
		return nil
	}
	p.Printf("verdict: invalid\n")
	for _, problem := range r.Problems {
		writeItem(p, "  "+string(problem.Kind)+": ", problem.Text)
	}
	return nil
}

// writeItem wraps a text after its heading, and indents its further lines.
func writeItem(p text.Page, heading, words string) {
	const indent = "    "
	lines := text.Wrap(strings.TrimLeft(heading, " ")+words, text.Width-len(indent))
	margin := heading[:len(heading)-len(strings.TrimLeft(heading, " "))]
	p.Printf("%s%s\n", margin, strings.Join(lines, "\n"+indent))
}

func (r *Result) addSettings(table *text.Table, p text.Page) {
	s := r.Run
	table.Row("program", text.Printable(commandLine(s.Program)))
	table.Row("run", fmt.Sprintf("%s for %v, %s, %s, seed %d", s.Workload, r.cfg.Duration, s.Topology,
		text.Amount(s.Nodes, "node"), s.Seed))
	links := []string{cmp.Or(s.Table, "latency "+p.AsTyped("latency", s.Latency))}
	for _, setting := range settings.LinkTexts(r.cfg.Network) {
		if setting.Name != "latency" {
			links = append(links, setting.Name+" "+p.AsTyped(setting.Name, setting.Value))
		}
	}
	table.Row("network", text.Printable(strings.Join(links, ", ")))
	for number, words := range s.Faults {
		if drawn := r.drawnNodes(number); drawn != "" && !strings.HasPrefix(words, drawn+" ") {
			f, heading := r.cfg.Faults[number], "nodes"
			if (fault.Plan{f}).LargestDraw(s.Nodes) > 0 {
				heading = "drawn"
			}
			words += " (" + heading + ": " + strings.TrimPrefix(drawn, f.Kind+" ") + ")"
		}
		table.Row("fault", text.Printable(words))
	}
}

// drawnNodes returns a fault with the nodes that it hit, or "" if it hit several sets in turn.
func (r *Result) drawnNodes(number int) (words string) {
	for _, c := range r.timeline {
		switch {
		case c.Number != number:
		case words == "":
			words = c.String()
		case c.Kind.End() != 0 && c.String() != words:
			return ""
		}
	}
	return words
}

func (r *Result) addFigures(table *text.Table) {
	ops := r.Operations
	table.Row("operations", text.Thousands(ops.OK)+" ok"+optional(ops.Errors, "failed")+
		optional(ops.TimedOut, "timed out"))
	table.Row("rate", fmt.Sprintf("%s of %s operations per second", text.Number(roundRate(r.Rate.Reached)),
		text.Number(r.Rate.Target)))
	table.Row("messages", fmt.Sprintf("%s per operation (%s in total%s)", text.Fixed(r.Messages.PerOperation, 2),
		text.Thousands(r.Messages.Total), optional(r.Messages.Dropped, "dropped")))
	if l := r.Latency; l != nil {
		words := fmt.Sprintf("median %s ms, p95 %s ms, maximum %s ms", text.Thousands(int(l.Median)),
			text.Thousands(int(l.P95)), text.Thousands(int(l.Max)))
		if l.Median == 0 && r.cfg.Network.LongestLatency() > 0 {
			words += " (too few reads to measure the median; raise --rate)"
		}
		table.Row("latency", words)
	}
	if v := r.Values; v != nil {
		table.Row("values", fmt.Sprintf("%s acknowledged, %s stable, %s lost%s", text.Thousands(v.Acknowledged),
			text.Thousands(v.Stable), text.Thousands(v.Lost),
			optional(v.Excused, "excused (never left a node before its crash)")))
	}
	if r.Sum != nil {
		table.Row("sum", r.Sum.String())
		table.Row("spread", "not explained: a counter has no values to follow")
	}
	if len(r.Down) > 0 {
		table.Row("down", history.Label(r.Down...)+", without a final read")
	}
	if r.Explanation != nil {
		r.addExplanation(table)
	}
	for _, c := range r.Limits {
		table.Row("limit", c.text+map[bool]string{true: ": met", false: ": missed"}[c.IsMet])
	}
}

// roundRate keeps two decimals, rounded down.
func roundRate(rate float64) float64 { return float64(int64(rate*100+1e-6)) / 100 }

// optional writes a further number of a list, unless it is 0.
func optional(n int, what string) string {
	if n == 0 {
		return ""
	}
	return ", " + text.Thousands(n) + " " + what
}

func (r *Result) addExplanation(table *text.Table) {
	switch a := r.Arrivals; {
	case !r.isFollowed:
		table.Row("spread", "not explained: that needs a --first-value of at least "+
			fmt.Sprint(history.MinFollowedValue))
	case a.Total > 0:
		table.Row("spread", fmt.Sprintf("the sender is known for %s of %s (%s)", text.Thousands(a.Explained),
			text.Count(a.Total, "arrival"), text.Percent(a.Explained, a.Total)))
	}
	counts := make(map[explain.ReasonKind]int)
	for _, value := range r.LostValues {
		for _, lack := range value.Missing {
			counts[lack.Reason]++
		}
	}
	var parts []string
	for _, kind := range []explain.ReasonKind{explain.Crashed, explain.NotKept, explain.Late, explain.Dropped,
		explain.NeverSent, explain.Unknown} {
		if counts[kind] > 0 {
			parts = append(parts, text.Thousands(counts[kind])+" "+string(kind))
		}
	}
	if scope := "each node that lacks a value counts"; len(parts) > 0 {
		if len(r.LostValues) < r.Values.Lost+r.Values.Excused {
			scope += ", for the first " + text.Thousands(len(r.LostValues))
		}
		table.Row("reasons", strings.Join(parts, ", ")+" ("+scope+")")
	}
}

// writeSpread describes the shown value: how far it got, and why not further.
func (r *Result) writeSpread(p text.Page) {
	s := r.spread
	words := fmt.Sprintf("%s, %d, was given to %s at %s.%s", r.choice, s.Value, history.Label(s.Origin),
		history.Time(s.At), reach(s))
	if r.Shown.IsExcused {
		words += " It never left that node before its crash, so its loss is excused."
	}
	if len(s.Missing) > 0 {
		words += " It is missing at " + text.Count(len(s.Missing), "node") + ":"
	}
	p.Printf("\n%s\n", strings.Join(text.Wrap(words, text.Width), "\n"))
	var texts []string
	nodes := make(map[string][]int)
	for _, reason := range s.Missing {
		if nodes[reason.Text] = append(nodes[reason.Text], reason.Node); len(nodes[reason.Text]) == 1 {
			texts = append(texts, reason.Text)
		}
	}
	for _, reason := range texts {
		writeItem(p, "  "+history.Label(nodes[reason]...)+": ", reason)
	}
}

// reach returns sentences about the arrivals of a value, each after a space.
func reach(s explain.Spread) string {
	if len(s.Arrivals) == 0 {
		return ""
	}
	others := make(map[int]bool)
	unknown, service := 0, ""
	for _, a := range s.Arrivals {
		others[a.Node] = true
		if a.From == 0 {
			unknown, service = unknown+1, cmp.Or(service, a.Service)
		}
	}
	delete(others, s.Origin)
	last := s.Arrivals[len(s.Arrivals)-1]
	words := fmt.Sprintf(" It reached %s; the last was %s, ", text.Count(len(others), "other node"),
		history.Label(last.Node))
	if len(s.Arrivals) == 1 {
		words = " It reached " + history.Label(last.Node) + " "
	}
	switch {
	case last.From == 0:
		words += fmt.Sprintf("between %s and %s.", history.Time(last.After), history.Time(last.At))
	case last.Hop == 0:
		words += fmt.Sprintf("from %s at %s.", history.Label(last.From), history.Time(last.At))
	default:
		words += fmt.Sprintf("at %s after %s.", history.Time(last.At), text.Amount(last.Hop, "hop"))
	}
	if unknown > 0 {
		words += " The sender is unknown for " + text.Count(unknown, "arrival") + "."
	}
	if slices.ContainsFunc(s.Arrivals, func(a explain.Arrival) bool { return a.Service != "" }) {
		words += " Values are not followed through a service such as " + service + "."
	}
	return words
}
