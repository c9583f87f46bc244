package suggest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
	"gossip/topology"
)

// This file has the rules for arguments that the command does not take.

// separateProgram puts the missing -- before the program of judge.
func separateProgram(r refusal) []candidate {
	isProgram := func(item cmdline.Item) bool {
		return item.IsArgument() && KindOf(item.Value) != Topology && !numbers().MatchString(item.Value)
	}
	first := slices.IndexFunc(r.Items, isProgram)
	if r.Cmd.Name() != "judge" || len(r.Rest) > 0 || first < 0 {
		return nil
	}

	line, program := cutArguments(r.Line, slices.Index(r.Arguments(), first))
	line.Rest = append([]string{"--"}, program...)
	return []candidate{{Line: line, reason: "put -- before the program and its arguments"}}
}

// joinToFlag corrects a value of several words, as in --fault crash 10%, --peers 1 2 or --latency 50 ms.
func joinToFlag(r refusal) (candidates []candidate) {
	for i, item := range r.Items {
		if item.IsArgument() || !item.HasValue {
			continue
		}

		line := r.Line
		words := []string{strings.TrimSuffix(item.Value, ",")}
		isBlamed := r.blames(item)
		for i+1 < len(line.Items) && line.Items[i+1].IsArgument() && KindOf(line.Items[i+1].Value) != Topology {
			isBlamed = isBlamed || r.blames(line.Items[i+1])
			words = append(words, strings.TrimSuffix(line.Items[i+1].Value, ","))
			line = line.Remove(i + 1)
		}
		if len(words) == 1 || !isBlamed {
			continue
		}

		if separator, ok := separatorFor(item, words[1]); ok {
			joined := line.WithValue(i, strings.Join(words, separator))
			candidates = append(candidates, candidate{Line: joined, reason: item.Flag + " takes its value as one word"})
		}
	}
	return candidates
}

var unitWord = lazyre.New(`(?i)^(%|m?s|[kmg]i?b|[kmg]b(it|ps))$`)

// separatorFor returns what joins the value of a flag to the next word. It fails if they do not belong together.
func separatorFor(flag cmdline.Item, next string) (separator string, ok bool) {
	beginsWithDigit := func(word string) bool { return strings.IndexAny(word, "0123456789") == 0 }
	switch {
	case fileName().MatchString(next):
		return "", false
	case slices.Contains([]string{"fault", "title", "subtitle", "caption", "message"}, flag.Name):
		return " ", true
	case flag.Name == "param" && !strings.Contains(flag.Value, "="):
		return "=", true
	case flag.Name == "param":
		return ",", true
	case beginsWithDigit(flag.Value) && unitWord().MatchString(next):
		return "", true
	}

	isSameKind := beginsWithDigit(flag.Value) == beginsWithDigit(next) && KindOf(flag.Value) == KindOf(next)
	return ",", isSameKind
}

// joinArguments corrects a text without its quotes, and a list of topologies without its commas.
func joinArguments(r refusal) []candidate {
	arguments := r.Arguments()
	isQuoted := func(word string) bool { return strings.Contains(word, " ") } // then no quotes are forgotten
	if len(arguments) < 2 || slices.ContainsFunc(r.ArgumentWords(), isQuoted) {
		return nil
	}
	join := func(keep int, separator, reason string) []candidate {
		rest, words := cutArguments(r.Line, keep)
		joined := cmdline.Argument(strings.Join(words, separator))
		return []candidate{{Line: rest.Insert(arguments[keep], joined), reason: reason}}
	}

	const quote = "quote a text of several words"
	first := r.Items[arguments[0]].Value
	second := r.Items[arguments[1]].Value
	switch command := r.Cmd.Name(); {
	case command == "trace" && !looksLikeNode(first):
		return join(0, " ", quote)
	case command == "send-message" && r.mentions(first) && !strings.ContainsAny(first, "0123456789"):
		return join(0, " ", "the first argument is a node") // the table then adds one
	case command == "send-message" || command == "set":
		return join(1, " ", quote)
	case r.takesTopology && KindOf(first) != "" && KindOf(first) == KindOf(second):
		return join(0, ",", "to compare several, separate them by commas")
	}
	return nil
}

// valueAsArgument corrects the value of a flag that was typed as an argument: a name, a file or NAME=VALUE.
func valueAsArgument(r refusal) (candidates []candidate) {
	for _, i := range r.Arguments() {
		word := r.Items[i].Value
		if !r.takesTopology || KindOf(word) == Topology || !r.blames(r.Items[i]) {
			continue
		}

		name, value, isSetting := strings.Cut(word, "=")
		_, statErr := os.Stat(word)
		switch {
		case KindOf(word) != "":
			return placeName(r, r.Remove(i), word)
		case isSetting:
			return lines(r.Replace(i, cmdline.Flag("--"+name, value)))
		case filepath.Ext(word) == ".toml":
			return lines(r.Replace(i, cmdline.Flag("--scenario", word)))
		case statErr == nil && i == r.Arguments()[0]:
			return lines(r.Insert(i, cmdline.Argument(topology.File)))
		}
	}
	return nil
}
