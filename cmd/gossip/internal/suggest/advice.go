package suggest

import (
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
)

// This file has the rules that follow the advice of an error.

var (
	hintToAdd     = lazyre.New(`(?m)^add (--[\w-]+(?: [a-z\d][\w.%=-]*)?)(?:[,;]|$)`)
	hintToReplace = lazyre.New(`did you mean ([^?\n]+)\?`)
	alternatives  = lazyre.New(`, | or `)
	quotedWord    = lazyre.New(`"([^"]+)"`)
)

// followHint does what the error advises, if it says "add --FLAG" or "did you mean NAME?". So the package that owns a
// name or a requirement needs to know nothing about command lines.
func followHint(r refusal) (candidates []candidate) {
	hint := problem.HintOf(r.err)
	if advice := hintToAdd().FindStringSubmatch(hint); advice != nil {
		added := cmdline.Parse(r.Cmd, strings.Fields(advice[1]))
		return lines(r.Append(added.Items...))
	}

	quoted := quotedWord().FindAllStringSubmatch(hintToReplace().ReplaceAllString(r.err.Error(), ""), -1)
	if quoted == nil {
		return nil
	}

	wrong := quoted[len(quoted)-1][1] // an error quotes the whole value first, and then the wrong part
	for _, i := range r.blamed() {
		for _, name := range advisedNames(r.err.Error() + "\n" + hint) {
			value := replacePart(r.Items[i].Value, wrong, name)
			candidates = append(candidates, candidate{Line: r.WithValue(i, value)})
		}
	}
	return candidates
}

// advisedNames returns the names in the question "did you mean A or B?", if a text has it.
func advisedNames(text string) []string {
	question := hintToReplace().FindStringSubmatch(text)
	if question == nil {
		return nil
	}
	return alternatives().Split(strings.ReplaceAll(question[1], `"`, ""), -1)
}

// useSimulator gives an experiment to gossip simulate if the error says that only that command takes it.
func useSimulator(r refusal) []candidate {
	reason, isExperiment := map[string]string{
		"compare": "compare checks the simulator against real nodes; simulate compares settings",
		"run":     "the simulator takes this command line",
	}[r.Cmd.Name()]
	if !isExperiment || !strings.Contains(r.err.Error()+problem.HintOf(r.err), "simulate") {
		return nil
	}
	return []candidate{{Line: r.WithCommand("simulate"), reason: reason}}
}

// omitFlag removes a flag that the command has no use for, if the error advises that.
func omitFlag(r refusal) []candidate {
	hint := problem.HintOf(r.err)
	isRefused := func(item cmdline.Item) bool { return !item.IsArgument() && r.mentions("support --"+item.Name) }
	i := slices.IndexFunc(r.Items, isRefused)
	if i < 0 || !strings.HasPrefix(hint, "remove the setting") {
		return nil
	}

	line := r.Line
	if KindOf(r.Items[i].Value) == Topology { // the flag is a switch
		line = r.AsSwitch(i)
	}
	return []candidate{{Line: line.Remove(i), omitted: []string{r.Items[i].Flag}}}
}
