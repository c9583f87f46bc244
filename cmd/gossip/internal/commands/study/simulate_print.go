package study

import (
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/study/report"
)

// print prints the results in the format of -o.
func (o *simulateOptions) print(c *running.Command, r *report.Report) error {
	switch c.Output {
	case running.OutputJSON:
		if o.HasRows() {
			printJSONWithRows(c, r)
			return nil
		}
		return c.PrintJSON(r.Result())
	case running.OutputCSV:
		for _, line := range r.CSVNotes() {
			c.Inform("%s", line)
		}
		return r.WriteCSV(c.Out)
	case running.OutputText:
		return r.WriteText(c.Page())
	case running.OutputLaTeX:
		for _, line := range r.LaTeXNotes() {
			c.Inform("%s", line)
		}
		o.noteOmissions(c)
		return r.WriteLaTeX(c.Out)
	default:
		o.noteOmissions(c)
		return r.WriteMarkdown(c.Out)
	}
}

// printsText reports whether the results are printed as text, whose first line has the seed.
func (o *simulateOptions) printsText(c *running.Command) bool {
	return c.Output == running.OutputText && o.shard.Count == 0
}

// noteSeedWithoutResults prints a random seed if a failure or an interrupt leaves no text that would name it.
func (o *simulateOptions) noteSeedWithoutResults(c *running.Command) {
	if !o.Seed.Given && o.printsText(c) {
		netprint.NoteRandomSeed(c, o.Seed.Value)
	}
}

// noteOmissions says what a table in LaTeX or Markdown leaves out, because it has either runs or points.
func (o *simulateOptions) noteOmissions(c *running.Command) {
	if o.ListsRuns() && o.Per == "" {
		c.Note("-o %s has no rows for single runs; -o csv has them", c.Output)
	}
	if o.Per != "" && o.IsGiven("baseline") {
		c.Note("with --per run, -o %s has no differences from the baseline; omit --per for them", c.Output)
	}
}

// printJSONWithRows prints the rows one by one, because a copy of all of them could exceed the memory.
func printJSONWithRows(c *running.Command, r *report.Report) {
	result := r.Result()
	out := c.StreamJSON()
	out.Open(struct {
		report.Result
		Points []any `json:"points"` // hides the points of the result, so that the list is the last field
	}{result, []any{}})

	for i, point := range result.Points {
		out.Open(point)
		for row := range r.RowResults(i) {
			out.Value(row)
		}
		out.Close()
	}
	out.End()
}
