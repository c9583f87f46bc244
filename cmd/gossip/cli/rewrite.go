package cli

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/lazyre"
	"gossip/topology"
)

// rewriteForParser rewrites the convenient forms of flags that the flag parser does not accept. The result is still a
// line that a user could have typed, so hints may show it.
func rewriteForParser(root *cobra.Command, args []string) []string {
	if len(args) > 1 && (args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd) {
		last := len(args) - 1 // the word that is being completed
		typed := args[1:last]
		if args[last-1] == "--topology" { // complete the word as an argument
			typed = typed[:len(typed)-1]
		}
		return slices.Concat(args[:1], rewriteForParser(root, typed), args[last:])
	}

	typed := cmdline.Parse(root, args)
	line := typed
	for i := 0; i < len(line.Items); i++ {
		line = expandFlagAlias(line, i)
	}
	for i := 0; i+1 < len(line.Items); i++ { // only now are all arguments known
		line = joinOptionalValue(line, i)
	}

	if slices.Equal(line.Items, typed.Items) {
		return args
	}
	return line.Words()
}

// fileName matches a word that does not begin with a dash, and ends in an extension.
var fileName = lazyre.New(`^[^-].*\.\pL+$`)

// joinOptionalValue rewrites item i and the next word if they are --plot FILE or --search RUNS. The flag parser accepts
// an optional value only after an equals sign.
func joinOptionalValue(line cmdline.Line, i int) cmdline.Line {
	flag, next := line.Items[i], line.Items[i+1]
	if flag.IsUnknown || flag.HasValue || !next.IsArgument() {
		return line
	}

	rest := line.Remove(i + 1)
	isValue := false
	switch flag.Name {
	case "plot":
		topologyNeedsPath := slices.Equal(rest.ArgumentWords(), []string{topology.File}) // as in file --plot edges.txt
		isValue = fileName().MatchString(next.Value) && !topologyNeedsPath
	case "search":
		_, err := strconv.Atoi(next.Value)
		isValue = err == nil
	}
	if !isValue {
		return line
	}

	joined := cmdline.Parse(line.Cmd, []string{flag.Flag + "=" + next.Value})
	return rest.Replace(i, joined.Items...)
}

// separateArguments returns the words for the flag parser, which would take an argument such as -3 or -> for a flag.
// If the line has such an argument, the flags come first, then --, and then the arguments.
func separateArguments(root *cobra.Command, args []string) []string {
	line := cmdline.Parse(root, args)
	looksLikeFlag := func(item cmdline.Item) bool {
		return item.IsArgument() && item.Value != "-" && strings.HasPrefix(item.Value, "-")
	}
	namesCommand := line.Cmd != root // a request for help or for completions names none
	if !namesCommand || syntax.TakesProgram(line.Cmd) || !slices.ContainsFunc(line.Items, looksLikeFlag) {
		return args
	}

	flags := line
	flags.Items = slices.DeleteFunc(slices.Clone(line.Items), cmdline.Item.IsArgument)
	flags.Rest = nil
	if line.LacksLastValue { // the parser must report this, and not take -- for the value
		return flags.Words()
	}
	return slices.Concat(flags.Words(), []string{"--"}, line.ArgumentWords())
}
