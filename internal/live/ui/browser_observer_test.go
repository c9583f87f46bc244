package ui

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/study/report"
	"gossip/internal/test/testenv"
	"gossip/protocol"
)

// die throws a die with the generator of the first node. A one is no value, and the other faces are 20% to 60%.
var die = protocol.Observer{
	Name:    "die",
	Metrics: []protocol.Metric{{Name: "face", Unit: "fraction"}},
	Measure: func(n protocol.Network, _ protocol.Values, _ string) float64 {
		for node := range n.Nodes() {
			if face := 1 + node.Rand().IntN(6); face > 1 {
				return float64(face) / 10
			}
			break
		}
		return math.NaN()
	},
}

// TestLongObserver runs in a process of its own, because nothing removes an observer from the catalog.
func TestLongObserver(t *testing.T) {
	testenv.Long(t)
	if os.Getenv("TEST_OBSERVER") == "" {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestLongObserver$")
		child.Env = append(os.Environ(), "TEST_OBSERVER=1")
		output, err := child.CombinedOutput()
		require.NoError(t, err, "%s", output)
		return
	}

	row, err := declare.Observer(die)
	require.NoError(t, err)
	catalog.AddObserver(row)

	const query = "topology=line&num-nodes=3&protocol=dedup"
	p := newTab(t, startBrowser(t), Options{})
	runsWith := countFaces(p, query)

	p.open(query)
	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")
	assert.Equal(p, "die_face", value[string](p, element("#luck-metric")+".value"))
	assert.Equal(p, []string{"20%", "60%"}, shownTexts(p, ".histogram .ends span"))
	assert.Equal(p, fmt.Sprint(runsWith[2:]), fmt.Sprint(shownTexts(p, ".histogram button")))
	assert.Contains(p, p.text(".histogram .hint"), fmt.Sprintf(" %d runs had no such result.", runsWith[0]))

	// The first bar plays a run with the lowest value, which the table of metrics then shows too.
	seed := value[string](p, element(".histogram button")+".title.match(/seed (\\d+)/)[1]")
	p.click(".histogram button")
	p.expectRun("--seed "+seed+" ", "run.seed === "+seed)
	p.expect("numbers.textContent.includes('Die face die_face20%%')")
}

// countFaces returns for how many of the page's seeds gossip simulate measures each face. Index 0 is for no value.
func countFaces(p tab, query string) (runsWith [7]int) {
	for seed := 1; seed <= 100; seed++ {
		design := designOf(p, fmt.Sprintf("%s&seed=%d&metrics=die_face", query, seed))
		results, err := report.Run(p.Context(), design, nil)
		require.NoError(p, err)
		face, _ := results.Points[0].Runs[0].Value("die_face")
		runsWith[int(math.Round(10*face))]++
	}
	return runsWith
}
