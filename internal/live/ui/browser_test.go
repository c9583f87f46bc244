package ui

import (
	"path/filepath"
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestLongThePage uses the page as people do. It waits for what the page shows, never for a fixed time.
func TestLongThePage(t *testing.T) {
	testenv.Long(t)
	ctx := startBrowser(t)
	for name, test := range map[string]func(tab){
		"plays and rewinds":                     playAndRewind,
		"a crash changes only the future":       crashANode,
		"a later attack keeps the origin":       attackHubs,
		"settings are steps of the history":     changeSettings,
		"two protocols on one clock":            compareProtocols,
		"old names of topologies":               openOldTopologyNames,
		"the first screen":                      seeTheFirstScreen,
		"only the keyboard":                     useOnlyTheKeyboard,
		"packets after the last delivery":       playAllPackets,
		"refused settings":                      openRefusedSettings,
		"both themes at both widths":            checkThemesAndWidths,
		"the coverage is that of simulate":      showTheSimulatorsCoverage,
		"the table is that of the command":      showTheCommandsTable,
		"a saved page plays without the server": playASavedPage,
	} {
		t.Run(name, func(t *testing.T) {
			test(newTab(t, ctx, Options{}))
		})
	}
	t.Run("packets", func(t *testing.T) { testPackets(t, ctx) })
	t.Run("marks", func(t *testing.T) { testMarks(t, ctx) })
	t.Run("memberships", func(t *testing.T) { testMemberships(t, ctx) })
	t.Run("incidents", func(t *testing.T) { testIncidents(t, ctx) })
	t.Run("picture", func(t *testing.T) { testPicture(t, ctx) })
	t.Run("causes", func(t *testing.T) { testCauses(t, ctx) })
	t.Run("charts", func(t *testing.T) { testCharts(t, ctx) })
	t.Run("lessons", func(t *testing.T) { testLessons(t, ctx) })
	t.Run("live network", func(t *testing.T) { testLiveNetwork(t, ctx) })
}

func playAndRewind(p tab) {
	p.open("topology=random 3&num-nodes=16&protocol=dedup&seed=3")
	assert.Equal(p, "1 of 16 nodes", p.text(".count"))
	p.press(" ")
	p.wait("gossip.player.playing && gossip.player.t > 0")
	p.press(" ")
	p.wait("!gossip.player.playing")
	p.press(kb.End)
	assert.Equal(p, "16 of 16 nodes", p.text(".count"))
	p.press(kb.Home)
	assert.Equal(p, "1 of 16 nodes", p.text(".count"))
	p.press(kb.ArrowRight)
	assert.Equal(p, "2 of 16 nodes", p.text(".count"))
}

func attackHubs(p tab) {
	const origin = "gossip.sides[0].recording.messages[0].origin"
	p.open("topology=star&num-nodes=16&protocol=dedup&seed=3&fault=crash 1 hub at 0s")
	assert.NotZero(p, value[int](p, origin))

	p.open("topology=star&num-nodes=16&protocol=dedup&seed=3")
	p.press(strings.Repeat(kb.ArrowRight, 5))
	p.click("#fold-faults")
	p.fill("#fault-words input", "crash 1 hub")
	p.click("#fault-words button")
	p.wait("gossip.settings.has('fault')")
	assert.Equal(p, "1", value[string](p, "gossip.settings.get('from')"))
	assert.Zero(p, value[int](p, origin))
}

func crashANode(p tab) {
	p.open("topology=line&num-nodes=16&protocol=dedup&seed=3")
	const arrivals = "gossip.sides[0].data.deliveries.at"
	before := value[[]int](p, arrivals)
	require.Len(p, before, 16)
	p.press(strings.Repeat(kb.ArrowRight, 5))
	assert.Equal(p, "6 of 16 nodes", p.text(".count"))
	p.press("nnnnnnnn")
	assert.Equal(p, "Node 8", p.text("#node h2"))
	p.press("k")
	p.wait(arrivals + ".length < 16")
	assert.Equal(p, before[:7], value[[]int](p, arrivals), "the past, and what was before node 8")
	assert.Equal(p, "crashed", p.text("#node p"), "at once")
	assert.Equal(p, "6 of 15 live nodes", p.text(".count"), "at the same moment")
	p.press(kb.Escape + kb.ArrowRight)
	assert.Equal(p, "7 of 15 live nodes", p.text(".count"))
	p.press("z")
	p.wait(arrivals + ".length === 16")
	assert.Equal(p, before, value[[]int](p, arrivals), "the fault was taken back")
}

func changeSettings(p tab) {
	p.open("topology=line&num-nodes=16&protocol=dedup&seed=3")
	p.pick("#field-protocol", "plumtree")
	p.wait("gossip.sides[0].data.protocol === 'plumtree'")
	const change, shown = "gossip.load('right.synchronous=true')", "gossip.settings.get('protocol')"
	assert.False(p, value[bool](p, change), "rounds cannot be compared with milliseconds")
	assert.Equal(p, "plumtree", value[string](p, shown), "what is shown stays")
	value[bool](p, "history.back() ?? true")
	p.wait("gossip.sides[0].data.protocol === 'dedup' && command.textContent.includes('dedup')")
	assert.False(p, value[bool](p, "fetch = () => Promise.reject(), "+change))
	assert.Contains(p, p.text("#error"), "Cannot reach the server")
}

// openOldTopologyNames opens a link of an earlier release.
func openOldTopologyNames(p tab) {
	p.open("topology=random 3&right.topology=powerlaw 2")
	assert.Equal(p, []string{"dedup, random-regular 3", "dedup, power-law 2"}, shownTexts(p, ".title"))
	assert.Regexp(p, `(?s)simulate random-regular 3 .*simulate power-law 2 `, p.text("#command"))
	assert.Equal(p, "random-regular", p.text("#field-topology option:checked"))

	p.load("preset=ethereum&num-nodes=40")
	assert.Contains(p, value[string](p, "document.title"), "random-regular, 40 nodes")
}

func compareProtocols(p tab) {
	p.open("topology=random 3&num-nodes=64&protocol=dedup&seed=3&right.protocol=rumor")
	p.press(" ")
	p.wait("gossip.sides.every((side) => side.t > 0)")
	p.press(" ")
	p.wait("!gossip.player.playing")
	assert.True(p, value[bool](p, "gossip.sides.every((side) => side.t === gossip.player.t)"), "one clock")
	p.press(kb.End)
	assert.Equal(p, "dedup, rumor", value[string](p, "[...document.querySelectorAll('.title')]"+
		".map((title) => title.textContent).join(', ')"))
}

func playASavedPage(p tab) {
	p.open("topology=random 3&num-nodes=16&protocol=dedup&seed=3")
	dir, events := p.TempDir(), true
	_, err := chromedp.Call(p.ctx, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir, EventsEnabled: &events,
	})
	require.NoError(p, err)
	downloads := chromedp.Events(p.ctx, browser.DownloadProgress)
	p.press("s")
	p.do(chromedp.Click(chromedp.CSS("#save-page")))
	for event, err := range downloads {
		require.NoError(p, err)
		if event.State == browser.DownloadProgressStateCompleted {
			break
		}
	}
	p.do(chromedp.Navigate("file://" + filepath.Join(dir, "gossip.html")))
	p.wait("gossip.sides.length > 0")
	p.press(" ")
	p.wait("gossip.player.playing && gossip.player.t > 0")
	p.press(kb.End)
	assert.Equal(p, "16 of 16 nodes", p.text(".count"))
}
