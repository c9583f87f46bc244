package study

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/test/testenv"
)

func TestLongLaTeXCompiles(t *testing.T) {
	testenv.Long(t)
	for _, program := range []string{"pdflatex", "pdftotext", "kpsewhich"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(program, "is not installed")
		}
	}
	t.Chdir(t.TempDir())
	t.Setenv("TEXMFVAR", t.TempDir()) // for the fonts that TeX generates
	nodes := []string{"[1]R&D", `\input{x}`, "*a<b>--$^~_|#%`Zürich"}
	const graphFile = "my_net&#$%{~^<|>.tsv"
	clitest.WriteFiles(t, map[string]string{
		graphFile:    fmt.Sprintf("from\tto\n%s\t%s\n%[2]s\t%s\n", nodes[0], nodes[1], nodes[2]),
		"names.toml": "from = ['" + strings.Join(nodes, "', '") + "']"})
	names, _ := simulateOutput(t, "file "+graphFile+" --scenario names.toml --size 1KB,1MB --upload 8Mbit --seed 1 "+
		"--baseline size=1KB --metrics t_50,payload_bytes -o latex --plot figure.pdf --plot-size 3.3x2.4in")
	single, _ := simulateOutput(t, "-n 20 --protocol pushsum --metrics all --seed 1 -o latex")
	simulateOutput(t, "-n 1000,20 --protocol flood,dedup --upload '20%=1Gbit,rest=50Mbit;1MB' --runs 1 --seed 1 "+
		"--chart cdf --plot points.csv")
	clitest.WriteFiles(t, map[string]string{"names.tex": names, "single.tex": single})

	compile := func(packages, body string) string {
		clitest.WriteFiles(t, map[string]string{
			"paper.tex": `\documentclass{article}` + packages + `\begin{document}` + body +
				`\end{document}`})
		log, err := exec.CommandContext(t.Context(), "pdflatex", "-halt-on-error",
			"-interaction=nonstopmode", "paper").Output()
		require.NoError(t, err, string(log))
		page, err := exec.CommandContext(t.Context(), "pdftotext", "-layout", "paper.pdf", "-").Output()
		require.NoError(t, err)
		return string(page)
	}
	const tables = `\input{names}\par\input{single}\par\includegraphics{figure}`
	page := compile(`\usepackage{graphicx}`, tables)
	for _, want := range []string{"[1]R&D", `\input{x}`, "a<b>--", "Difference from 1 KB", "Time to 50%",
		"message size"} {
		assert.Contains(t, page, want)
	}

	var caption string
	for line := range strings.Lines(names) {
		if sentence, isComment := strings.CutPrefix(line, "% "); isComment {
			caption += sentence
		}
	}
	assert.Contains(t, compile("", `\begin{table}\caption{`+caption+`}\end{table}`), "net&#$%{")

	if exec.CommandContext(t.Context(), "kpsewhich", "pgfplots.sty", "booktabs.sty").Run() == nil {
		assert.Contains(t, compile(`\usepackage{graphicx,booktabs,pgfplots}`, tables+`\begin{tikzpicture}\begin{axis}`+
			`\addplot table[col sep=comma,x=time,y=coverage,restrict expr to domain={\thisrow{curve}}{2:2}]`+
			`{points.csv};\end{axis}\end{tikzpicture}`), "0.8")
	}
}
