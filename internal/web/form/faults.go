package form

import (
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/model/fault"
)

// FaultKind is a kind of fault, with a template that the page fills in with the user's choices.
type FaultKind struct {
	Name string `json:"name"`
	Doc  string `json:"doc"`

	// Text is the template of the fault, with the placeholders {nodes} and {start}. If it also has {length}, the
	// fault requires a length.
	Text string `json:"text"`
	// Ending is appended to Text to make the fault end. It has the placeholder {length} or {end}. It is empty if
	// the fault has no optional end.
	Ending string `json:"ending"`
}

// faultKinds returns the kinds of faults that have an effect with the current settings. To find out, it checks the
// settings with an example of each kind.
func (d describer) faultKinds() []FaultKind {
	start, length := "0s", "1s"
	if d.setup.Rounds.Synchronous {
		start, length = "0", "1"
	}
	example := strings.NewReplacer("{nodes}", "30%", "{start}", start, "{length}", length)

	kinds := []FaultKind{}
	for _, kind := range fault.Kinds() {
		offered := newFaultKind(kind)
		withExample := with(d.settings, "fault", example.Replace(offered.Text))
		if Check(withExample) == nil {
			kinds = append(kinds, offered)
		}
	}
	return kinds
}

// optionalPart matches a part of a synopsis such as " [to TIME]" or " [| GROUP]...".
var optionalPart = lazyre.New(` \[[^]]*\](\.\.\.)?`)

// newFaultKind derives the templates of a kind from its synopsis, such as "slow NODES by FACTOR from TIME [to TIME]".
func newFaultKind(kind fault.Kind) FaultKind {
	// The user chooses only the nodes and the times of a fault. Its factor and its delay are fixed.
	const factor, delay = "10", "2s"

	firstSentence, _, _ := strings.Cut(kind.Doc, ". ")
	doc := sentence(strings.ReplaceAll(firstSentence, "\n", " "))
	doc = strings.NewReplacer("FACTOR", factor, "DELAY", delay, "PERCENT", "some").Replace(doc)
	offered := FaultKind{Name: kind.Name, Doc: doc}

	switch {
	case strings.Contains(kind.Synopsis, "every TIME"): // no ending, because {length} is the period of the fault
	case strings.Contains(kind.Synopsis, "[for TIME]"):
		offered.Ending = " for {length}"
	case strings.Contains(kind.Synopsis, "[to TIME]"):
		offered.Ending = " to {end}"
	}

	// The template has the start of the fault, but none of the other optional parts.
	required := strings.Replace(kind.Synopsis, "[from TIME]", "from TIME", 1)
	required = optionalPart().ReplaceAllString(required, "")
	offered.Text = strings.NewReplacer(
		"-> NODES", "-> all",
		"NODES", "{nodes}",
		"GROUP", "{nodes}",
		"PERCENT", "{nodes}", // as in "churn PERCENT", where the percentage selects nodes
		"FACTOR", factor,
		"DELAY", delay,
		"every TIME", "every {length}",
		"TIME", "{start}",
	).Replace(required)
	return offered
}

// faultLengths returns the lengths that are offered for a fault. Their values are in rounds if the run has rounds, and
// otherwise in µs.
func (d describer) faultLengths() []Option {
	if d.setup.Rounds.Synchronous {
		return []Option{
			{Value: "1", Label: "1 round"},
			{Value: "3", Label: "3 rounds"},
			{Value: "10", Label: "10 rounds"},
		}
	}
	return []Option{
		{Value: "20000", Label: "20 ms"},
		{Value: "100000", Label: "100 ms"},
		{Value: "500000", Label: "500 ms"},
		{Value: "2000000", Label: "2 s"},
		{Value: "10000000", Label: "10 s"},
	}
}
