package suggest

import (
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/model/fault"
)

// This file has the rules for faults. Package fault corrects the text of a fault, and the rules put it in its place.

// faultAsCommand corrects a fault that was typed as a command, as in "gossip pause 3".
func faultAsCommand(r refusal) []candidate {
	command, rest := r.command()
	rest, words := cutArguments(rest, 0)
	typed := command + " " + strings.Join(words, " ")
	if corrected, ok := fault.Suggest(typed); ok {
		return lines(rest.WithCommand("fault", corrected))
	}
	return nil
}

// faultAsFlag corrects a fault that was typed as a flag, as in --churn 5%.
func faultAsFlag(r refusal) []candidate {
	i := r.unknownFlag()
	corrected, ok := fault.Suggest(r.Items[i].Name + " " + r.Items[i].Value)
	switch {
	case ok && r.Cmd.Name() == "fault":
		return lines(r.Replace(i, cmdline.Argument(corrected)))
	case ok && r.accepts("fault"):
		return lines(r.Replace(i, cmdline.Flag("--fault", corrected)))
	}
	return nil
}

// respellFault corrects the text of a fault. A setting of the links, as in --fault 'loss 5%', becomes a flag.
func respellFault(r refusal) (candidates []candidate) {
	if r.Cmd.Name() == "fault" {
		rest, words := cutArguments(r.Line, 0)
		phrase := strings.Join(words, " ")
		if corrected, ok := correctFault(phrase); ok {
			return lines(rest.Insert(0, cmdline.Argument(corrected)))
		}

		// The rows of the table are about separate words.
		r.Line = rest.WithCommand(strings.Fields("fault " + phrase)...)
		return applyTable(r)
	}

	for _, i := range r.blamed() {
		item := r.Items[i]
		if item.Name != "fault" {
			continue
		}

		if corrected, ok := correctFault(item.Value); ok && corrected != item.Value {
			candidates = append(candidates, candidate{Line: r.WithValue(i, corrected)})
		} else if words := strings.Fields(item.Value); len(words) == 2 {
			line := r.Replace(i, cmdline.Flag("--"+words[0], words[1]))
			candidates = append(candidates, candidate{Line: line, reason: "that is a flag here, and not a fault"})
		}
	}
	return candidates
}

// correctFault is fault.Suggest, for a text that may also have times such as "3 seconds".
func correctFault(typed string) (corrected string, ok bool) {
	return fault.Suggest(shortenTimeUnits(typed))
}

// cutArguments removes the arguments of a line, except the first keep, and returns the removed ones.
func cutArguments(line cmdline.Line, keep int) (rest cmdline.Line, words []string) {
	for _, i := range slices.Backward(line.Arguments()[keep:]) {
		words = append(words, line.Items[i].Value)
		line = line.Remove(i)
	}

	slices.Reverse(words)
	return line, words
}
