package datafile

import (
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
)

// Warnings returns a warning if most rows of a file were left out; see File.OmittedRows.
func Warnings(kept dataset.Size, omittedRows int) note.List {
	keptRows := kept.TrainingRows + kept.TestRows
	if omittedRows <= keptRows {
		return nil
	}

	warning := note.Warningf("%s of %s of the data lack a value and are left out, so the test error is measured on %s",
		text.Thousands(omittedRows), text.Amount(omittedRows+keptRows, "row"), text.Amount(kept.TestRows, "row"))
	warning.Hint = "fill in the missing values, or remove their column"
	warning.Kind = note.Ignored
	return note.List{warning}
}
