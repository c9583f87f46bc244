package report

import (
	"fmt"
	"io"
	"strings"

	"gossip/internal/base/lazyre"
)

// WriteMarkdown writes the tables in GitHub's Markdown, followed by the footnotes and the facts for a caption.
func (r *Report) WriteMarkdown(out io.Writer) error {
	t := r.paperTable()
	var b strings.Builder
	writeRow := func(cells []string) { fmt.Fprintf(&b, "| %s |\n", strings.Join(cells, " | ")) }
	markdownNumber := withMarks(strings.NewReplacer("±", " ± ").Replace, "<sup>%s</sup>")
	writeTable := func(rows [][]string) {
		writeRow(t.formatRow(t.head, markdownText, markdownText))
		numberColumns := len(t.head) - t.keyColumns
		b.WriteString(strings.Repeat("|:--", t.keyColumns) + strings.Repeat("|--:", numberColumns) + "|\n")
		for _, row := range rows {
			writeRow(t.formatRow(row, markdownText, markdownNumber))
		}
	}

	writeTable(t.rows)
	if t.differenceRows != nil {
		fmt.Fprintf(&b, "\n%s:\n\n", markdownText(t.differenceHeading))
		writeTable(t.differenceRows)
	}
	for i, sentence := range t.footnotes {
		fmt.Fprintf(&b, "\n<sup>%s</sup> %s\n", markOf(i), markdownText(sentence))
	}

	caption := strings.Join(t.caption, "\n")
	fmt.Fprintf(&b, "\n%s\n", markdownText(caption))
	_, err := io.WriteString(out, b.String())
	return err
}

// markup matches the characters that have a meaning in Markdown.
var markup = lazyre.New("[\\\\`*_\\[\\]<>|&~$]")

func markdownText(words string) string { return markup().ReplaceAllString(words, `\$0`) }
