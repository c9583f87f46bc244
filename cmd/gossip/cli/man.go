package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
)

type genManResult struct {
	Files []string `json:"files"`
}

func (r genManResult) WriteText(p text.Page) error {
	p.Printf("%s\n", strings.Join(r.Files, "\n"))
	return nil
}

// newManCommand returns the hidden command behind `make man`.
func newManCommand(c *running.Command) *cobra.Command {
	return &cobra.Command{
		Use:     "gen-man DIR",
		Short:   "Write the man pages into a directory",
		Long:    "Write one man page for each command into a directory, which is created.\n\n" + exit.Status(),
		Example: "  gossip gen-man man",
		Hidden:  true,
		Args:    syntax.Wants("a directory"),
		RunE:    func(cmd *cobra.Command, args []string) error { return runGenMan(c, cmd.Root(), args[0]) },
	}
}

func runGenMan(c *running.Command, root *cobra.Command, dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return fmt.Errorf("create the directory of the man pages: %w", err)
	}

	var result genManResult
	for _, cmd := range commandTree(root) {
		if cmd.Hidden || cmd.Name() == "help" {
			continue
		}
		name := strings.ReplaceAll(cmd.CommandPath(), " ", "-")
		file := name + ".1"
		content := manPage(name, cmd)
		if err := os.WriteFile(filepath.Join(dir, file), []byte(content), 0o666); err != nil {
			return fmt.Errorf("write a man page: %w", err)
		}
		result.Files = append(result.Files, file)
	}

	return c.Print(result)
}

// manPage returns the man page of a command: its help, with the headings as sections. cobra's own generator
// reads the help as Markdown, and would join the lines of tables.
func manPage(name string, cmd *cobra.Command) string {
	text := helppage.Reflow(cmd.Long)
	if cmd.Runnable() {
		text += "\n" + cmd.UsageString()
	}

	text = manBody(roff(text))
	return fmt.Sprintf(`.TH %s 1 "" "gossip %s" "gossip manual"
.nh
.ad l
%s.SH NAME
%s \- %s
.SH DESCRIPTION
%s.SH SEE ALSO
.in 2n
gossip(1), gossip\-exit\-codes(1)
`, roff(strings.ToUpper(name)), version.Number, roffFallbacks(text), roff(name), roff(cmd.Short), text)
}

// The roff requests that begin the two kinds of text. The help has laid out its tables and examples for 80 columns,
// with their own indentation of 2, so they get no margin. Prose is filled, and indented to match them.
const (
	manProse    = ".fi\n.in 2n\n"
	manVerbatim = ".nf\n.in 0\n"
)

// manBody adds the requests for sections, prose and verbatim lines to an escaped help text.
func manBody(help string) string {
	heading := regexp.MustCompile(`^([A-Z][A-Z ]+|[A-Z]\w*( \w+){0,2}:)$`) // capitals, or a few words and a colon

	var body strings.Builder
	current := ""       // the requests that are in force; "" at the beginning of a section
	followsGap := false // the previous line was empty
	for line := range strings.SplitSeq(help, "\n") {
		if line == "" {
			followsGap = true
			continue
		}
		if heading.MatchString(line) {
			body.WriteString(".SH " + strings.ToUpper(strings.TrimSuffix(line, ":")) + "\n")
			current = ""
			continue
		}

		if followsGap && current != "" {
			body.WriteString(".sp\n")
		}
		followsGap = false

		wanted := manProse
		if strings.HasPrefix(line, " ") {
			wanted = manVerbatim
		}
		if wanted != current {
			body.WriteString(wanted)
			current = wanted
		}
		body.WriteString(line + "\n")
	}
	return body.String()
}

// roffFallbacks returns roff requests (commands) that define ASCII replacements for special characters, which some
// output devices of groff lack. It covers only the characters that occur in escaped, a result of the function roff.
func roffFallbacks(escaped string) (requests string) {
	fallbacks := []struct{ char, ascii string }{{"ő", "o"}, {"á", "a"}, {"ã", "a"}, {"é", "e"}, {"…", "..."}}
	for _, f := range fallbacks {
		if strings.Contains(escaped, roff(f.char)) {
			requests += ".fchar " + roff(f.char) + " " + f.ascii + "\n"
		}
	}
	return requests
}

// roff escapes text for a man page. It escapes:
//
//   - backslashes and hyphens
//   - all characters outside ASCII, which groff would read as Latin-1
//   - a period or an apostrophe at the start of a line, which would make the line a request
func roff(text string) string {
	text = strings.NewReplacer(`\`, `\e`, `-`, `\-`).Replace(text)
	text = regexp.MustCompile(`[[:^ascii:]]`).ReplaceAllStringFunc(text, func(char string) string {
		return fmt.Sprintf(`\[u%04X]`, []rune(char)[0])
	})
	return regexp.MustCompile(`(?m)^[.']`).ReplaceAllString(text, `\&$0`)
}
