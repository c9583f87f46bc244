package ui

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/internal/web"
)

// expectRun waits until the command line has some words, and a condition holds for the first run, which is run.
func (p tab) expectRun(words, condition string) {
	p.Helper()
	p.expect("command.textContent.includes(%q) && ((run) => %s)(gossip.sides[0].data)", words, condition)
}

func field(name string) string { return "[id='field-" + name + "']" }

func TestLongThePanelDoesNotLagBehindThePicture(t *testing.T) {
	testenv.Long(t)
	p := newTab(t, startBrowser(t), Options{})

	// The script notes each request, and what the panel says when the first picture appears.
	_, err := chromedp.Call(p.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
		Source: `{
			const { fetch } = window;
			window.requests = [];
			window.fetch = (path, init) => requests.push(path) && fetch(path, init);
			new MutationObserver(() => {
				if (document.querySelector('#stage > *')) {
					window.panelAtFirstPicture ??= document.getElementById('panel').textContent;
				}
			}).observe(document, { childList: true, subtree: true });
		}`,
	})
	require.NoError(t, err)

	p.open(smallRun)
	assert.Equal(t, []string{"/form", "/run", "/map"}, value[[]string](p, "requests"))
	panel := value[string](p, "panelAtFirstPicture")
	assert.Contains(t, panel, "Packet loss")
	assert.Contains(t, panel, "gossip simulate random-regular 3 -n 16")

	p.open("show=systems&preset=consul-lan")
	assert.Equal(t, []string{"/run", "/commands"}, value[[]string](p, "requests"))
	assert.Contains(t, p.text("#command"), "gossip simulate --preset consul-lan -n 16")
}

// useSettings operates the controls of a simulation. It leaves two sides.
func useSettings(p tab) {
	p.pick(field("topology"), "random-regular")
	p.expectRun("random-regular -n", "run.kind === 'random'")
	p.slide(field("num-nodes"), 3.0/17)
	p.expectRun("-n 16", "run.ids.length === 16")
	p.slide(field("topology.param"), 2.0/7)
	p.expectRun("random-regular 4", "run.edges.length === 16 * 4")
	p.slide(field("latency"), 0)
	p.expectRun("--latency 1ms..4ms", "run.deliveries.at[1] <= 4000")
	p.slide(field("loss"), 1)
	p.expectRun("--loss 50%", "run.packets.kind.includes(2)")
	p.slide(field("loss"), 0)
	p.expect("!command.textContent.includes('loss')")
	p.click("#more-network")
	p.slide(field("upload"), 0)
	p.expectRun("--upload 1Mbit", "true")
	p.click("#fold-network")
	useProtocolSettings(p)
	useMessageSettings(p)

	p.click("#fold-membership")
	p.pick(field("membership"), "sampling")
	p.expectRun("--membership sampling", "run.title === 'hybrid over sampling'")
	assert.Contains(p, p.text("#adapted"), "The protocol is now hybrid")
	p.click("#more-membership")
	p.pick(field("membership"), "static")
	p.expectRun("--protocol hybrid --", "run.title === 'hybrid' && adapted.textContent === ''")
	p.click("#fold-membership")

	p.click("#fold-comparison")
	p.pick(field("against"), "Protocol rumor")
	p.expectRun("--protocol rumor", "gossip.sides[1]?.data.protocol === 'rumor'")
	requireSpacePlays(p)
	p.fill(field("seed"), "5"+kb.Enter)
	p.expectRun("--seed 5", "gossip.sides.every((side) => side.data.seed == 5)")
}

func useProtocolSettings(p tab) {
	p.pick(field("protocol"), "rumor")
	p.slide(field("param.fanout"), 0.25)
	p.expectRun("--param fanout=3", "run.protocol === 'rumor'")
	assert.Equal(p, "3 peers", value[string](p, element(field("param.fanout"))+".ariaValueText"))
	p.pick(field("param.mode"), "pull")
	p.expectRun("--param mode=pull", "true")
	assert.Contains(p, p.text("[id=\"field-param.mode-doc\"]"), "every node asks for rumors")
	p.click("#more-protocol")
	p.click(field("param.feedback"))
	p.expectRun("--param feedback=false", "true")

	p.pick(field("preset"), "cdn-purge")
	p.expectRun("--preset cdn-purge", "run.protocol === 'bimodal' && run.kind === 'full'")
	value[bool](p, "history.back() ?? true")
	p.expectRun("feedback=false", "run.protocol === 'rumor'")

	p.pick(field("protocol"), "flood")
	p.slide(field("relays"), 1.0/3)
	p.expectRun("--relays 2", "run.protocol === 'flood' && !command.textContent.includes('--param')")
	p.click("#fold-protocol")
}

func useMessageSettings(p tab) {
	p.click("#fold-messages")
	p.slide(field("messages"), 0.6)
	p.expectRun("--messages 4", "run.messages.length === 4 && run.messages[1].at === 100000")
	p.slide(field("rate"), 1)
	p.expect("!command.textContent.includes('rate') && gossip.sides[0].data.messages[3].at === 0")
	p.pick(field("from"), "Random nodes")
	p.expectRun("--from random", "new Set(run.messages.map(({ origin }) => origin)).size > 1")
	p.click("#more-messages")
	p.slide(field("size"), 1.0/3)
	p.expectRun("--size 1KiB", "true")
	p.click(field("signed"))
	p.expectRun("--signed", "true")
	p.slide(field("messages"), 0)
	p.expect("!command.textContent.includes('messages') && gossip.sides[0].data.messages.length === 1")
	p.click("#fold-messages")
}

// useAllSettings operates the table of flags. It needs two sides.
func useAllSettings(p tab) {
	const isOpen = "document.querySelector('#all-settings:popover-open')"
	p.click("#open-all")
	p.click("#all-settings [type=button]")
	p.expect("!" + isOpen)
	p.click("#open-all")
	p.fill("#all-settings [name='right.synchronous']", "maybe")
	p.checkAccessibility()
	p.click("#all-settings .primary")
	p.expect("error.matches(':popover-open') && error.textContent.includes('it must be true or false')")
	p.click("#error")
	p.expect("!error.matches(':popover-open')")
	p.expect(isOpen) // so that the mistake can be corrected

	p.fill("#all-settings [name='right.synchronous']", "false")
	p.fill("#all-settings [name=topology]", "circular")
	p.fill("#all-settings [name='right.protocol']", "flood")
	p.click("#all-settings .primary")
	p.expectRun("simulate circular", "run.kind === 'circular' && gossip.sides[1].data.protocol === 'flood'")
	p.expect("!document.querySelector(':popover-open')")
	assert.Equal(p, "circular", value[string](p, element(field("topology"))+".value"))
}

func copyCommand(p tab) {
	value[bool](p, "navigator.clipboard.writeText = async (text) => { window.copied = text; }, true")
	p.click("#copy-command")
	p.expect("window.copied === command.textContent && copied.startsWith('gossip simulate ')")
}

// useGraphFiles opens one file with the button, and drops others on the page.
func useGraphFiles(p tab) {
	write := func(name, content string) string {
		path := filepath.Join(p.TempDir(), name)
		require.NoError(p, os.WriteFile(path, []byte(content), 0o600))
		return path
	}
	_, err := chromedp.Call(p.ctx, page.SetInterceptFileChooserDialog,
		page.SetInterceptFileChooserDialogParams{Enabled: true})
	require.NoError(p, err)
	value[bool](p, element("#graph-file")+".onclick = () => { window.isChoosing = true; }, true")
	p.click("#open-graph")
	p.expect("window.isChoosing")
	p.do(chromedp.SetUploadFiles(chromedp.CSS("#graph-file"), []string{write("three.txt", "1 2\n2 3\n")}))
	p.expectRun("simulate file three.txt --protocol", "run.ids.length === 3")

	p.drop(write("empty.txt", ""))
	p.expect("error.matches(':popover-open') && error.textContent.includes('empty.txt')")
	assert.NotContains(p, p.text("#error"), "gossip-ui-", "the temporary directory")
	p.click("#error")

	p.drop(write("my <b>.csv", "from,to,latency\na,b,7\nb,c,9\nc,d,3\nx,y,1\n"))
	p.expectRun("file 'my <b>.csv'", "run.ids.length === 4 && run.names[3] === 'd'")
	p.click("#more-network")
	p.pick(field("latency.source"), "From the edges")
	p.expectRun("--latency edges", "String(run.deliveries.at) === '0,7000,16000,19000'")
	p.click("#more-network")
}

// drop drops a file on the picture.
func (p tab) drop(path string) {
	p.Helper()
	at := p.pointIn("#stage", 0.5)
	for _, kind := range []input.DispatchDragEventType{"dragEnter", "dragOver", "drop"} {
		_, err := chromedp.Call(p.ctx, input.DispatchDragEvent, input.DispatchDragEventParams{
			Type: kind, X: at.X, Y: at.Y,
			Data: &input.DragData{Items: []*input.DragDataItem{}, Files: []string{path}, DragOperationsMask: 1},
		})
		require.NoError(p, err)
	}
}

func newUploads(t testing.TB) *web.Uploads {
	uploads := new(web.Uploads)
	t.Cleanup(uploads.Remove)
	return uploads
}

// addAndTakeBackFaults needs a run of 16 nodes without faults, and leaves it so.
func addAndTakeBackFaults(p tab) {
	const down = "String(gossip.sides[0].recording.down(gossip.player.t)) === %q"
	crashChosenNode(p)
	at := value[float64](p, "gossip.player.t")
	p.click("#fold-faults")
	p.fill("#fault-words input", "crash 7")
	p.click("#fault-words button")
	p.expect(down, "2,6") // indexes
	assert.InDelta(p, at, value[float64](p, "gossip.player.t"), 1, "the fault begins now")
	p.press("z")
	p.expect(down, "2")
	value[bool](p, "history.back() ?? true")
	p.expect(down, "2,6")
	release := holdForms(p)
	value[bool](p, "history.go(-2) ?? true")
	p.expect(down, "")
	const listed = "%s.ariaBusy === %q && %s.children.length === %d"
	p.expect(listed, element("#panel"), "true", element("#fault-list"), 2) // the picture does not wait
	release()
	p.expect(listed, element("#panel"), "false", element("#fault-list"), 0)

	p.pick("#fault-form [name=kind]", "pause")
	p.pick("#fault-form [name=nodes]", "50%")
	p.pick("#fault-form [name=start]", "At the start")
	p.pick("#fault-form [name=duration]", "100 ms")
	p.click("#fault-form button")
	p.expectRun("--fault 'pause 50% at 0s for 100ms'", "run.deliveries.at.at(-1) >= 100000")
	p.click("#fault-list button")
	p.expect("!command.textContent.includes('fault')")
	p.click("#fold-faults")
	p.press(kb.Escape)
}

// holdForms delays the page's requests for the controls until release is called. It first waits for those that
// are open.
func holdForms(p tab) (release func()) {
	p.expect("%s.ariaBusy === 'false'", element("#panel"))
	value[bool](p, `{
		const { fetch } = window;
		const { promise, resolve } = Promise.withResolvers();
		window.fetch = (path, init) => path === '/form' ? promise.then(() => fetch(path, init)) : fetch(path, init);
		window.releaseForms = () => {
			window.fetch = fetch;
			resolve();
		};
		true;
	}`)
	return func() { value[bool](p, "releaseForms() ?? true") }
}

// crashChosenNode uses each button of a selected node, and leaves the node crashed.
func crashChosenNode(p tab) {
	clickNode(p, 0, 2)
	for button, effect := range map[string]string{
		"2": "gossip.sides[0].recording.down(0).includes(2)",
		"3": "gossip.sides[0].recording.audience.conductOf(2, 0) === 'drop'",
	} {
		p.click("#node button:nth-child(" + button + ")")
		p.expect("%s", effect)
		p.press("z")
		p.expect("!(%s)", effect)
	}
	p.clickAt(p.pointIn("#track", 0.2))
	p.click("#node button")
	p.expect("%s.textContent.startsWith('crashed') && %s.disabled", element("#node p"), element("#node button"))
}
