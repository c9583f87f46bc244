package scenario

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/topology"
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

// fallBackToFull chooses the topology full if no topology is given and the default is impossible for one of the
// numbers of nodes. The choice applies to all points, so that they remain comparable. The result is a note about the
// choice, or "" if nothing changed.
func (s *Scenario) fallBackToFull() (note string) {
	if len(s.Topology) > 0 || s.IsSynchronous() {
		return ""
	}

	sizes := s.sizes()
	isImpossible := func(n settings.Value) bool {
		_, err := topology.Spec{Kind: topology.Random, N: n.Int()}.Resolved()
		return err != nil
	}
	i := slices.IndexFunc(sizes, isImpossible)
	if i < 0 {
		return ""
	}

	s.Topology = []string{topology.Full}
	note = "using the topology full, because the default, random 3, is impossible with " +
		text.Count(sizes[i].Int(), "node")
	if sizes[i].Int() > 4 { // random 4 needs at least 5 nodes
		note += "; for a sparse graph, use random 4"
	}
	return note
}
