package report

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

// This file writes the one line above the table of results.

// headline returns the line that says what ran, and the fixed settings that this line does not state. If the line would
// be too long, it leaves out the parameters of the topology, then the topology, and then the preset.
func (r *Report) headline() (line string, rest []scenario.Setting) {
	fixed := r.fixedSettings()
	stated := []string{"synchronous", "num_nodes", "protocol", "membership"}
	essential := len(stated)

	stated = append(stated, "preset", "topology", "path")
	for _, s := range fixed {
		if s.Owner == "topology" {
			stated = append(stated, s.Name)
		}
	}

	isStated := func(s scenario.Setting) bool { return slices.Contains(stated, s.Name) }
	isLeftOut := func(s scenario.Setting) bool { return !isStated(s) }
	for {
		line = r.headlineOf(slices.DeleteFunc(slices.Clone(fixed), isLeftOut))
		if utf8.RuneCountInString(line) <= text.Width || len(stated) == essential {
			return line, slices.DeleteFunc(fixed, isStated)
		}
		stated = stated[:len(stated)-1]
	}
}

// headlineOf returns a line such as "flood with swim on 50 nodes, tree, branching 2; 20 runs, seed 1".
func (r *Report) headlineOf(stated []scenario.Setting) string {
	node, nodes := "node", ""
	if r.design.Scenario.Command == settings.Run {
		node, nodes = "real node", "real nodes"
	}

	values := make(map[string]string)
	for _, name := range []string{"protocol", "membership"} {
		if r.design.Sweeps(name) {
			values[name] = text.Count(len(sweptAxis(r.design, name).Values), name)
		}
	}

	var params []string
	for _, s := range stated {
		values[s.Name] = valueLabel(s.Name, s.Value)
		switch {
		case s.Name == "num_nodes":
			nodes = text.Count(s.Value.Int(), node)
		case s.Owner == "topology":
			params = append(params, r.nameOf(s.Name)+" "+values[s.Name])
		}
	}

	protocols := joinPresent(" with ", values["protocol"], values["membership"])
	graph := joinPresent(" ", values["topology"], values["path"])
	subject := joinPresent(", ", joinPresent(" on ", protocols, nodes), graph, strings.Join(params, ", "))
	return joinPresent("; ", joinPresent(": ", values["preset"], subject), r.runsAndSeed())
}

// runsAndSeed returns the end of the headline.
func (r *Report) runsAndSeed() string {
	run := "run"
	if r.design.Scenario.IsSynchronous() {
		run = "synchronous run"
	}

	runs := text.Count(r.design.Runs, run)
	if r.Interrupted {
		runs = "up to " + runs
	}
	if len(r.Points) > 1 {
		runs += " each"
	}
	return fmt.Sprintf("%s, seed %d", runs, r.design.Scenario.Seed.Value)
}

// joinPresent joins the parts that are not empty.
func joinPresent(separator string, parts ...string) string {
	isEmpty := func(part string) bool { return part == "" }
	return strings.Join(slices.DeleteFunc(parts, isEmpty), separator)
}
