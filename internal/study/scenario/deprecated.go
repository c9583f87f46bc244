package scenario

import (
	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
)

// This file accepts input that release 7dd5df4 accepted, and that would otherwise be an error.

// withFaultTexts returns the value of the key "fault" as a list in which each TOML table is replaced by its text.
// The texts of the tables come last, because the order of faults decides which nodes a seed selects.
func (f *scenarioFile) withFaultTexts(value any) ([]any, error) {
	tables, texts := splitTables(value)
	for i, table := range tables {
		text, err := fault.TextOfTable(table)
		if err != nil {
			return nil, problem.Wrap(err, "%s: fault table %d", f.position("fault", i+1), i+1)
		}
		texts = append(texts, text)
	}
	return texts, nil
}

// splitTables separates the TOML tables in a value from the other elements. The value is a list, or a single element.
func splitTables(value any) (tables []map[string]any, others []any) {
	if onlyTables, ok := value.([]map[string]any); ok {
		return onlyTables, nil
	}

	list, isList := value.([]any)
	if !isList {
		list = []any{value}
	}
	for _, each := range list {
		if table, ok := each.(map[string]any); ok {
			tables = append(tables, table)
		} else {
			others = append(others, each)
		}
	}
	return tables, others
}
