package ui

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// tab is one in a browser. The object gossip in its page is that of app.js.
type tab struct {
	testing.TB
	ctx      context.Context
	options  Options
	server   string
	token    string       // as the beginning of a query
	refusals *atomic.Bool // see allowRefusals
}

// startBrowser skips the test where there is none.
func startBrowser(t testing.TB) context.Context {
	t.Helper()
	// The headless shell has no windows to draw, and needs half of the time. Debian's script around the browser comes
	// after the browser itself, because its options make the page slow.
	var path string
	for _, name := range []string{"/usr/lib/chromium/chromium-headless-shell", "/usr/lib/chromium/chromium",
		"chromium", "google-chrome"} {
		if found, err := exec.LookPath(name); err == nil && path == "" {
			path = found
		}
	}
	if path == "" {
		t.Skip("this test needs a browser, and neither chromium nor google-chrome is installed")
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.DisableGPU,
		chromedp.WindowSize(1280, 800), chromedp.StartTimeout(time.Minute))
	if os.Getuid() == 0 {
		options = append(options, chromedp.NoSandbox)
	}
	ctx, stop := chromedp.NewExecAllocator(context.Background(), options...)
	t.Cleanup(stop)
	ctx, closeBrowser := chromedp.NewContext(ctx)
	t.Cleanup(closeBrowser)
	require.NoError(t, chromedp.Do(ctx))
	return ctx
}

// newTab opens a tab, and serves the page. The test fails if the browser's console has anything to say.
func newTab(t testing.TB, ctx context.Context, o Options) tab {
	t.Helper()
	o.Page.Token = "secret"
	return newTabFor(t, ctx, o, NewHandler(o))
}

// newTabFor is newTab with another server.
func newTabFor(t testing.TB, ctx context.Context, o Options, handler http.Handler) tab {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	ctx, closeTab := chromedp.NewContext(ctx)
	t.Cleanup(closeTab)
	var mu sync.Mutex
	var console []string
	refusals := new(atomic.Bool)
	require.NoError(t, chromedp.Listen(ctx, func(event any) {
		mu.Lock()
		defer mu.Unlock()
		switch e := event.(type) {
		case *runtime.EventExceptionThrown:
			console = append(console, e.ExceptionDetails.Text+" "+e.ExceptionDetails.Exception.Description)
		case *runtime.EventConsoleAPICalled:
			console = append(console, string(e.Type))
		case *log.EventEntryAdded:
			if !refusals.Load() || !strings.Contains(e.Entry.Text, "status of 400") {
				console = append(console, e.Entry.Text+" "+e.Entry.URL)
			}
		}
	}))
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		assert.Empty(t, console, "the browser's console")
	})
	p := tab{t, ctx, o, server.URL, "token=" + o.Page.Token + "&", refusals}
	_, err := chromedp.Call(ctx, network.Disable, cdp.Empty{}) // its events cost time for each file of the page
	require.NoError(t, err)
	p.prefer("dark", "reduce")
	return p
}

// allowRefusals lets the browser's console report requests that the server refuses as invalid.
func (p tab) allowRefusals() { p.refusals.Store(true) }

// prefer sets the system's preferences for the color scheme and for motion. With "reduce", no run plays by itself.
func (p tab) prefer(scheme, motion string) {
	p.Helper()
	_, err := chromedp.Call(p.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{
			{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: motion},
		},
	})
	require.NoError(p, err)
}

// open shows the page with these settings, and waits until it has a run.
func (p tab) open(settings string) {
	p.Helper()
	p.do(chromedp.Navigate(p.server + "/?" + p.token + strings.ReplaceAll(settings, " ", "+")))
	p.wait("gossip.sides.length > 0 && !document.querySelector('#command:empty')")
}

func (p tab) press(keys string) {
	p.Helper()
	p.do(chromedp.KeyEvent(keys))
}

func (p tab) do(actions ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	require.NoError(p, chromedp.Do(ctx, actions...))
}

// wait waits until a condition in JavaScript is true. The timeout only ends a hang: under the race detector
// the server takes half a minute for a large run.
func (p tab) wait(condition string) {
	p.Helper()
	_, err := chromedp.Run(p.ctx, chromedp.Poll[bool](condition, chromedp.WithPollingTimeout(3*time.Minute)))
	require.NoError(p, err, condition)
}

func (p tab) text(selector string) string {
	p.Helper()
	return value[string](p, "document.querySelector('"+selector+"').textContent")
}

// value returns that of an expression in JavaScript.
func value[T any](p tab, expression string) T {
	p.Helper()
	result, err := chromedp.Run(p.ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	require.NoError(p, err, expression)
	return result
}
