package suggest

import (
	"cmp"
	"os"
	"slices"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/problem"
)

// These limits bound the search.
const (
	maxChecks      = 200
	maxCorrections = 10 // in one line
)

// A candidate is a command line in which one mistake may be corrected.
type candidate struct {
	cmdline.Line
	reason string // see suggestion.reason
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
			valueAsFlag, faultAsFlag, jitterAsFlag, topologyParamAsFlag, paramAsFlag,
			// The flag is misspelled, or belongs to another command.
			respellFlag, joinCommand, useSimulator,
		}
	}

	return []rule{
		// The words are grouped wrongly, or the table knows them.
		addDash, joinCommand, separateProgram, joinToFlag, applyTable, joinArguments,
		// A value is written in another way, or stands in the wrong place.
		replaceSynonym, respellFault, respellValue,
		probabilityAsArgument, gridAsArgument, sizeAsArgument, fitTopology, valueAsArgument,
		heartbeatAsPhi, valueOfOtherFlag, splitParams,
		// A flag is missing, or a name is misspelled.
		addOwnerOfParam, addMissing, respellName,
		// Another command takes the line.
		useSimulator,
	}
}

// search is a depth-first search for a line that the program accepts.
type search struct {
	Program
	seen  map[string]bool // the lines that were checked
	typed cmdline.Line    // what the user has typed
}

// correct returns the accepted lines of the first rule that leads to any, with at most depth corrections.
func (s *search) correct(r refusal, depth int) suggestion {
	if depth == 0 {
		return suggestion{}
	}

	r.takesTopology = s.TakesTopology(r.Cmd)
	for _, rule := range rulesFor(r) {
		if found := s.try(rule(r), r, depth); len(found.commands) > 0 {
			return found
		}
	}
	return suggestion{}
}

// try returns the candidates that the program accepts. If there are none, it goes on with the candidates that have
// another error, another command, or fewer unknown flags than before.
func (s *search) try(candidates []candidate, before refusal, depth int) (found suggestion) {
	var improved []candidate
	var errs []error // errs[i] is the error of improved[i]
	for _, c := range candidates {
		c.Line = s.Parse(c.Words())
		isExhausted := len(s.seen) > maxChecks
		if isExhausted || s.seen[c.String()] || s.overwrites(c.Line) {
			continue
		}
		s.seen[c.String()] = true

		hasAdvanced := c.Cmd != before.Cmd || countUnknown(c.Line) < countUnknown(before.Line)
		switch err := s.Check(c.Words()); {
		case err == nil:
			found.commands = append(found.commands, problem.ExactCommand("", c.Words()...))
			found.reason = cmp.Or(found.reason, c.reason)
		case err.Error() != before.err.Error() || hasAdvanced:
			improved = append(improved, c)
			errs = append(errs, err)
		}
	}

	for i, c := range improved {
		if len(found.commands) > 0 {
			break
		}

		found = s.correct(refusal{Line: c.Line, err: errs[i], isOfCorrection: true}, depth-1)
		found.reason = cmp.Or(found.reason, c.reason)
	}
	return found
}

// overwrites reports whether a line would write to an existing file that the user has not named as an output.
func (s *search) overwrites(line cmdline.Line) bool {
	return slices.ContainsFunc(s.Outputs(line), func(path string) bool {
		_, err := os.Lstat(path)
		return err == nil && !slices.Contains(s.Outputs(s.typed), path)
	})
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
