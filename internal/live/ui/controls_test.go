package ui

import (
	"bytes"
	"context"
	"encoding/xml"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/experiment"
	"gossip/internal/test/testenv"
	"gossip/internal/web"
)

const smallRun = "topology=random 3&num-nodes=16&protocol=dedup&seed=3"

// TestLongEveryControl operates each control of each mode with the mouse, and checks its effect. It also fails if
// a mode shows a control that the test does not operate.
func TestLongEveryControl(t *testing.T) {
	testenv.Long(t)
	run := func(p tab, mode string, operate func(tab)) {
		audit := auditControls(p, mode)
		operate(p)
		audit.check(p)
	}
	// The real network reports once a second, so its test mostly waits. It runs beside the others, in a
	// browser of its own, because only one tab of a browser has the focus.
	t.Run("network", func(t *testing.T) {
		t.Parallel()
		ctx := startBrowser(t)
		t.Run("welcome", func(t *testing.T) { run(newTab(t, ctx, realProgram(t)), "welcome", operateWelcome) })
		run(newTab(t, ctx, realProgram(t)), "network", operateNetwork)
	})
	t.Run("recorded", func(t *testing.T) {
		t.Parallel()
		ctx := startBrowser(t)
		for mode, operate := range map[string]func(tab){
			"simulation": operateSimulation,
			"systems":    operateSystems,
			"replay":     operateReplay,
			"lesson":     operateLesson,
			"saved":      operateSavedPage,
		} {
			t.Run(mode, func(t *testing.T) {
				o := Options{Page: web.Options{Trace: writeSmallTrace(t), Uploads: newUploads(t)}}
				run(newTab(t, ctx, o), mode, operate)
			})
		}
	})
}

func operateSimulation(p tab) {
	p.allowRefusals()
	p.open(smallRun)
	useCommonControls(p)
	saveRun(p)
	addAndTakeBackFaults(p)
	runManySeeds(p)
	p.open(smallRun)
	useGraphFiles(p)
	useSettings(p)
	useAllSettings(p)
	copyCommand(p)
	usePlayer(p) // with two sides
	usePicture(p)
	seekInOtherLayouts(p)
	switchMode(p, "lesson")
}

func operateReplay(p tab) {
	p.open("show=replay")
	useCommonControls(p)
	saveRun(p)
	switchMode(p, "simulation")
}

func operateSavedPage(p tab) {
	p.open(smallRun + "&right.protocol=rumor")
	p.clickAt(p.pointIn("#track", 0.4))
	at := value[float64](p, "gossip.player.t")
	p.do(chromedp.Navigate("file://" + saveRun(p)))
	p.expect("gossip.sides.length === 2")
	assert.InDelta(p, at, value[float64](p, "gossip.player.t"), 1, "it opens at the moment at which it was saved")
	useCommonControls(p)
}

// useCommonControls operates what every mode has. It needs a paused run.
func useCommonControls(p tab) {
	usePlayer(p)
	usePicture(p)
	hoverCharts(p, "#charts")
	switchLayout(p)
	useDiagram(p)
	showDetails(p)
	switchTheme(p)
	showKeys(p)
	savePicture(p)
	if mode := value[string](p, "document.documentElement.dataset.mode"); mode != "network" {
		stepThroughANode(p)
		if mode != "saved" {
			copyLink(p)
		}
	}
}

// showDetails leaves them hidden. A judged run always has them, and no button.
func showDetails(p tab) {
	const hasDetails = "gossip.sides.every(({ view }) => view.marks.has('announcements'))"
	if value[bool](p, "Boolean(gossip.sides[0].data.judged)") {
		p.expect("%s && !details.checkVisibility()", hasDetails)
		return
	}

	p.click("#details")
	p.expect("%s && details.ariaPressed === 'true'", hasDetails)
	p.click("#details")
	p.expect("!%s", hasDetails)
}

// useDiagram leaves it hidden.
func useDiagram(p tab) {
	p.click("#diagram")
	p.expect("gossip.sides[0].diagram.layout?.arrows.length > 0")
	p.press(kb.Home)
	p.clickAt(value[point](p, `{
		const { canvas } = gossip.sides[0].diagram;
		canvas.scrollIntoView({ block: 'nearest' });
		const { x, y } = canvas.getBoundingClientRect();
		({ X: x + 30, Y: y + 32 + 3 * 20 });
	}`))
	p.expect("gossip.player.t === gossip.sides[0].diagram.layout.times[2]")
	diagram, err := os.ReadFile(save(p, "#save-diagram", "gossip-sequence.svg"))
	require.NoError(p, err)
	require.NoError(p, xml.Unmarshal(diagram, new(struct{})))
	assert.Contains(p, string(diagram), " from a client</text>")
	p.click("#diagram")
	p.expect("!diagrams.checkVisibility() && gossip.sides[0].view.height === stage.clientHeight")
}

// stepThroughANode leaves no node selected.
func stepThroughANode(p tab) {
	p.press(kb.Home + "nn")
	p.click("#node-next")
	first := value[float64](p, "gossip.player.t")
	assert.Positive(p, first)
	assert.Contains(p, p.text("#histories"), "Event 1 of")
	p.click("#node-back")
	assert.Less(p, value[float64](p, "gossip.player.t"), first)
	p.press(kb.Escape)
}

func copyLink(p tab) {
	value[bool](p, "navigator.clipboard.writeText = async (text) => { window.copied = text; }, true")
	p.click("header [popovertarget=saving]")
	p.click("#copy-link")
	p.expect("window.copied?.startsWith(location.href) && copied.endsWith('&at=' + Math.floor(gossip.player.t))")
	p.press(kb.Escape)
}

// runManySeeds leaves the run of another seed, paused at its start.
func runManySeeds(p tab) {
	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")
	p.pick("#luck-metric", "Time to last delivery")
	value[bool](p, "document.activeElement.blur() ?? true")
	seed := value[string](p, element(".histogram button")+".title.match(/seed (\\d+)/)[1]")
	p.click(".histogram button")
	p.expectRun("--seed "+seed+" ", "run.seed === "+seed)
}

func switchLayout(p tab) {
	p.clickAt(p.pointIn("#track", 0.5))
	at, onMap := value[float64](p, "gossip.player.t"), nodePoint(p, 0, 2)
	const shows = "gossip.sides.every((side) => side.layout === %[1]q)"
	p.click("#layout")
	p.expect(shows, "rings")
	assert.NotEqual(p, onMap, nodePoint(p, 0, 2))
	p.click("#layout")
	p.expect(shows, "map")
	assert.Equal(p, onMap, nodePoint(p, 0, 2))
	assert.Equal(p, at, value[float64](p, "gossip.player.t"), "the layout does not change the time")
}

func switchTheme(p tab) {
	const isLight = "[getComputedStyle(document.body).backgroundColor === 'rgb(255, 255, 255)', " +
		"gossip.sides.every((side) => side.view.theme === 'light')]"
	const picture = "gossip.sides[0].view.canvas.toDataURL()"
	dark := value[string](p, picture)
	p.click("#theme")
	assert.Equal(p, []bool{true, true}, value[[]bool](p, isLight), "the page and the canvas")
	assert.False(p, dark == value[string](p, picture), "the canvas is drawn again")
	p.click("#theme")
	assert.Equal(p, []bool{false, false}, value[[]bool](p, isLight), "the page and the canvas")
}

func showKeys(p tab) {
	p.click("[popovertarget=keys]")
	p.expect("keys.matches(':popover-open')")
	p.click("#letter-keys")
	p.expect("gossip.settings.get('keys') === 'off'")
	p.click("#letter-keys")
	p.press(kb.Escape)
	p.expect("!keys.matches(':popover-open') && !gossip.settings.has('keys')")
	value[bool](p, "document.activeElement.blur() ?? true")
}

func savePicture(p tab) {
	value[string](p, "gossip.sides[0].caption.children[0].textContent = 'a <b> & c '.repeat(60) + 'end'")
	picture, err := os.ReadFile(save(p, "#save-picture", "gossip.svg"))
	require.NoError(p, err)
	assert.Contains(p, string(picture), ">"+p.text(".count")+"</text>", "the figures of this moment")
	assert.Greater(p, strings.Count(string(picture), `font-size="17"`), 2, "a long title is wrapped")
	assert.Equal(p, 60, strings.Count(string(picture), "&lt;b&gt;"))
}

// saveRun returns the path of the saved page.
func saveRun(p tab) string {
	path := save(p, "#save-page", "gossip.html")
	html, err := os.ReadFile(path)
	require.NoError(p, err)
	assert.Contains(p, string(html), value[string](p, "JSON.stringify(gossip.sides[0].data.deliveries)"))
	return path
}

func save(p tab, button, name string) string {
	p.click("header [popovertarget=saving]")
	path := p.download(button, name)
	require.False(p, value[bool](p, "saving.matches(':popover-open')"),
		"the menu stays open, where it covers the picture and disables the keys")
	return path
}

// requireSpacePlays checks that the control that was used last has given the keyboard back to the page.
func requireSpacePlays(p tab) {
	p.Helper()
	p.press(" ")
	require.True(p, value[bool](p, "gossip.player.playing"), "space went to %s",
		value[string](p, "document.activeElement.cloneNode().outerHTML"))
	p.click("#play")
}

// switchMode follows a link in the header.
func switchMode(p tab, mode string) { follow(p, "header a[href*="+mode+"]", mode) }

// follow clicks a link, which loads the page again in a mode.
func follow(p tab, link, mode string) {
	ctx, cancel := context.WithTimeout(p.ctx, effectTimeout)
	defer cancel()
	loads := chromedp.Events(ctx, page.LoadEventFired)
	p.click(link)
	for _, err := range loads {
		require.NoError(p, err, "the page was not loaded again")
		break
	}
	p.expect("document.documentElement.dataset.mode === %q && (gossip.sides.length > 0 || %v) && "+
		"!document.querySelector('#command:empty')", mode, mode == "network")
}

// writeSmallTrace returns the path of a file such as gossip simulate --trace writes.
func writeSmallTrace(t *testing.T) string {
	t.Helper()
	design, err := experiment.ParseDesign("random", "3", "--num-nodes=16", "--protocol=dedup", "--seed=3")
	require.NoError(t, err)
	write, err := design.Trace()
	require.NoError(t, err)
	var trace bytes.Buffer
	require.NoError(t, write(t.Context(), &trace))
	path := filepath.Join(t.TempDir(), "run.jsonl")
	require.NoError(t, os.WriteFile(path, trace.Bytes(), 0o600))
	return path
}
