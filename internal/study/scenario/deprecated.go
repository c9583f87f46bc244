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
func (s *scenarioFile) withFaultTexts(value any) ([]any, error) {
	tables, areTables := value.([]map[string]any)
	var texts []any
	if !areTables {
		list, isList := value.([]any)
		if !isList {
			list = []any{value}
		}
		for _, each := range list {
			if table, ok := each.(map[string]any); ok {
				tables = append(tables, table)
			} else {
				texts = append(texts, each)
			}
		}
	}

	for i, table := range tables {
		text, err := fault.TextOfTable(table)
		if err != nil {
			return nil, problem.Wrap(err, "%s: fault table %d", s.position("fault", i+1), i+1)
		}
		texts = append(texts, text)
	}
	return texts, nil
}

// fallBackToFull chooses the topology full if no topology is given and the default is impossible for one of the
// numbers of nodes. The choice applies to all points, so that they remain comparable. The result is a note about the
// choice, or "" if nothing changed.
func (s *Scenario) fallBackToFull() (note string) {
	if len(s.Topology) > 0 || s.IsSynchronous() {
		return ""
	}

	sizes := s.sizes()
	i := slices.IndexFunc(sizes, func(n settings.Value) bool {
		_, err := topology.Spec{Kind: topology.Random, N: n.Int()}.Resolved()
		return err != nil
	})
	if i < 0 {
		return ""
	}

	s.Topology = []string{topology.Full}
	note = "using the topology full, because the default, random 3, is impossible with " +
		text.Count(sizes[i].Int(), "node")
	if sizes[i].Int() > 4 {
		note += "; for a sparse graph, use random 4"
	}
	return note
}
