package datafile

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/dataset"
	"gossip/internal/files/table"
)

// isMissing reports whether a cell is empty, or has one of the usual marks for a missing value.
func isMissing(cell string) bool {
	return slices.ContainsFunc([]string{"", "?", "na", "n/a", "#n/a", "nan", "null"}, func(mark string) bool {
		return strings.EqualFold(cell, mark)
	})
}

// parseFeature reads a number, or a truth value as pandas, R and spreadsheets write it.
func parseFeature(cell string) (float64, bool) {
	switch {
	case strings.EqualFold(cell, "true"):
		return 1, true
	case strings.EqualFold(cell, "false"):
		return 0, true
	}
	return table.ParseNumber(cell)
}

func isNumber(cell string) bool {
	_, ok := table.ParseNumber(cell)
	return ok
}

// canonicalLabel returns a class label in a form that is the same for all spellings of a number, such as 1, +1 and 1.0.
func canonicalLabel(cell string) string {
	if x, ok := table.ParseNumber(cell); ok && math.Abs(x) <= dataset.MaxValue {
		return strconv.FormatFloat(x+0, 'g', -1, 64) // adding 0 turns -0 into 0
	}
	return cell
}

func isFeature(cell string) bool {
	_, ok := parseFeature(cell)
	return ok
}
