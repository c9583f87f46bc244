package suggest

import (
	"cmp"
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
		return hint
	}

	commands := strings.Join(s.Commands, "\n")
	isRejected := func(name string) bool { return !strings.Contains(commands, name) }
	hasOwnCommand := strings.Contains(hint, "gossip ") || strings.Contains(hint, "try '")
	advisesOtherwise := hasOwnCommand || slices.ContainsFunc(advisedNames(hint), isRejected)
	if s.Reason != "" || advisesOtherwise {
		hint = s.Reason
	}
	if len(s.Omitted) > 0 {
		hint += "\nthis works, but leaves out " + text.And(s.Omitted) + ":"
	}
	return strings.TrimSpace(hint + "\n" + commands)
}

// For returns the suggestion for a command line that was refused with err.
func (p Program) For(words []string, err error) Suggestion {
	if p.Check(words) == nil { // Check does not see this mistake, so it cannot confirm a correction either
		return Suggestion{}
	}

	line := p.Parse(words)

	// Leave out a flag only if the line cannot be corrected with it.
	for _, omissible := range [][]cmdline.Item{nil, line.Items} {
		s := search{Program: p, seen: map[string]bool{line.String(): true}, omissible: omissible}
		if found := s.correct(refusal{Line: line, err: err}, maxCorrections); len(found.Commands) > 0 {
			return found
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
		respellFault, respellValue, sizeAsArgument, fitTopology, valueAsArgument, valueOfOtherFlag, splitParams,
		// A flag is missing, or a name is misspelled.
		addOwnerOfParam, replaceSynonym, followHint, respellName,
		// The command refuses a flag.
		commandAsFlag, useSimulator, omitFlag,
	}
}

// search is a depth-first search for a line that the program accepts.
type search struct {
	Program
	seen      map[string]bool // the lines that were checked
	omissible []cmdline.Item  // the items that may be left out if they are unknown flags
}

// correct returns the accepted lines of the first rule that leads to any, with at most depth corrections.
func (s *search) correct(r refusal, depth int) Suggestion {
	if depth == 0 {
		return Suggestion{}
	}

	r.takesTopology = s.TakesTopology(r.Cmd)
	rules := rulesFor(r)
	i := r.unknownFlag()
	isSameFlag := func(item cmdline.Item) bool { return item.Flag == r.Items[i].Flag }
	if i >= 0 && r.Cmd.HasParent() && slices.ContainsFunc(s.omissible, isSameFlag) {
		rules = append(rules, omitUnknownFlag)
	}

	for _, rule := range rules {
		if found := s.try(rule(r), r, depth); len(found.Commands) > 0 {
			return found
		}
	}
	return Suggestion{}
}

// try returns the candidates that the program accepts. If there are none, it goes on with the candidates that have
// another error or another command than before.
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
		case err.Error() != before.err.Error() || c.Cmd != before.Cmd:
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
