package ui

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/render"
	"gossip/internal/study/report"
	"gossip/internal/web"
)

// flappingPool is the incident that gossip diagnose drafts for the example logs. Node 2 is only suspected.
const flappingPool = "preset=consul-lan&num-nodes=13&latency=1ms&seed=1&" +
	"fault=cut 1 <-> rest by 60%25 from 12s to 161s&fault=pause 2 for 5s every 19s from 10s to 148s"

// testIncidents compares what the page says about a membership with what gossip simulate prints and plots.
func testIncidents(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, Options{})
	followAnIncident(p)

	const small = "topology=line&num-nodes=8&seed=3&"
	for _, query := range []string{
		small + "protocol=dedup&membership=swim&messages=0&loss=0.1&" +
			"fault=crash 2..3 at 1s for 12s&fault=crash 5 at 3s&fault=pause 7 at 2s for 15s",
		small + "protocol=hybrid&membership=phi&fault=crash 2 at 1s&fault=partition 7..8 at 1s for 25s",
		small + "protocol=dedup&membership=swim&messages=0&fault=crash 8 at 1s",
	} {
		p.load(query)
		compareWithSimulate(p, query)
	}

	replayACrash(t, ctx)
}

func followAnIncident(p tab) {
	p.open(flappingPool)
	compareWithSimulate(p, flappingPool)
	assert.Contains(p, p.text("#pool-verdict"), "The pool declared node 1 dead (2 deaths).")
	assert.Equal(p, []string{"First pause", "Pause ends", "Node 1 suspected", "Node 1 dead", "Refuted", "Node 1 dead"},
		value[[]string](p, "[...document.querySelectorAll('.side-row b')].map((label) => label.textContent)"))

	assert.Equal(p, []string{report.TimelineTitle}, shownTexts(p, "#charts h2"), "no charts of the default message")
	assert.Len(p, shownTexts(p, "#numbers tbody th"), 5)
	assert.NotContains(p, p.text("#legend"), "Delivery time")
	assert.NotContains(p, p.text("#legend"), "eager")

	p.hover(p.pointIn(".timeline .area", 30.0/161))
	p.expect("/^(29|30)[.].. sNode 1dead for the pool/.test(%s.textContent)", element(".timeline .readout"))
	p.click(".timeline .area")
	assert.InDelta(p, 0.5, value[float64](p, "gossip.player.played"), 0.01, "a click goes to its time")
	p.press(kb.End)
	assert.Equal(p, "The pool declared node 1 dead (2 deaths).", p.text(".count"))
	p.checkAccessibility()

	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")
	assert.Equal(p, "pool_deaths", value[string](p, element("#luck-metric")+".value"))
	assert.NotContains(p, p.text("#luck"), "Coverage")

	p.load(flappingPool + "&messages=1")
	assert.Equal(p, []string{report.TimelineTitle, "Coverage", "Packets in flight"}, shownTexts(p, "#charts h2"))
}

// compareWithSimulate compares the verdict, the table and the timeline of the page, which shows the run of a query.
func compareWithSimulate(p tab, query string) {
	design := designOf(p, query)
	figure, err := report.ChooseFigure(design)
	require.NoError(p, err)
	results, err := report.Run(p.Context(), design, nil)
	require.NoError(p, err)

	// The text has these paragraphs: a headline, the table, the verdict if there is one, and further remarks.
	var printed strings.Builder
	require.NoError(p, results.WriteText(text.Page{Writer: &printed}))
	paragraphs := strings.Split(printed.String(), "\n\n")

	assert.Equal(p, printedTable(printed.String()), shownTable(p, 0), query)

	wantVerdict := ""
	if strings.HasPrefix(paragraphs[2], "The pool declared") {
		wantVerdict = withSingleSpaces(paragraphs[2])
	}
	assert.Equal(p, wantVerdict, strings.Join(shownTexts(p, "#pool-verdict p"), ""), query)

	chart, err := results.Chart(figure)
	require.NoError(p, err)
	compareTimeline(p, chart.Panels[0].Plots[0].Rows.All)
}

func withSingleSpaces(s string) string { return strings.Join(strings.Fields(s), " ") }

// compareTimeline compares the bars that the page has drawn with those of a plot.
func compareTimeline(p tab, want []render.Row) {
	shown := value[[]render.Row](p, `[...document.querySelectorAll('.timeline .member')].map((row) => ({
		Label: row.textContent,
		Bars: [...row.querySelectorAll('i')].map(({ className, style }) => {
			const [from, length] = [style.left, style.width].map((part) => parseFloat(part) * gossip.player.end / 1e8);
			const grades = ['down', 'suspected', 'dead-for-few', 'dead-for-pool'];
			return { Grade: 1 + grades.indexOf(className), From: from, Until: from + length };
		}),
	}))`)
	end := value[float64](p, "gossip.player.end / 1e6") // a playback with messages stops after the last change

	require.NotEmpty(p, want)
	require.Len(p, shown, len(want))
	for i, row := range want {
		assert.Equal(p, row.Label, shown[i].Label)
		require.Len(p, shown[i].Bars, len(row.Bars), "node %s", row.Label)

		for k, bar := range row.Bars {
			const tolerance = 0.001 // a style has six digits
			got := shown[i].Bars[k]
			assert.Equal(p, bar.Grade, got.Grade, "node %s", row.Label)
			assert.InDelta(p, bar.From, got.From, tolerance, "node %s", row.Label)
			assert.InDelta(p, min(bar.Until, end), got.Until, tolerance, "node %s", row.Label)
		}
	}
}

// replayACrash opens the trace of the first step of the lesson on failure detection, whose text has the same times.
func replayACrash(t *testing.T, ctx context.Context) {
	const query = "topology=circular&num-nodes=12&protocol=dedup&membership=swim&messages=0&seed=1&fault=crash 5 at 1s"
	write, err := designOf(t, query).Trace()
	require.NoError(t, err)
	file, err := os.Create(filepath.Join(t.TempDir(), "crash.jsonl"))
	require.NoError(t, err)
	require.NoError(t, write(ctx, file))
	require.NoError(t, file.Close())

	p := newTab(t, ctx, Options{Page: web.Options{Trace: file.Name()}})
	p.do(chromedp.Navigate(p.server + "/?" + p.token + "show=replay"))
	p.wait("gossip.sides.length > 0")
	assert.Equal(p, []string{"5"}, shownTexts(p, ".timeline .member"))
	assert.Regexp(p, `^detect_first 1\.[12]\d+ s, detect_dead 5\.[45]\d+ s, detect_last 5\.[89]\d+ s, `+
		`false_suspicions 0 events, false_positives 0 events$`, strings.Join(shownTable(p, 0), ", "))
}
