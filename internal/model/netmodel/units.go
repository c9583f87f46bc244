package netmodel

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"gossip/internal/files/table"
)

// chooseUnit returns the unit of the plain numbers of a matrix, a list or a graph. given is the value of
// --latency-unit, or 0. It overrides the title, because a title can be wrong, and a remark then says so.
//
// Without that flag, a title of another quantity is refused. If the title has no unit, as "distance" has none, then it
// is enough that the user has chosen the column.
func chooseUnit(title table.Title, given time.Duration, isChosen bool) (unit time.Duration, remarks []string, _ error) {
	isAccepted := given != 0 || (isChosen && !title.HasOtherUnit)
	if title.NamesOtherQuantity() && !isAccepted {
		return 0, nil, table.Hinted("use a column of latencies; if these numbers are times, give their unit with "+
			"--latency-unit", "the header says %s, but the times must be in s, ms, us or ns", quoted(title.Text))
	}

	unit = cmp.Or(given, title.UnitOrDefault())
	switch {
	case title.NamesOtherQuantity():
		remarks = append(remarks, fmt.Sprintf("read %s as times in %s, although it names another quantity",
			quoted(title.Text), table.UnitName(unit)))
	case title.Unit != 0 && title.Unit != unit:
		remarks = append(remarks, fmt.Sprintf("--latency-unit %s overrides the unit %s that the file names",
			table.UnitName(unit), table.UnitName(title.Unit)))
	}
	return unit, remarks, nil
}

func parseUnit(word string) (time.Duration, error) {
	if table.UnitOf(word) == 0 {
		return 0, errors.New("it must be s, ms, us or ns")
	}
	return table.UnitOf(word), nil
}
