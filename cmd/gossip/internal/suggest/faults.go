package suggest

import (
	"slices"
	"strconv"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
	"gossip/internal/model/fault"
)

// This file has the rules for faults. Package fault corrects the text of a fault, and the rules put it in its place.

// faultAsCommand corrects a fault that was typed as a command, as in "gossip pause 3".
func faultAsCommand(r refusal) []candidate {
	command, rest := r.command()
	rest, words := cutArguments(rest, 0)
	typed := command + " " + strings.Join(words, " ")
	if corrected, ok := correctLiveFault(typed); ok {
		return lines(rest.WithCommand("fault", corrected))
	}
	return nil
}

// faultAsFlag corrects a fault that was typed as a flag, as in --churn 5%.
func faultAsFlag(r refusal) []candidate {
	i := r.unknownFlag()
	typed := r.Items[i].Name + " " + r.Items[i].Value
	corrected, ok := fault.Suggest(typed)
	switch {
	case ok && r.Cmd.Name() == "fault" && fault.NamesNodes(typed):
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
		if corrected, ok := correctLiveFault(phrase); ok {
			return lines(rest.Insert(0, cmdline.Argument(corrected)))
		}

		// The rows of the table are about separate words.
		r.Line = rest.WithCommand(strings.Fields("fault " + phrase)...)
		return applyTable(r)
	}

	for _, i := range r.blamed() {
		if r.Items[i].Name == "fault" {
			candidates = append(candidates, respellFaultFlag(r, i)...)
		}
	}
	return candidates
}

var (
	// secondFault matches what separates two faults, and the first letter of the second one.
	secondFault = lazyre.New(`(?:[,;] *(?:then )?| (?:and )?then | and )([a-z])`)
	fractions   = lazyre.New(`^0(\.\d+)?(,0\.\d+)+$`)
	roundWord   = lazyre.New(` rounds?\b`)
)

// respellFaultFlag corrects item i, which is a --fault.
func respellFaultFlag(r refusal, i int) []candidate {
	typed := r.Items[i].Value
	if corrected, ok := correctFault(typed); ok && corrected != typed {
		return lines(r.WithValue(i, corrected))
	}

	if at := secondFault().FindStringSubmatchIndex(typed); at != nil {
		first := cmdline.Flag("--fault", typed[:at[0]])
		second := cmdline.Flag("--fault", typed[at[2]:])
		return []candidate{{Line: r.Replace(i, first, second), reason: "each fault needs its own --fault"}}
	}

	if roundWord().MatchString(typed) {
		line := r.WithValue(i, roundWord().ReplaceAllString(typed, ""))
		if !r.Has("synchronous") {
			line = line.Append(cmdline.Switch("--synchronous"))
		}
		return []candidate{{Line: line, reason: inRounds}}
	}

	// Package fault corrects no sweeps.
	words := strings.Fields(typed)
	for j, word := range words {
		if strings.Contains(word, "%") {
			words[j] = withStep(respellRange(word))
		} else if fractions().MatchString(word) {
			words[j] = anyNumber().ReplaceAllStringFunc(word, asPercentage)
		}
	}
	if swept := strings.Join(words, " "); swept != typed {
		return lines(r.WithValue(i, swept))
	}

	if len(words) == 2 { // the first word may be a flag here, as loss is
		return lines(r.Replace(i, cmdline.Flag("--"+words[0], words[1])))
	}
	return nil
}

func asPercentage(fraction string) string {
	percent, _ := strconv.ParseFloat(fraction+"e2", 64)
	return strconv.FormatFloat(percent, 'f', -1, 64) + "%"
}

// correctFault is fault.Suggest, for a text that may also have times such as "3 seconds".
func correctFault(typed string) (corrected string, ok bool) {
	return fault.Suggest(shortenTimeUnits(typed))
}

// correctLiveFault is correctFault for a running network, in which only the user chooses the nodes.
func correctLiveFault(typed string) (corrected string, ok bool) {
	corrected, ok = correctFault(typed)
	return corrected, ok && fault.NamesNodes(typed)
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
