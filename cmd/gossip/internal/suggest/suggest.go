package suggest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/problem"
)

// Program is what the package needs to know about the commands.
type Program struct {
	// Parse splits a command line, among all commands.
	Parse func(words []string) cmdline.Line
	// Check returns the error with which the program would refuse a command line, or nil. It must have no effects.
	Check func(words []string) error
	// Outputs returns the files that a command line would write.
	Outputs func(cmdline.Line) []string
	// TakesTopology reports whether the arguments of a command are TOPOLOGY [PARAM].
	TakesTopology func(*cobra.Command) bool
}

// A suggestion has the command lines that the user may have meant.
type suggestion struct {
	reason   string            // what the user needs to know about the correction; may be empty
	commands []problem.Command // empty if no correction was found
}

// Advise improves the advice for a command line that was refused with err. Corrected lines replace all of that advice,
// because it was written for the error alone, and may lead to another command.
func (p Program) Advise(words []string, err error, advice problem.Advice) problem.Advice {
	if p.Check(words) == nil { // Check does not see this mistake, so it cannot confirm a correction either
		return advice
	}

	line := p.Parse(words)
	r := refusal{Line: line, err: err, takesTopology: p.TakesTopology(line.Cmd)}
	s := search{Program: p, typed: line, seen: map[string]bool{line.String(): true}}
	found := s.correct(r, maxCorrections)
	if found.commands != nil {
		return problem.Advice{Hint: found.reason, Commands: found.commands}
	}

	if reason := cmp.Or(p.explainFlag(r), explainResultFile(r)); reason != "" {
		return problem.Advice{Hint: reason}
	}
	return advice
}

// explainFlag says how an unknown flag is written here, for a line that has other mistakes without a correction.
func (p Program) explainFlag(r refusal) string {
	i := r.unknownFlag()
	if i < 0 || !r.Cmd.HasParent() {
		return ""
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
			return fmt.Sprintf("%s would be %s here, but then: %v", r.Items[i].Flag, strings.Join(added, " "), err)
		}
	}
	return ""
}

// explainResultFile says how a table gets into a file, for a line such as simulate --csv out.csv. There is no corrected
// line, because a pasted redirection would replace whatever that file holds.
func explainResultFile(r refusal) string {
	formats := offeredValues(r.Cmd, "output")
	if !slices.Contains(formats, "csv") { // the command prints no table, so the file may be meant for something else
		return ""
	}

	guessedFlags := slices.Concat(formats, []string{"out", "output-file", "save", "export"})
	for _, i := range r.blamed() {
		item := r.Items[i]
		isGuessed := item.IsUnknown && item.HasValue && slices.Contains(guessedFlags, item.Name)
		isFileAsFormat := item.Name == "output" && fileName().MatchString(item.Value)
		if (isGuessed || isFileAsFormat) && !imageName().MatchString(item.Value) {
			return "-o chooses the format, and the shell writes the file: redirect the output, for example of -o csv"
		}
	}
	return ""
}
