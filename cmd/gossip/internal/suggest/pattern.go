package suggest

import (
	"slices"
	"strings"
	"time"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
)

// anyCommand stands for the user's command in a row of the table.
const anyCommand = "*"

var (
	patternWord  = lazyre.New(`'[^']*'|\S+`)
	variableName = lazyre.New(`\$[A-Z]+`)

	numbers   = lazyre.New(`^\d[\d.,%ek-]*$`)
	fileName  = lazyre.New(`[^.]\.\pL+$`)
	imageName = lazyre.New(`.\.(svg|png|pdf)$`)
)

// A pattern is the field typed or meant of a row.
type pattern struct {
	command    string
	arguments  []string
	isComplete bool // no further arguments may follow
	flags      []cmdline.Item
}

func parsePattern(source string) pattern {
	words := patternWord().FindAllString(source, -1)
	p := pattern{command: words[0]}
	for _, word := range words[1:] {
		word = strings.Trim(word, "'")
		switch {
		case word == ".":
			p.isComplete = true
		case len(word) > 1 && word[0] == '-':
			p.flags = append(p.flags, cmdline.Switch(word))
		case len(p.flags) > 0:
			last := &p.flags[len(p.flags)-1]
			*last = cmdline.Flag(last.Flag, word)
		default:
			p.arguments = append(p.arguments, word)
		}
	}
	return p
}

// variables holds the values that the variables of a pattern have matched.
type variables map[string]string

// match reports whether a word of a pattern matches what the user has typed, and records the value of a variable.
// $A and $B match anything. $VALUE, which only meant may use, is the value of the typed flag.
func (v variables) match(word, typed string) bool {
	if !strings.HasPrefix(word, "$") {
		return slices.Contains(strings.Split(word, "|"), typed)
	}

	v[word] = typed
	switch word {
	case "$N":
		return numbers().MatchString(typed)
	case "$NODE", "$NODES":
		return looksLikeNode(typed)
	case "$TIME":
		_, err := time.ParseDuration(typed)
		return err == nil
	case "$TEXT":
		return !numbers().MatchString(typed) && typed != "all"
	case "$FILE":
		return fileName().MatchString(typed)
	case "$IMAGE":
		return imageName().MatchString(typed)
	}
	return true
}

func looksLikeNode(word string) bool {
	return numbers().MatchString(word) || prefixedNode().MatchString(word)
}

func (v variables) expand(word string) string {
	return variableName().ReplaceAllStringFunc(word, func(name string) string { return v[name] })
}

// applyTable is the rule that looks a refusal up in the table.
func applyTable(r refusal) (candidates []candidate) {
	for _, row := range table() {
		values := variables{}
		rest, ok := parsePattern(row.typed).cut(r, values)
		if !ok {
			continue
		}
		if line, ok := parsePattern(row.meant).addTo(rest, values); ok {
			candidates = append(candidates, candidate{Line: line, reason: row.reason})
		}
	}
	return candidates
}

// cut returns the line without the arguments and the flag that the pattern matches.
func (p pattern) cut(r refusal, values variables) (rest cmdline.Line, ok bool) {
	command, rest := r.command()
	if p.command != anyCommand && !values.match(p.command, command) {
		return rest, false
	}

	if len(p.flags) > 0 {
		if rest, ok = p.cutFlag(r, rest, values); !ok {
			return rest, false
		}
	}

	for _, word := range p.arguments {
		typed := rest.Arguments()
		if len(typed) == 0 || !values.match(word, rest.Items[typed[0]].Value) {
			return rest, false
		}
		rest = rest.Remove(typed[0])

		// $NODES joins all further nodes into one list.
		for word == "$NODES" && len(rest.Items) > typed[0] {
			next := rest.Items[typed[0]]
			if !next.IsArgument() || !looksLikeNode(next.Value) {
				break
			}
			values[word] += "," + next.Value
			rest = rest.Remove(typed[0])
		}
	}

	hasMore := len(rest.Arguments()) > 0 || len(rest.Rest) > 0
	return rest, !p.isComplete || !hasMore
}

// cutFlag returns a line without the flag of the pattern. The error must be about that flag.
func (p pattern) cutFlag(r refusal, line cmdline.Line, values variables) (rest cmdline.Line, ok bool) {
	want := p.flags[0]
	for i, item := range line.Items {
		isNamed := values.match(want.Flag, item.Flag) || values.match(want.Flag, "--"+item.Name)
		if !isNamed || !r.blames(item) {
			continue
		}

		// If the command has the flag, only its value is wrong. A row that renames the flag must then not apply.
		isRenaming := slices.Contains([]string{"$A", "$B", "$N", "$NODE", "$TEXT"}, want.Value)
		if isRenaming && r.accepts(item.Name) {
			continue
		}

		// The word after an unknown switch is an argument. But a number cannot be a topology.
		mayBeArgument := item.IsUnknown && (!r.takesTopology || !numbers().MatchString(item.Value))
		switch {
		case want.HasValue && item.HasValue && values.match(want.Value, item.Value):
			values["$VALUE"] = item.Value
			return line.Remove(i), true
		case !want.HasValue && (!item.HasValue || mayBeArgument):
			return line.AsSwitch(i).Remove(i), true
		}
	}
	return line, false
}

// addTo adds the command, the arguments and the flags of the pattern to a line. It fails if the command lacks a flag,
// or if a flag would replace a value that the user has typed.
func (p pattern) addTo(line cmdline.Line, values variables) (_ cmdline.Line, ok bool) {
	if p.command != anyCommand {
		line = line.WithCommand(p.command)
	}
	for i, word := range p.arguments {
		line = line.Insert(i, cmdline.Argument(values.expand(word)))
	}

	for _, flag := range p.flags {
		declared := cmdline.Parse(line.Cmd, []string{flag.Flag}).Items[0]
		isRepeatable := declared.Name == "param" || declared.Name == "fault"
		wouldReplace := flag.HasValue && line.Has(declared.Name) && !isRepeatable
		if declared.IsUnknown || wouldReplace {
			return line, false
		}

		flag.Value = values.expand(flag.Value)
		if flag.HasValue || !line.Has(flag.Name) {
			line = line.Append(flag)
		}
	}
	return line, true
}
