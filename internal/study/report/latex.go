package report

import (
	"fmt"
	"io"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
)

// WriteLaTeX writes a tabular environment for \input. Comments before it have the facts for a caption. The table needs
// no package, but uses the rules of booktabs if the document loads it.
func (r *Report) WriteLaTeX(out io.Writer) error {
	t := r.paperTable()
	var b strings.Builder
	for _, sentence := range t.caption {
		fmt.Fprintf(&b, "%% %s\n", latexCaption(sentence))
	}

	// Define the rules of booktabs in case the document lacks them. The leading brace keeps the definitions local; it
	// is closed after the table.
	b.WriteString(`{\providecommand{\toprule}{\hline}\providecommand{\midrule}{\hline}` +
		`\providecommand{\bottomrule}{\hline}%` + "\n")
	if t.footnotes != nil {
		b.WriteString(`\sbox0{%` + "\n") // latexFootnotes needs the width of the table
	}
	fmt.Fprintf(&b, "\\begin{tabular}{@{}%s%s@{}}\n\\toprule\n", strings.Repeat("l", t.keyColumns),
		strings.Repeat("r", len(t.head)-t.keyColumns))

	writeRows := func(formatKey, formatValue func(string) string, rows ...[]string) {
		for _, row := range rows {
			cells := t.formatRow(row, formatKey, formatValue)
			fmt.Fprintf(&b, "%s \\\\\n", strings.Join(cells, " & "))
		}
	}
	const keyWidth, numberWidth = 9, 14 // the usual widths of the cells, in characters
	writeRows(latexHeading("l", keyWidth), latexHeading("r", numberWidth), t.head)
	b.WriteString("\\midrule\n")
	writeRows(latexText, withMarks(latexNumber, `\rlap{$^{%s}$}`), t.rows...)
	if t.differenceRows != nil {
		fmt.Fprintf(&b, "\\midrule\n\\multicolumn{%d}{@{}l}{\\emph{%s}} \\\\\n", len(t.head),
			latexText(t.differenceHeading))
		writeRows(latexText, latexNumber, t.differenceRows...)
	}

	b.WriteString("\\bottomrule\n\\end{tabular}" + latexFootnotes(t.footnotes) + "}\n")
	_, err := io.WriteString(out, b.String())
	return err
}

// latexFootnotes closes the box that holds the table, and prints that box with the footnotes below it. It returns "" if
// there are no footnotes.
func latexFootnotes(sentences []string) string {
	if sentences == nil {
		return ""
	}

	lines := []string{`}%`, `\begin{minipage}{\wd0}\usebox0\par\smallskip\footnotesize\raggedright`}
	for i, sentence := range sentences {
		lines = append(lines, fmt.Sprintf(`$^{%s}$%s\par`, markOf(i), latexText(sentence)))
	}
	return strings.Join(append(lines, `\end{minipage}`), "\n")
}

// latexCaption writes a sentence so that it can be pasted into a \caption. The table shows a dagger in place of "n.s.",
// so the sentence that explains this mark gets a dagger too.
func latexCaption(sentence string) string {
	if rest, explainsMark := strings.CutPrefix(sentence, notSignificant); explainsMark {
		return `$\dagger$` + latexText(rest)
	}
	return strings.ReplaceAll(latexText(sentence), "±", `$\pm$`)
}

// latexHeading returns a function that breaks a heading into lines.
func latexHeading(alignment string, width int) func(string) string {
	return func(heading string) string {
		lines := text.Wrap(heading, width)
		for i, line := range lines {
			lines[i] = latexText(line)
		}
		if len(lines) == 1 {
			return lines[0]
		}
		return fmt.Sprintf(`\begin{tabular}[b]{@{}%s@{}}%s\end{tabular}`, alignment, strings.Join(lines, `\\`))
	}
}

// latexText escapes text for LaTeX. It handles the special characters, and those that TeX's default fonts would show
// as other glyphs. It protects [ and *, which the \\ of the previous row would take as arguments, and it prevents
// ligatures. Other letters stay UTF-8.
func latexText(words string) string {
	escaped := strings.NewReplacer(
		`\`, `\textbackslash{}`,
		"{", `\{`,
		"}", `\}`,
		"$", `\$`,
		"&", `\&`,
		"#", `\#`,
		"%", `\%`,
		"_", `\_`,
		"^", `\textasciicircum{}`,
		"~", `\textasciitilde{}`,
		"<", `\textless{}`,
		">", `\textgreater{}`,
		"|", `\textbar{}`,
		`"`, `\texttt{\char34}`,
		"`", `\textasciigrave{}`,
		"[", "{[}",
		"*", "{*}",
		"–", `\textendash{}`,
	).Replace(words)

	// An empty group between two characters prevents their ligature.
	return ligature().ReplaceAllStringFunc(escaped, func(run string) string {
		return strings.Join(strings.Split(run, ""), "{}")
	})
}

var (
	ligature  = lazyre.New(`--+|,,+|''+`)
	meanAndCI = lazyre.New(`^[-+]?\d[^ ]*`)   // the start of a cell, such as +0.12±0.31
	exponent  = lazyre.New(`e\+?(-?)0*(\d+)`) // such as e-07; the groups omit a plus sign and leading zeros
)

// latexNumber converts a result of statText or differenceText to LaTeX.
func latexNumber(cell string) string {
	number := meanAndCI().FindString(cell)
	if number == "" {
		return "--" // the cell has no value
	}
	formula := exponent().ReplaceAllString(number, `\times10^{$1$2}`)
	formula = strings.NewReplacer("±", ` \pm `, ",", "{,}").Replace(formula)

	// A dagger marks what is not significant. It has zero width, so that the numbers stay aligned.
	rest := strings.Replace(cell[len(number):], " "+notSignificant, `\rlap{$^\dagger$}`, 1)
	return "$" + formula + "$" + rest
}
