package ui

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/internal/web"
)

const sitePath = "/a course/gossip"

// TestLongTheSite serves what make site writes as plain files, below a path. The tab fails the test for a missing file.
func TestLongTheSite(t *testing.T) {
	testenv.Long(t)
	ctx, dir := startBrowser(t), t.TempDir()
	lessons := filepath.Join(dir, web.SiteLessons)
	require.NoError(t, os.Mkdir(lessons, 0o700))
	writeSmallLesson(t, filepath.Join(lessons, "my line.toml"), "topology=line&num-nodes=3", "topology=file line.txt")
	require.NoError(t, os.WriteFile(filepath.Join(lessons, "line.txt"), []byte("1 2\n2 3\n"), 0o600))
	testenv.DependOnSources(t)
	out, err := exec.CommandContext(t.Context(), "make", "-C", "../../..", "site", "SITE="+dir).CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.FileExists(t, filepath.Join(dir, ".nojekyll"))
	simulator, err := os.ReadFile(filepath.Join(dir, "worker", "simulator.wasm.gz"))
	require.NoError(t, err)

	files, mayLoad := http.StripPrefix(sitePath, http.FileServer(http.Dir(dir))), make(chan struct{})
	p := newTabFor(t, ctx, Options{}, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodGet, r.Method, r.URL)
		if strings.HasSuffix(r.URL.Path, ".wasm.gz") {
			w.Header().Set("Content-Length", strconv.Itoa(len(simulator)))
			assert.NoError(t, http.NewResponseController(w).Flush())
			select {
			case <-mayLoad:
				_, _ = w.Write(simulator) // the tab may have left the page
			case <-r.Context().Done():
			}
			return
		}
		w.Header().Set("Content-Security-Policy", // the browser's console reports a request to another server
			"default-src 'self' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'")
		files.ServeHTTP(w, r)
	}))
	p.server, p.token = p.server+sitePath, ""

	waitForTheSimulator(p, len(simulator))

	p.prefer("dark", "no-preference")
	p.open("")
	p.expect("gossip.player.playing && gossip.player.played > 0.35 && " +
		"document.documentElement.matches('.loading-simulator')")
	assert.Empty(t, shownTexts(p, "a[href*=network]"), "a site has no live network")
	assert.Equal(p, "Take the lessons", p.text("#ways > :first-child b"))
	close(mayLoad)
	p.press("n")
	p.wait("gossip.sides[0].data.messages[0].origin === 1")
	p.prefer("dark", "reduce")

	takeATeachersLesson(p)
	walkTheHistory(p)
	makeTheSameRuns(p)
	experimentInTheSite(p)

	p.do(chromedp.Navigate(p.server + "/?show=network")) // the site has no link to it, but older links lead there
	p.expect("document.querySelector('#elsewhere')?.textContent.includes('gossip start-network')")
	p.checkAccessibility()
}

// waitForTheSimulator opens the modes that need the simulator, while its download does not end.
func waitForTheSimulator(p tab, sizeBytes int) {
	for _, mode := range []string{"lesson&lesson=4", "simulation", "systems"} {
		p.do(chromedp.Navigate(p.server + "/?show=" + mode))
		expectText(p, "#busy", fmt.Sprintf("Loading the simulator (%.1f MB) …", float64(sizeBytes)/1e6))

		middle := p.pointIn("#busy", 0.5)
		assert.InDelta(p, value[float64](p, "innerWidth / 2"), middle.X, 10, mode)
		assert.InDelta(p, value[float64](p, "innerHeight / 2"), middle.Y, 10, mode)
		assert.Empty(p, value[[]string](p, "[...document.querySelectorAll('main :is(button, input, select)')]"+
			".filter((control) => control.checkVisibility({ visibilityProperty: true })).map(({ id }) => id)"), mode)
	}
}

func takeATeachersLesson(p tab) {
	p.open("show=lesson")
	expectStep(p, "1", "Introduction 1 of 4")
	p.click("#all-lessons")
	p.click("#lessons [value='my line.toml']")
	expectStep(p, "my line.toml", "Step 1 of 2")
	p.click("#step-on")
	expectStep(p, "my line.toml", "Step 2 of 2")
	p.click("#answers button:last-child")
	p.press(kb.End)
	assert.Equal(p, "3 of 3 nodes", p.text(".count"), "the graph file beside the lesson")
	assert.Contains(p, p.text("#answers .right"), "Your answer: correct")
	p.click("#step-on")
	expectStep(p, "my line.toml", "Finished")
	p.click("#all-lessons")
	p.click("#lessons [value='6']")
	expectStep(p, "6", "Step 1 of 3")
	p.click("#step-on")
	assert.Equal(p, "170 of 200 nodes", p.text(".count"), "as the lesson says")
}

func makeTheSameRuns(p tab) {
	for _, query := range []string{
		"topology=powerlaw&num-nodes=60&protocol=rumor&loss=0.1&latency=exp:10ms",
		"preset=ethereum&num-nodes=40&latency=world",
		"preset=bitcoin&num-nodes=150",
		"topology=random 3&num-nodes=16&protocol=pushsum&until=2s",
		"topology=circular&num-nodes=12&protocol=hybrid&membership=phi&fault=crash 5 at 1s",
		"preset=consul-lan&num-nodes=16&messages=0&fault=crash 8 at 2s&loss=0.1",
	} {
		query = strings.ReplaceAll(query, " ", "+") + "&seed=1"
		for _, route := range []string{"/run", "/measure"} {
			native := post(p, Options{}, route, query)
			require.Equal(p, http.StatusOK, native.Code, native.Body)
			assert.JSONEq(p, native.Body.String(), value[string](p,
				fmt.Sprintf("gossip.ask(%q, new URLSearchParams(%q)).then(JSON.stringify)", route, query)), query)
		}
	}
}

func experimentInTheSite(p tab) {
	p.open(smallRun)
	assert.NotContains(p, p.text("#field-against"), "Real processes")
	graph := filepath.Join(p.TempDir(), "my graph.txt")
	require.NoError(p, os.WriteFile(graph, []byte("1 2\n2 3\n3 4\n"), 0o600))
	p.do(chromedp.SetUploadFiles(chromedp.CSS("#graph-file"), []string{graph}))
	p.expectRun("file 'my graph.txt'", "run.ids.length === 4")

	// The first run would take a minute. The second one replaces it and its worker, and still has the file.
	assert.Equal(p, "undefined true 1", value[string](p, `(async () => {
		const [dropped, { postMessage }] = [String(gossip.settings), Worker.prototype];
		const { promise: hasBegun, resolve } = Promise.withResolvers();
		let newWorkers = 0;
		Worker.prototype.postMessage = function (message) {
			newWorkers += message instanceof WebAssembly.Module;
			postMessage.call(this, message);
			if (message.path === '/run') resolve();
		};
		const first = gossip.load('topology=line&membership=swim&num-nodes=400&messages=0&until=10h');
		await hasBegun;
		const second = await gossip.load(dropped + '&from=2');
		return [String(await first), second, newWorkers].join(' ');
	})()`))
	assert.False(p, value[bool](p, "gossip.load('topology=moebius')"))
	assert.Contains(p, p.text("#error"), "moebius")
	p.click("#error")
}
