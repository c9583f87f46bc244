package cli

import "gossip/internal/study/report"

// print prints the results in the format of -o.
func (o *simulateOptions) print(c *cli, r *report.Report) error {
	switch c.output {
	case outputJSON:
		if o.HasRows() {
			printJSONWithRows(c, r)
			return nil
		}
		return c.printJSON(r.Result())
	case outputCSV:
		for _, line := range r.CSVNotes() {
			c.inform("%s", line)
		}
		return r.WriteCSV(c.out)
	case outputText:
		return r.WriteText(c.page())
	case outputLaTeX:
		for _, line := range r.LaTeXNotes() {
			c.inform("%s", line)
		}
		o.noteOmissions(c)
		return r.WriteLaTeX(c.out)
	default:
		o.noteOmissions(c)
		return r.WriteMarkdown(c.out)
	}
}

// printsText reports whether the results are printed as text, whose first line has the seed.
func (o *simulateOptions) printsText(c *cli) bool {
	return c.output == outputText && o.shard.Count == 0
}

// noteSeedWithoutResults prints a random seed if a failure or an interrupt leaves no text that would name it.
func (o *simulateOptions) noteSeedWithoutResults(c *cli) {
	if !o.Seed.Given && o.printsText(c) {
		c.noteRandomSeed(o.Seed.Value)
	}
}

// noteOmissions says what a table in LaTeX or Markdown leaves out, because it has either runs or points.
func (o *simulateOptions) noteOmissions(c *cli) {
	if o.ListsRuns() && o.Per == "" {
		c.note("-o %s has no rows for single runs; -o csv has them", c.output)
	}
	if o.Per != "" && o.IsGiven("baseline") {
		c.note("with --per run, -o %s has no differences from the baseline; omit --per for them", c.output)
	}
}

// printJSONWithRows prints the rows one by one, because a copy of all of them could exceed the memory.
func printJSONWithRows(c *cli, r *report.Report) {
	result := r.Result()
	out := c.streamJSON()
	out.open(struct {
		report.Result
		Points []any `json:"points"` // hides the points of the result, so that the list is the last field
	}{result, []any{}})

	for i, point := range result.Points {
		out.open(point)
		for row := range r.RowResults(i) {
			out.value(row)
		}
		out.close()
	}
	out.end()
}
