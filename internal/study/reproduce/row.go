package reproduce

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// Reference is a value that we compare our figure with.
type Reference struct {
	Text   string  `json:"text"` // as printed, or with four digits if computed
	Value  float64 `json:"value"`
	StdErr float64 `json:"stderr"`
}

// Origin says where the first target of a figure comes from. Its second target is always from
// IndependentSource.
type Origin string

const (
	Published     Origin = "published"      // a value that the paper prints
	PaperFormula  Origin = "paper_formula"  // the value of a formula of the paper
	SystemFormula Origin = "system_formula" // the value of a formula that the makers of a system give
	Derived       Origin = "derived"        // our own derivation
	Measured      Origin = "measured"       // our measurement of the real library
)

// IndependentSource is where the targets called independent come from.
const IndependentSource = "an independent implementation written for this project"

// independentOnly describes these targets where they could be taken for published ones.
const independentOnly = "from " + IndependentSource + ", not from a published table"

// secondTargets ends the source of a table that has independent targets beside its first ones.
const secondTargets = "; further targets from " + IndependentSource

// fromMemory marks what was published, but what we could not look up.
const fromMemory = "quoted from memory, not checked against the paper"

// words names an origin in text.
func (o Origin) words() string {
	return map[Origin]string{
		Published: "published value", PaperFormula: "formula of the paper", Derived: "our own derivation",
		Measured: "measured on the real library", SystemFormula: "formula of the system's makers",
	}[o]
}

// printed reads a target as it is written. The error of 0.18 is half a unit of its last digit, that of
// 16.79±.06 is half the margin, and that of 11 to 13 is half the range.
func printed(text string) *Reference {
	value, margin, _ := strings.Cut(text, "±")
	low, high := printedRange(value)
	_, decimals, _ := strings.Cut(strings.Fields(value)[0], ".")
	r := &Reference{Text: value, Value: (low + high) / 2}
	r.StdErr = max(0.5*math.Pow10(-len(decimals)), (high-low)/2)
	if margin != "" {
		r.StdErr = max(r.StdErr, parseNumber(margin)/2)
	}
	return r
}

// printedRange reads a range like 11 to 13, or one number for both ends.
func printedRange(text string) (low, high float64) {
	first, last, _ := strings.Cut(text, " to ")
	return parseNumber(first), parseNumber(cmp.Or(last, first))
}

// computed returns the value of a formula as a reference. It has no error.
func computed(value float64) *Reference {
	const digits = 4
	return &Reference{Text: strconv.FormatFloat(value, 'g', digits, 64), Value: value}
}

// parseNumber reads a number from a table of this package. It panics if there is none.
func parseNumber(text string) float64 {
	v, err := strconv.ParseFloat(text, 64)
	if err != nil {
		panic("reproduce: " + err.Error())
	}
	return v
}

// deviation returns how far a mean is from a reference, in standard errors of both together. It ignores a
// difference up to tolerance.
func (r *Reference) deviation(mean, stderr, tolerance float64) float64 {
	difference := mean - r.Value
	excess := math.Max(0, math.Abs(difference)-tolerance)
	if excess == 0 {
		return 0
	}
	return math.Copysign(excess/math.Hypot(stderr, r.StdErr), difference)
}

// figure is one quantity of a point, and what we compare it with.
type figure struct {
	Quantity    string     `json:"quantity"`          // as the source calls it
	Paper       *Reference `json:"paper"`             // the first target, not always from a paper; nil: none
	Origin      Origin     `json:"origin,omitempty"`  // of the first target
	Formula     string     `json:"formula,omitempty"` // "" if the paper measured the figure
	Independent *Reference `json:"independent"`       // from IndependentSource; nil: none
	// Bounds, unless nil, decide instead of the standard errors: the mean must lie between them.
	Bounds *[2]float64 `json:"bounds,omitempty"`
	// Tolerance is what Bounds add to the target, such as "±8%", if the target comes with one.
	Tolerance string `json:"tolerance,omitempty"`

	hasOwnTolerance bool // the function target has made the figure
	isForComparison bool // see forComparison

	label        string  // names the quantity in text and plots; "": Quantity does
	maxDeviation float64 // from the paper; 0 means MaxDeviation
	measured     string  // name of the measured value or metric; "": the same as Quantity
	equals       string  // name of a measured value that must be equal in every run; it replaces Paper
	tolerance    float64 // a theorem may hold only up to this constant
	explanation  string  // why the figure differs from the paper; then a difference is no failure
	note         string
}

func (f figure) name() string { return cmp.Or(f.label, f.Quantity) }

// firstTarget returns the target that targetKind describes.
func (f figure) firstTarget() *Reference { return cmp.Or(f.Paper, f.Independent) }

func (f figure) labeled(label string) figure {
	f.label = label
	return f
}

// near returns a figure that must be within some percent of a result of the independent implementation.
func near(quantity, other string, percent float64) figure {
	r := printed(other)
	margin := r.Value * percent / 100
	return figure{Quantity: quantity, Independent: r, Bounds: &[2]float64{r.Value - margin, r.Value + margin}}
}

// Verdict says whether a row agrees.
type Verdict string

const (
	Agrees  Verdict = "agrees"
	Differs Verdict = "differs"
	// Unjudged means that the error of the mean is not known: there are too few runs, or all have the same
	// value. For a target with its own tolerance, it means that the mean misses it by less than MaxMiss.
	Unjudged Verdict = "too few runs"
	// ForComparison means that the target is only shown, see figure.forComparison.
	ForComparison Verdict = "not judged"
)

const (
	// MaxDeviation is the largest deviation of a figure that agrees, in standard errors.
	MaxDeviation = 5
	// MaxMiss is how far chance may take a mean beyond the tolerance of its target, in standard errors.
	MaxMiss = 3
	// FewestRuns is the number of runs that a verdict needs. With fewer, the standard error is too uncertain.
	FewestRuns = 10
)

// Row is our result for a figure. Deviations are in standard errors, and nil if they are not known.
type Row struct {
	Case string `json:"case"`
	figure
	Kind      TargetKind `json:"target_kind"`
	Mean      float64    `json:"mean"`
	StdErr    *float64   `json:"stderr"` // of the mean; nil: not known
	Runs      int        `json:"runs"`   // number of runs that have the figure
	Deviation *float64   `json:"deviation"`
	FromOther *float64   `json:"deviation_from_independent"`
	Exact     bool       `json:"exact"` // it must be equal in every run
	MustAgree bool       `json:"gated"` // a difference is a failure
	Verdict   Verdict    `json:"verdict"`
	Failed    bool       `json:"failed"` // it differs without a known reason
	Note      string     `json:"note,omitempty"`
}

// row compares the runs with the references of a figure.
func (f figure) row(runs []experiment.Run) (Row, error) {
	var ours, theirs []float64
	differing := 0
	for i := range runs {
		x, ok := runs[i].Value(cmp.Or(f.measured, f.Quantity))
		if !ok {
			continue
		}
		ours = append(ours, x)
		if equal, ok := runs[i].Value(f.equals); ok {
			theirs = append(theirs, equal)
			if equal != x {
				differing++
			}
		}
	}
	if len(ours) == 0 {
		return Row{}, fmt.Errorf("no run has a value for %s", f.Quantity)
	}
	mean := report.StatOf(ours)
	r := Row{figure: f, Kind: f.targetKind(), Mean: mean.Mean, Runs: len(ours), Exact: f.equals != "",
		MustAgree: f.explanation == "" || f.Paper != nil && f.Independent != nil, Verdict: Agrees, Note: f.note}
	if mean.SD != nil && *mean.SD > 0 { // 0 would mean no error, but another run may have another value
		r.StdErr = new(*mean.SD / math.Sqrt(float64(len(ours))))
	}
	switch {
	case f.isForComparison:
		r.Verdict, r.MustAgree = ForComparison, false
	case r.Exact:
		equal := report.StatOf(theirs).Mean
		r.Paper = &Reference{Text: strconv.FormatFloat(equal, 'g', 6, 64), Value: equal}
		if differing == 0 {
			r.Deviation = new(float64)
			break
		}
		r.Verdict, r.Failed = Differs, true
		r.Note = fmt.Sprintf("every run must match exactly, but %d of %d differ", differing, r.Runs)
	case f.Bounds != nil:
		r.compareWithBounds()
	case r.StdErr == nil || r.Runs < FewestRuns:
		r.Verdict = Unjudged
	default:
		r.compare()
	}
	return r, nil
}

// compareWithBounds sets the verdict of a figure with Bounds.
func (r *Row) compareWithBounds() {
	nearest := min(max(r.Mean, r.Bounds[0]), r.Bounds[1])
	if report.NearlyEqual(r.Mean, nearest) {
		return
	}
	r.Note = cmp.Or(r.explanation, r.note)
	isExact := r.Bounds[0] == r.Bounds[1]
	mayBeChance := !isExact && r.StdErr != nil && math.Abs(r.Mean-nearest) <= *r.StdErr*MaxMiss
	if r.hasOwnTolerance && r.explanation == "" && mayBeChance { // a known difference stays one
		r.Verdict = Unjudged
		r.Note = cmp.Or(r.Note, fmt.Sprintf("outside the tolerance, but by at most %d standard errors; more "+
			"--runs can decide", MaxMiss))
		return
	}
	r.Verdict, r.Failed = Differs, r.MustAgree
}

// withholdFailure is for a row with fewer runs than its tolerance is meant for. Below FewestRuns, chance can take
// the mean many standard errors away. A value that must be exact still fails.
func (r *Row) withholdFailure() {
	if r.Failed && r.Runs < FewestRuns && r.Bounds != nil && r.Bounds[0] < r.Bounds[1] {
		r.Verdict, r.Failed = Unjudged, false
	}
}

// compare sets the deviations and the verdict.
func (r *Row) compare() {
	if r.Paper != nil {
		r.Deviation = new(r.Paper.deviation(r.Mean, *r.StdErr, r.tolerance))
		if math.Abs(*r.Deviation) > cmp.Or(r.maxDeviation, MaxDeviation) {
			r.Verdict, r.Failed = Differs, r.explanation == ""
			r.Note = cmp.Or(r.explanation, r.Note)
		}
	}
	if r.Independent != nil {
		r.FromOther = new(r.Independent.deviation(r.Mean, *r.StdErr, 0))
		if math.Abs(*r.FromOther) > MaxDeviation {
			r.Verdict, r.Failed = Differs, true
		}
	}
}

func writeRows(p text.Page, rows []Row) {
	var t text.Table
	var notes footnotes
	hasFirst := slices.ContainsFunc(rows, func(r Row) bool { return r.Paper != nil })
	hasIndependent := slices.ContainsFunc(rows, func(r Row) bool { return r.Independent != nil })
	addRow := func(quantity, first, independent, ours, verdict string) {
		t.Row(slices.Concat([]string{quantity}, pick(hasFirst, []string{first}, nil),
			pick(hasIndependent, []string{independent}, nil), []string{ours, verdict})...)
	}
	hasDerived := slices.ContainsFunc(rows, func(r Row) bool { return r.Origin == Derived })
	addRow("QUANTITY", pick(hasDerived, "EXPECTED", "PAPER"), "INDEPENDENT", "OURS", "VERDICT")
	for i, row := range rows {
		if i == 0 || row.Case != rows[i-1].Case {
			t.Row(row.Case)
		}
		verdict := row.verdictText() + notes.add(row.formulaText(), row.boundsText(), row.Note)
		addRow("  "+row.name(), referenceText(row.Paper, row.Deviation, row.Exact),
			referenceText(row.Independent, row.FromOther, false), measuredText(row), verdict)
	}
	t.Write(p)
	if hasIndependent {
		p.Paragraph("INDEPENDENT: " + independentOnly)
	}
	if slices.ContainsFunc(rows, func(r Row) bool { return r.Deviation != nil && !r.Exact }) {
		p.Paragraph("±: one standard error; (+0.7): our result is 0.7 combined standard errors above " +
			"the target")
	}
	notes.write(p)
}

// footnotes are the numbered notes below a table.
type footnotes []string

// add adds the notes that are new and not empty, and returns their marks: " [1] [3]".
func (f *footnotes) add(notes ...string) (marks string) {
	for _, note := range notes {
		if note == "" {
			continue
		}
		if !slices.Contains(*f, note) {
			*f = append(*f, note)
		}
		marks += fmt.Sprintf(" [%d]", slices.Index(*f, note)+1)
	}
	return marks
}

func (f *footnotes) write(p text.Page) {
	for i, note := range *f {
		p.Paragraph(fmt.Sprintf("[%d] %s", i+1, note))
	}
}

func (r Row) verdictText() string { return string(r.Verdict) + pick(r.Failed, "!", "") }

func (f figure) formulaText() string {
	return pick(f.Formula == "", "", f.Origin.words()+": "+f.Formula)
}

func (f figure) boundsText() string {
	switch {
	case f.Bounds == nil && f.maxDeviation > 0:
		return fmt.Sprintf("must be within %v combined standard errors, not the usual %d", f.maxDeviation,
			MaxDeviation)
	case f.Bounds == nil:
		return ""
	case f.Bounds[0] == f.Bounds[1]:
		return "must match exactly"
	case f.Bounds[1] == math.MaxFloat64:
		return fmt.Sprintf("must be at least %.5g", f.Bounds[0])
	}
	return fmt.Sprintf("must be from %.5g to %.5g", f.Bounds[0], f.Bounds[1])
}

// referenceText writes a reference and how far ours is from it: 0.18 (-0.7).
func referenceText(r *Reference, deviation *float64, exact bool) string {
	switch {
	case r == nil:
		return "-"
	case deviation == nil:
		return r.Text
	case exact:
		return r.Text + " (exact)"
	}
	return fmt.Sprintf("%s (%+.1f)", r.Text, *deviation)
}

// measuredText writes a mean with its significant digits, and its standard error.
func measuredText(r Row) string {
	if r.StdErr == nil {
		return strconv.FormatFloat(r.Mean, 'g', 6, 64)
	}
	const digits = 2 // of the error
	decimals := max(0, digits-1-int(math.Floor(math.Log10(*r.StdErr))))
	return fmt.Sprintf("%.*f ±%.*f", decimals, r.Mean, decimals, *r.StdErr)
}
