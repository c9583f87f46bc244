package report

import (
	"fmt"
	"io"
	"strings"

	"gossip/internal/base/lazyre"
)

// WriteMarkdown writes tables in the Markdown of GitHub, and the facts for their caption.
func (r *Report) WriteMarkdown(out io.Writer) error {
	t := r.paperTable()
	var b strings.Builder
	writeTable := func(rows [][]string) {
		writeRow := func(cells []string) { fmt.Fprintf(&b, "| %s |\n", strings.Join(cells, " | ")) }
		writeRow(t.written(t.head, markdownText, markdownText))
		b.WriteString(strings.Repeat("|:--", t.keys) + strings.Repeat("|--:", len(t.head)-t.keys) + "|\n")
		for _, row := range rows {
			writeRow(t.written(row, markdownText, strings.NewReplacer("±", " ± ").Replace))
		}
	}
	writeTable(t.rows)
	if t.differenceRows != nil {
		fmt.Fprintf(&b, "\n%s:\n\n", markdownText(t.differenceHeading))
		writeTable(t.differenceRows)
	}
	fmt.Fprintf(&b, "\n%s\n", markdownText(strings.Join(t.caption, "\n")))
	_, err := io.WriteString(out, b.String())
	return err
}

var markup = lazyre.New("[\\\\`*_\\[\\]<>|&~$]")

func markdownText(words string) string { return markup().ReplaceAllString(words, `\$0`) }
