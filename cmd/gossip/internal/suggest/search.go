package suggest

import (
	"cmp"
	"slices"

	"gossip/cmd/gossip/internal/cmdline"
)

// These limits bound the search, and the length of a hint.
const (
	maxChecks      = 200
	maxCorrections = 10 // in one line
	maxOmitted     = 2  // flags; if more are left out, little remains of what the user has asked for
	maxCommands    = 3
)

// A candidate is a command line in which one mistake may be corrected.
type candidate struct {
	cmdline.Line
	reason  string   // see Suggestion.Reason
	omitted []string // the flags that the line lacks
	suffix  string   // a second command that follows the line; may be empty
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
			addDash, applyTable,
			// The flag is the name of something else.
			valueAsFlag, faultAsFlag, jitterAsFlag, topologyParamAsFlag, paramAsFlag, commandAsFlag,
			// The flag belongs to another command, or is misspelled.
			useSimulator, omitFlag, respellFlag, joinCommand,
		}
	}

	return []rule{
		// The words are grouped wrongly, or the table knows them.
		addDash, joinCommand, separateProgram, joinToFlag, applyTable, joinArguments,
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

		hasAdvanced := c.Cmd != before.Cmd || countUnknown(c.Line) < countUnknown(before.Line)
		switch err := s.Check(c.Words()); {
		case err == nil:
			found.Commands = append(found.Commands, c.String()+c.suffix)
			found.Reason = cmp.Or(found.Reason, c.reason)
			found.Omitted = c.omitted
		case err.Error() != before.err.Error() || hasAdvanced:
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
