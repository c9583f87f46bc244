package suggest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/text"
)

// Program is what the package needs to know about the commands.
type Program struct {
	// Parse splits a command line, among all commands.
	Parse func(words []string) cmdline.Line
	// Check returns the error with which the program would refuse a command line, or nil. It must have no effects.
	Check func(words []string) error
	// TakesTopology reports whether the arguments of a command are TOPOLOGY [PARAM].
	TakesTopology func(*cobra.Command) bool
}

// A Suggestion has the command lines that the user may have meant.
type Suggestion struct {
	Reason   string   // what the user needs to know about the correction; may be empty
	Omitted  []string // the user's flags that the commands lack
	Commands []string // quoted for a shell; empty if no correction was found
}

// AddTo returns the hint of an error with the suggestion. The hint stays as the explanation, unless the suggestion has
// its own, or the hint advises something else.
func (s Suggestion) AddTo(hint string) string {
	if len(s.Commands) == 0 {
		return cmp.Or(s.Reason, hint)
	}

	commands := strings.Join(s.Commands, "\n")
	hasTriedAll := len(s.Commands) < maxCommands
	isRejected := func(name string) bool { return hasTriedAll && !strings.Contains(commands, name) }
	hasOwnCommand := strings.Contains(hint, "gossip ") || strings.Contains(hint, "try '")
	advisesOtherwise := hasOwnCommand || slices.ContainsFunc(advisedNames(hint), isRejected)
	explanation := hint
	if s.Reason != "" || advisesOtherwise {
		explanation = s.Reason
	}

	if len(s.Omitted) > 0 {
		explanation += "\nthis works, but leaves out " + text.And(s.Omitted) + ":"
		if hasOwnCommand { // the hint says where to look for what is left out
			commands += "\n" + hint
		}
	}
	return strings.TrimSpace(explanation + "\n" + commands)
}

// For returns the suggestion for a command line that was refused with err.
func (p Program) For(words []string, err error) Suggestion {
	if p.Check(words) == nil { // Check does not see this mistake, so it cannot confirm a correction either
		return Suggestion{}
	}

	line := p.Parse(words)
	s := search{Program: p, typed: line, seen: map[string]bool{line.String(): true}}
	found := s.correct(refusal{Line: line, err: err}, maxCorrections)
	if len(found.Commands) > 0 && len(found.Omitted) <= maxOmitted {
		return found
	}
	return p.explainFlag(refusal{Line: line, err: err, takesTopology: p.TakesTopology(line.Cmd)})
}

// explainFlag says how an unknown flag is written here, for a line that has other mistakes without a correction.
func (p Program) explainFlag(r refusal) Suggestion {
	i := r.unknownFlag()
	if i < 0 || !r.Cmd.HasParent() {
		return Suggestion{}
	}

	for _, c := range slices.Concat(applyTable(r), valueAsFlag(r), faultAsFlag(r), topologyParamAsFlag(r)) {
		if c.Cmd != r.Cmd || len(c.Arguments()) != len(r.Arguments()) {
			continue
		}

		var added []string
		for _, item := range c.Items {
			if !slices.Contains(r.Items, item) {
				added = append(added, item.String())
			}
		}
		if err := p.Check(c.Words()); err != nil && len(added) > 0 {
			reason := fmt.Sprintf("%s would be %s here, but then: %v", r.Items[i].Flag, strings.Join(added, " "), err)
			return Suggestion{Reason: reason}
		}
	}
	return Suggestion{}
}
