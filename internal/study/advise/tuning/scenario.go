package tuning

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/study/scenario"
)

// QuestionOf returns the question, without goals, about a scenario of gossip simulate. It ignores the settings that
// only choose how results are shown. The notes say what else it has left out.
func QuestionOf(s *scenario.Scenario) (q Question, notes []string, err error) {
	if s.IsSynchronous() {
		return q, nil, problem.Usagef("advise measures in seconds, and a synchronous scenario has only rounds").
			WithHint("remove the key synchronous, and give the times of faults in seconds")
	}

	q = Question{Preset: s.Preset.Preset, Params: s.Params, Topology: s.Topology, Runs: s.Runs}
	var given []*settings.Flag
	s.FlagSet.Visit(func(f *pflag.Flag) {
		if setting := s.Flag(f.Name); setting != nil {
			given = append(given, setting)
		}
	})

	for _, f := range given {
		if describesCluster(f) && len(f.Values) > 1 {
			return q, nil, listError(f.Name)
		}
		q.take(f)
	}

	protocol, err := catalog.LookupProtocol(s.Text("protocol"))
	if err == nil && !protocol.SpreadsMessages() {
		q.omitProtocol(protocol.Name)
		notes = append(notes, "advise leaves out protocol "+protocol.Name+", which could end a run before the incident")
	}
	return q, notes, nil
}

// omitProtocol removes a protocol, its workload and its parameters from the question.
func (q *Question) omitProtocol(name string) {
	q.Workload = slices.DeleteFunc(q.Workload, func(f param.Setting) bool { return f.Name != "settle" })
	q.Params = slices.DeleteFunc(slices.Clone(q.Params), func(p param.Setting) bool {
		return !slices.Contains(Params(), catalog.FullParamName(swim.Membership, name, p.Name))
	})
}

// describesCluster reports whether a setting is about the nodes or their links, and so applies to every simulation.
func describesCluster(f *settings.Flag) bool {
	sections := []settings.Section{settings.TopologySection, settings.FileSection, settings.LinkSection}
	return slices.Contains(sections, f.Section)
}

// listError is the error for a setting of the cluster that has several values.
func listError(name string) error {
	return problem.Usagef("advise starts from one cluster, so it takes one value for each setting, but %s has a list",
		name).WithHint("give the value that you have, or the worst that you expect; only the incident may have lists")
}

// take copies a given setting into the question.
func (q *Question) take(f *settings.Flag) {
	switch f.Name {
	case "preset", "param", "membership", "runs", "seed": // the scenario has fields for these
	case "num-nodes":
		q.Nodes = f.Values[0].Int()
	case "loss":
		q.Loss = f.Values[0].Number
	case "fault":
		q.Faults = f.Texts()
	case "until":
		q.Until = f.String()
	case "among":
		q.Among = f.String()
	default:
		if describesCluster(f) {
			q.Network = append(q.Network, valuesOfFlag(f)...)
		} else if f.Section != settings.OutputSection {
			q.Workload = append(q.Workload, valuesOfFlag(f)...)
		}
	}
}

// valuesOfFlag returns an element for each use of a flag on a command line.
func valuesOfFlag(f *settings.Flag) (uses []param.Setting) {
	values := []string{f.String()}
	if f.Form == settings.Repeated {
		values = f.Texts()
	} else if len(f.Values) > 0 && f.Values[0].Kind == settings.Share {
		values = []string{f.Text} // String rounds fractions
	}

	for _, value := range values {
		uses = append(uses, param.Setting{Name: f.Name, Value: value})
	}
	return uses
}

// flagWords returns flags as the arguments of a command.
func flagWords(flags []param.Setting) (words []string) {
	for _, f := range flags {
		isSwitch := strings.HasPrefix(f.Value, "true") || strings.HasPrefix(f.Value, "false")
		if isSwitch { // the value of a switch cannot be an argument of its own
			words = append(words, fmt.Sprintf("--%s=%s", f.Name, f.Value))
		} else {
			words = append(words, "--"+f.Name, f.Value)
		}
	}
	return words
}

func paramWords(params []param.Setting) (words []string) {
	for _, p := range params {
		words = append(words, "--param", p.Name+"="+p.Value)
	}
	return words
}

// noMessages are the arguments of a simulation in which only the membership runs.
var noMessages = []string{"--messages", "0"}

// incidentWords returns the arguments of gossip simulate that add the incident to the cluster, except for its length.
func (q Question) incidentWords() []string {
	words := noMessages
	if len(q.Workload) > 0 {
		words = flagWords(q.Workload)
	}

	words = slices.Concat(words, paramWords(q.protocolParams))
	for _, f := range q.Faults {
		words = append(words, "--fault", f)
	}
	if q.Among != "" {
		words = append(words, "--among", q.Among)
	}
	return words
}

// unusedNotes returns a note for each given setting that only an incident uses, if the question has none.
func (q Question) unusedNotes() (notes []string) {
	if len(q.Faults) > 0 {
		return nil
	}

	others := []param.Setting{{Name: "until", Value: q.Until}, {Name: "among", Value: q.Among}}
	for _, f := range slices.Concat(q.Workload, others) {
		isAssumed := f.Name == "messages" && f.Value == "0"
		if f.Value != "" && !isAssumed {
			notes = append(notes, "--"+f.Name+" has no effect without --fault")
		}
	}
	for _, p := range q.protocolParams {
		notes = append(notes, "--param "+p.Name+" has no effect without --fault")
	}
	return slices.Compact(notes)
}
