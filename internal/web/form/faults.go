package form

import (
	"regexp"
	"strings"

	"gossip/internal/model/fault"
)

// FaultKind is a kind of fault, with the text to which the page adds the user's choices.
type FaultKind struct {
	Name string `json:"name"`
	Doc  string `json:"doc"`
	// Text has the placeholders {nodes} and {start}. If it also has {length}, the fault needs one.
	Text string `json:"text"`
	// Ending is appended to Text for a fault that ends. It has {length} or {end}; "" if the fault has no length.
	Ending string `json:"ending"`
}

// faultKinds returns the kinds that have an effect with these settings.
func (d describer) faultKinds() []FaultKind {
	kinds := []FaultKind{}
	start, length := "0s", "1s"
	if d.setup.Rounds.Synchronous {
		start, length = "0", "1"
	}
	example := strings.NewReplacer("{nodes}", "30%", "{start}", start, "{length}", length)
	for _, kind := range fault.Kinds() {
		offered := newFaultKind(kind)
		if Check(with(d.settings, "fault", example.Replace(offered.Text))) == nil {
			kinds = append(kinds, offered)
		}
	}
	return kinds
}

// newFaultKind fills in the grammar of a kind, such as "slow NODES by FACTOR from TIME [to TIME]".
func newFaultKind(kind fault.Kind) FaultKind {
	doc, _, _ := strings.Cut(kind.Doc, ". ")
	offered := FaultKind{Name: kind.Name, Doc: sentence(strings.ReplaceAll(doc, "\n", " "))}
	offered.Doc = strings.NewReplacer("FACTOR", "10", "DELAY", "2s", "PERCENT", "some").Replace(offered.Doc)
	switch {
	case strings.Contains(kind.Synopsis, "every TIME"): // its length is that of a cycle
	case strings.Contains(kind.Synopsis, "[for TIME]"):
		offered.Ending = " for {length}"
	case strings.Contains(kind.Synopsis, "[to TIME]"):
		offered.Ending = " to {end}"
	}
	required := strings.Replace(kind.Synopsis, "[from TIME]", "from TIME", 1)
	required = regexp.MustCompile(` \[[^]]*\](\.\.\.)?`).ReplaceAllString(required, "")
	offered.Text = strings.NewReplacer("-> NODES", "-> all", "NODES", "{nodes}", "GROUP", "{nodes}",
		"PERCENT", "{nodes}", "FACTOR", "10", "DELAY", "2s",
		"every TIME", "every {length}", "TIME", "{start}").Replace(required)
	return offered
}

// faultLengths returns durations in µs, or numbers of rounds.
func (d describer) faultLengths() []Option {
	if d.setup.Rounds.Synchronous {
		return []Option{{Value: "1", Label: "1 round"}, {Value: "3", Label: "3 rounds"},
			{Value: "10", Label: "10 rounds"}}
	}
	return []Option{{Value: "20000", Label: "20 ms"}, {Value: "100000", Label: "100 ms"},
		{Value: "500000", Label: "500 ms"}, {Value: "2000000", Label: "2 s"}, {Value: "10000000", Label: "10 s"}}
}
