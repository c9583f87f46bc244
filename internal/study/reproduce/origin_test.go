package reproduce

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
)

// unmeasured returns the rows of a table without running it.
func unmeasured(table Table) Result {
	r := Result{Table: table}
	for _, s := range table.series {
		for _, p := range s.points {
			for _, f := range p.figures {
				if f.equals != "" {
					f.Paper = computed(1) // a run would set it
				}
				r.Rows = append(r.Rows, Row{Case: p.name, figure: f, Verdict: Unjudged})
			}
		}
	}
	return r
}

// Wherever targets are shown, it says where they are from, and only those of a paper are shown as such.
func TestOriginsOfTargets(t *testing.T) {
	const (
		independent  Origin = "independent"
		ours                = "an independent implementation written for this project"
		notPublished        = "from " + ours + ", not from a published table"
	)
	want := map[string][]Origin{
		"demers1":    {Published, PaperFormula, independent},
		"demers2":    {Published, Derived, independent},
		"demers3":    {Published, independent},
		"demers45":   {Published, Derived, independent},
		"rounds":     {PaperFormula, Derived, independent},
		"averaging":  {PaperFormula, independent},
		"pushsum":    {PaperFormula, Derived, independent},
		"flood":      {Derived, independent},
		"plumtree":   {Derived, independent},
		"sampling":   {independent},
		"hyparview":  {independent},
		"swim":       {PaperFormula, Derived},
		"lifeguard":  {Published, PaperFormula, Derived},
		"gossipsub":  {Measured},
		"droppers":   {Derived, Measured},
		"liars":      {Derived, independent},
		"memberlist": {Measured, SystemFormula},
		"incidents":  {Measured},
		"loki":       {Measured},
		"consul":     {RealSystem},
		"cassandra":  {Derived, independent},
		"chitchat":   {independent},
		"bitcoin":    {Published, Derived, independent},
		"purge":      {Derived, independent},
		"bloom":      {Derived},
		"learning":   {Derived},
		"priority":   {Derived},
		"ring":       {Derived, independent},

		"compression": {Derived, Measured},
	}
	for _, table := range Tables(Options{}) {
		t.Run(table.Name, func(t *testing.T) {
			r, has := unmeasured(table), make(map[Origin]bool)
			for _, row := range r.Rows {
				require.Equal(t, row.Paper != nil, row.Origin != "", "%s %s", row.Case, row.Quantity)
				if row.Paper != nil {
					has[row.Origin] = true
					isValue := row.Origin == Published || row.Origin == Measured || row.Origin == RealSystem
					assert.Equal(t, isValue, row.Formula == "", "a note shows each formula")
				}
				if row.Independent != nil {
					has[independent] = true
				}
			}
			assert.Len(t, has, len(want[table.Name]))
			assert.Subset(t, has, want[table.Name])

			var out strings.Builder
			require.NoError(t, r.WriteText(text.Page{Writer: &out}))
			output, chart, legend := strings.Join(strings.Fields(out.String()), " "), r.Chart(), ""
			for _, s := range chart.Series {
				legend += s.Name + "\n"
			}
			if hasOwnTolerances(r.Rows) {
				checkKindsOfTargets(t, r, output)
				return
			}
			assert.False(t, has[Measured] || has[RealSystem], "only the function target makes such rows")
			ofPaper := has[Published] || has[PaperFormula]
			assert.Equal(t, ofPaper && !has[Derived], strings.Contains(output, "QUANTITY PAPER"), output)
			assert.Equal(t, has[Derived], strings.Contains(output, "] our own derivation: "), output)
			assert.Equal(t, has[Derived], strings.Contains(table.Source, "our own"), table.Source)
			assert.Equal(t, has[Derived], strings.Contains(legend, "our own derivation"), legend)
			assert.Equal(t, has[Published], strings.Contains(legend, "value from the source"), legend)
			assert.Equal(t, has[independent], strings.Contains(output, "INDEPENDENT: "+notPublished), output)
			assert.Equal(t, has[independent], strings.Contains(table.Source, ours), table.Source)
			if !ofPaper && !has[Derived] {
				assert.Contains(t, table.Source, notPublished)
				assert.Contains(t, legend, ours)
				assert.Contains(t, chart.X.Label, "not from a published table")
			}
			assert.NotContains(t, output, "other simulator")
		})
	}
}

// The report and the plot of a table with unchecked targets show the label, and do not call these targets published.
func TestUncheckedTargetsAreLabeled(t *testing.T) {
	var labeled []string
	for _, table := range Tables(Options{}) {
		if !strings.Contains(table.Source, unchecked) {
			continue
		}
		labeled = append(labeled, table.Name)

		r := unmeasured(table)
		var out strings.Builder
		require.NoError(t, r.WriteText(text.Page{Writer: &out}))
		output := strings.Join(strings.Fields(out.String()), " ")
		assert.Contains(t, output, unchecked, table.Name)
		assert.NotContains(t, strings.ReplaceAll(output, independentOnly, ""), "published", table.Name)

		chart := r.Chart()
		assert.Contains(t, chart.Subtitle, unchecked, table.Name)
		for _, s := range chart.Series {
			assert.NotContains(t, s.Name, "published", table.Name)
		}
	}

	assert.Equal(t, []string{"averaging"}, labeled)
}

func TestFiguresOfConsulAreNotShownAsPublished(t *testing.T) {
	chart := unmeasured(consul(false)).Chart()
	assert.Contains(t, chart.X.Label, "not from a published table")
	assert.Equal(t, "target: measured on the real program", chart.Series[1].Name)
}

func TestEveryMeasuredTargetHasAVerdict(t *testing.T) {
	for _, table := range Tables(Options{}) {
		for _, row := range unmeasured(table).Rows {
			if row.Origin == Measured || row.Origin == RealSystem {
				assert.False(t, row.isForComparison, "%s: %s %s", table.Name, row.Case, row.Quantity)
			}
		}
	}
}

// checkKindsOfTargets checks that each row names the kind of its target, and that the output explains it.
func checkKindsOfTargets(t *testing.T, r Result, output string) {
	for _, row := range r.Rows {
		kind := row.targetKind()
		cells := []string{row.name(), row.firstTarget().Text, row.Tolerance, kind.words()}
		assert.Contains(t, output, strings.Join(strings.Fields(strings.Join(cells, " ")), " "))
		assert.Contains(t, output, kind.words()+": "+kind.meaning())
	}
	assert.NotContains(t, output, "reimplementation", "the text calls it the independent implementation")
}

func TestTargetsWithTolerances(t *testing.T) {
	for name, c := range map[string]struct {
		figure  figure
		mean    float64
		kind    TargetKind
		verdict Verdict
	}{
		"at the margin":     {target("x", PublishedTarget, "7.4").within(0.5), 7.9, "published", Agrees},
		"beyond the margin": {target("x", MeasuredTarget, "7.4").within(0.5), 6.89, "measured", Differs},
		"between bounds":    {target("x", RealSystemTarget, "0.96").between(0.78, 1), 0.78, "real system", Agrees},
		"above the bounds":  {target("x", RealSystemTarget, "3.3").between(1.5, 6.2), 6.3, "real system", Differs},
		"within percent":    {target("x", FormulaTarget, "200").withinPercent(10), 181, "formula", Agrees},
		"beyond percent":    {target("x", ReimplementedTarget, "2").withinPercent(10), 2.3, "reimplementation", Differs},
		"in a range":        {target("x", MeasuredTarget, "0.60 to 0.73"), 0.73, "measured", Agrees},
		"below a range":     {target("x", MeasuredTarget, "0.60 to 0.73"), 0.59, "measured", Differs},
	} {
		row, err := c.figure.row([]experiment.Run{{Measured: map[string]float64{"x": c.mean}}})
		require.NoError(t, err, name)
		assert.Equal(t, []any{c.kind, c.verdict, c.verdict == Differs}, []any{row.Kind, row.Verdict, row.Failed}, name)
	}
}

// runsWith returns a run for each value of the quantity x.
func runsWith(values ...float64) (runs []experiment.Run) {
	for _, x := range values {
		runs = append(runs, experiment.Run{Measured: map[string]float64{"x": x}})
	}
	return runs
}

// The runs have a mean of 1 and a standard error of 0.1.
func TestAMissWithinChanceIsNeitherAgreementNorFailure(t *testing.T) {
	for value, want := range map[string]Verdict{
		"0.9 to 1": Agrees, "0 to 0.99": Unjudged, "0 to 0.71": Unjudged, "1.29 to 2": Unjudged,
		"0 to 0.69": Differs, "1.31 to 2": Differs, "0.99": Differs,
	} {
		row, err := target("x", MeasuredTarget, value).row(runsWith(0.9, 1.1))
		require.NoError(t, err, value)
		assert.Equal(t, []any{want, want == Differs}, []any{row.Verdict, row.Failed}, value)
	}
}

func TestAKnownDifferenceIsNotTakenForChance(t *testing.T) {
	f := target("x", MeasuredTarget, "0 to 0.99")
	f.explanation = "known"
	row, err := f.row(runsWith(0.9, 1.1))
	require.NoError(t, err)
	assert.Equal(t, []any{Differs, false}, []any{row.Verdict, row.Failed})
}

func TestTooFewRunsAreNoFailure(t *testing.T) {
	table, err := Lookup("ring", Options{Quick: true, Runs: 2, Seed: 1})
	require.NoError(t, err)
	r, err := table.Run(t.Context(), nil)
	require.NoError(t, err)
	assert.Equal(t, []any{"keys moved", Unjudged}, []any{r.Rows[0].Quantity, r.Rows[0].Verdict})
	for _, row := range r.Rows {
		assert.False(t, row.Failed, row.Quantity)
	}
}
