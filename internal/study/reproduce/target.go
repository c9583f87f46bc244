package reproduce

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
)

// TargetKind says how far the target of a row can be trusted.
type TargetKind string

// The kinds of targets.
const (
	PublishedTarget     TargetKind = "published"        // others have printed it
	MeasuredTarget      TargetKind = "measured"         // we have measured it on the real library
	FormulaTarget       TargetKind = "formula"          // of a paper, or our own
	ReimplementedTarget TargetKind = "reimplementation" // from IndependentSource
)

// meaning explains a kind below a table.
func (k TargetKind) meaning() string {
	return map[TargetKind]string{
		PublishedTarget:     "a value that the source has published",
		MeasuredTarget:      "measured on the real library for this project, not published",
		FormulaTarget:       "computed from the formula in its note",
		ReimplementedTarget: independentOnly,
	}[k]
}

// targetKind returns the kind of the first target, or of the independent one if there is no other.
func (f figure) targetKind() TargetKind {
	switch f.Origin {
	case Published:
		return PublishedTarget
	case Measured:
		return MeasuredTarget
	case PaperFormula, SystemFormula, Derived:
		return FormulaTarget
	}
	return ReimplementedTarget
}

// target returns a figure with one target, which comes with its tolerance. The value is a number or a range, such
// as "0.60 to 0.73". The mean must be equal to it or lie in it, unless within or withinPercent allows more:
//
//	target("t_avg", MeasuredTarget, "0.119").withinPercent(10)
//
// A FormulaTarget is our own derivation, and needs byFormula.
func target(quantity string, kind TargetKind, value string) figure {
	low, high := printedRange(value)
	f := figure{Quantity: quantity, Bounds: &[2]float64{low, high}, hasOwnTolerance: true}
	if kind == ReimplementedTarget {
		f.Independent = printed(value)
		return f
	}
	f.Paper = printed(value)
	f.Origin = map[TargetKind]Origin{
		PublishedTarget: Published, MeasuredTarget: Measured, FormulaTarget: Derived,
	}[kind]
	return f
}

// within lets the mean differ from a target by a margin.
func (f figure) within(margin float64) figure {
	f.Bounds = &[2]float64{f.Bounds[0] - margin, f.Bounds[1] + margin}
	f.Tolerance = fmt.Sprintf("±%v", margin)
	return f
}

// withinPercent lets the mean differ from a positive target by some percent.
func (f figure) withinPercent(percent float64) figure {
	f.Bounds = &[2]float64{f.Bounds[0] * (1 - percent/100), f.Bounds[1] * (1 + percent/100)}
	f.Tolerance = fmt.Sprintf("±%v%%", percent)
	return f
}

func (f figure) byFormula(formula string) figure {
	f.Formula = formula
	return f
}

// forComparison makes a figure show its target without a verdict, and gives the reason in a note.
func (f figure) forComparison(reason string) figure {
	f.isForComparison, f.note = true, reason
	return f
}

// from names the metric or measured value of a figure, if that is not its quantity.
func (f figure) from(measured string) figure {
	f.measured = measured
	return f
}

// hasOwnTolerances reports whether all rows were made by target.
func hasOwnTolerances(rows []Row) bool {
	return !slices.ContainsFunc(rows, func(r Row) bool { return !r.hasOwnTolerance })
}

// writeTargetRows writes rows that were made by target, each with the kind of its target.
func writeTargetRows(p text.Page, rows []Row) {
	var t text.Table
	var notes footnotes
	var kinds []TargetKind
	t.Row("QUANTITY", "TARGET", "KIND", "OURS", "VERDICT")
	for i, row := range rows {
		if i == 0 || row.Case != rows[i-1].Case {
			t.Row(row.Case)
		}
		kind, value := row.targetKind(), row.firstTarget().Text
		if !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
		if row.Tolerance != "" {
			value += " " + row.Tolerance
		}
		t.Row("  "+row.name(), value, string(kind), measuredText(row),
			row.verdictText()+notes.add(row.formulaText(), row.Note))
	}
	t.Write(p)
	for _, kind := range kinds {
		p.Paragraph(string(kind) + ": " + kind.meaning())
	}
	p.Paragraph("±: the tolerance of a target; one standard error of our result")
	notes.write(p)
}
