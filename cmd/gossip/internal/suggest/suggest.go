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

// These limits bound the search, and the length of a hint.
const (
	maxChecks      = 200
	maxCorrections = 10 // in one line
	maxOmitted     = 2  // flags; without more of them, little remains of what the user has asked for
	maxCommands    = 3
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
	isRejected := func(name string) bool { return !strings.Contains(commands, name) }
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

// A candidate is a command line in which one mistake may be corrected.
type candidate struct {
	cmdline.Line
	reason  string   // see Suggestion.Reason
	omitted []string // the flags that the line lacks
	suffix  string   // a redirection or a second command that follows the line; may be empty
}

// A rule returns the candidates for one kind of mistake, the most likely first.
type rule func(refusal) []candidate

// rulesFor returns the rules that apply to a refusal, the most specific first.
func rulesFor(r refusal) []rule {
	if !r.Cmd.HasParent() {
		return []rule{joinCommand, applyTable, dropVerb, dropObject, faultAsCommand, nameAsCommand, respellCommand}
	}

	if r.unknownFlag() >= 0 {
		return []rule{
			addDash, applyTable, redirectOutput,
			// The flag is the name of something else.
			valueAsFlag, faultAsFlag, jitterAsFlag, topologyParamAsFlag, paramAsFlag, commandAsFlag,
			// The flag belongs to another command, or is misspelled.
			useSimulator, omitFlag, respellFlag, joinCommand,
		}
	}

	return []rule{
		// The words are grouped wrongly, or the table knows them.
		addDash, joinCommand, separateProgram, joinToFlag, applyTable, redirectOutput, joinArguments,
		// A value is written in another way, or stands in the wrong place.
		replaceSynonym, respellFault, respellValue,
		probabilityAsArgument, gridAsArgument, sizeAsArgument, fitTopology, valueAsArgument,
		valueOfOtherFlag, modesAsProtocols, splitParams,
		// A flag is missing, or a name is misspelled.
		addOwnerOfParam, followHint, respellName,
		// The command refuses a flag.
		commandAsFlag, useSimulator, omitFlag,
	}
}

// search is a depth-first search for a line that the program accepts.
type search struct {
	Program
	seen  map[string]bool // the lines that were checked
	typed cmdline.Line    // what the user has typed
}

// correct returns the accepted lines of the first rule that leads to any, with at most depth corrections.
func (s *search) correct(r refusal, depth int) Suggestion {
	if depth == 0 {
		return Suggestion{}
	}

	r.takesTopology = s.TakesTopology(r.Cmd)
	explainsFlag := func(c candidate) bool { return countUnknown(c.Line) < countUnknown(r.Line) }
	isUnderstood := false
	for _, rule := range rulesFor(r) {
		candidates := rule(r)
		if found := s.try(candidates, r, depth); len(found.Commands) > 0 {
			return found
		}
		isUnderstood = isUnderstood || slices.ContainsFunc(candidates, explainsFlag)
	}

	// Leave out only a flag that the user has typed, and that no rule has a meaning for.
	i := r.unknownFlag()
	if isUnderstood || i < 0 || !r.Cmd.HasParent() || !s.typed.Has(r.Items[i].Name) {
		return Suggestion{}
	}
	return s.try(omitUnknownFlag(r), r, depth)
}

// try returns the candidates that the program accepts. If there are none, it goes on with the candidates that have
// another error, another command, or fewer unknown flags than before.
func (s *search) try(candidates []candidate, before refusal, depth int) (found Suggestion) {
	var improved []candidate
	var errs []error // errs[i] is the error of improved[i]
	for _, c := range candidates {
		c.Line = s.Parse(c.Words())
		isExhausted := len(s.seen) > maxChecks || len(found.Commands) == maxCommands
		if isExhausted || s.seen[c.String()] {
			continue
		}
		s.seen[c.String()] = true

		switch err := s.Check(c.Words()); {
		case err == nil:
			found.Commands = append(found.Commands, c.String()+c.suffix)
			found.Reason = cmp.Or(found.Reason, c.reason)
			found.Omitted = c.omitted
		case err.Error() != before.err.Error() || c.Cmd != before.Cmd || countUnknown(c.Line) < countUnknown(before.Line):
			improved = append(improved, c)
			errs = append(errs, err)
		}
	}

	for i, c := range improved {
		if len(found.Commands) > 0 {
			break
		}

		found = s.correct(refusal{Line: c.Line, err: errs[i]}, depth-1)
		found.Reason = cmp.Or(found.Reason, c.reason)
		found.Omitted = slices.Concat(c.omitted, found.Omitted)
		for j := range found.Commands {
			found.Commands[j] += c.suffix
		}
	}
	return found
}

// lines returns candidates that need no reason.
func lines(corrected ...cmdline.Line) (candidates []candidate) {
	for _, line := range corrected {
		candidates = append(candidates, candidate{Line: line})
	}
	return candidates
}

func countUnknown(line cmdline.Line) (count int) {
	for _, item := range line.Items {
		if item.IsUnknown {
			count++
		}
	}
	return count
}
