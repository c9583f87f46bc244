package ui

import (
	"encoding/json"
	"maps"
	"slices"
	"sync"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// auditScript runs in each document before the page's own scripts. It reports the controls that are visible,
// and those on which the mouse button goes down.
const auditScript = `{
  const controls = 'button, select, input, textarea, summary, a[href], [tabindex]:not(section), [role=button], ' +
    'figure canvas';
  // One handler serves all items of these, so one item is enough.
  const lists = '#answers, #sent, #all-settings .rows, #fault-list, #systems fieldset label, header :is(h1, nav), ' +
    '.histogram, #writes, #peers, #held';
  const reported = new Set();

  /**
   * @param {Element} control
   * @returns {string} a name that stays the same when the page creates the control again
   */
  function nameOf(control) {
    if (control.closest('.parameter')) { // they come from the catalog, and all work alike
      return 'parameter ' + control.type;
    }
    if (control.matches('.pointer')) { // they come from the texts of lessons, and all work alike
      return 'pointer';
    }
    if (control.id) {
      return '#' + control.id;
    }
    const label = control.closest(lists) ? ''
      : control.name || control.ariaLabel || control.title || control.textContent.trim();
    const parent = control.closest('[id]:not(fieldset), header, body');
    return [parent.id ? '#' + parent.id : parent.localName, control.localName, label].join(' ').trim();
  }

  /**
   * @param {Element} control
   * @param {boolean} operated
   * @returns {void}
   */
  function report(control, operated) {
    const { mode } = document.documentElement.dataset;
    const line = JSON.stringify({ mode, name: nameOf(control), operated });
    if (!reported.has(line)) {
      reported.add(line);
      reportControl(line);
    }
  }

  /** @returns {void} */
  function reportVisible() {
    for (const control of document.querySelectorAll(controls)) {
      if (control.checkVisibility({ visibilityProperty: true })) {
        report(control, false);
      }
    }
  }

  /**
   * @param {PointerEvent} event
   * @returns {void}
   */
  function reportOperated({ isTrusted, target }) {
    if (isTrusted && target.closest(controls)) {
      report(target.closest(controls), true);
    }
  }

  new MutationObserver(reportVisible).observe(document, {
    subtree: true, childList: true, attributeFilter: ['class', 'hidden', 'open', 'disabled', 'data-mode'],
  });
  addEventListener('toggle', reportVisible, true);
  addEventListener('pointerdown', reportOperated, true);
}`

// controlAudit finds the controls that the page showed in one mode and that a test did not operate.
type controlAudit struct {
	mu       sync.Mutex
	operated map[string]bool // has a key for each control that was visible
}

// auditControls starts an audit of a mode. Call it before the tab opens the page.
func auditControls(p tab, mode string) *controlAudit {
	p.Helper()
	audit := &controlAudit{operated: make(map[string]bool)}
	require.NoError(p, chromedp.Listen(p.ctx, func(event any) {
		call, ok := event.(*runtime.EventBindingCalled)
		if !ok {
			return
		}
		var report struct {
			Mode, Name string
			Operated   bool
		}
		if assert.NoError(p, json.Unmarshal([]byte(call.Payload), &report)) && report.Mode == mode {
			audit.mu.Lock()
			defer audit.mu.Unlock()
			audit.operated[report.Name] = audit.operated[report.Name] || report.Operated
		}
	}))
	_, err := chromedp.Call(p.ctx, runtime.AddBinding, runtime.AddBindingParams{Name: "reportControl"})
	require.NoError(p, err)
	_, err = chromedp.Call(p.ctx, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: auditScript})
	require.NoError(p, err)
	return audit
}

// check fails the test for each control that was visible and never got a mouse event.
func (a *controlAudit) check(p tab) {
	p.Helper()
	a.mu.Lock()
	defer a.mu.Unlock()
	names := slices.Sorted(maps.Keys(a.operated))
	require.NotEmpty(p, names, "the page reported no controls")
	p.Logf("the page showed %d controls: %q", len(names), names)
	for _, name := range names {
		assert.True(p, a.operated[name], "the test never operates %q: click it and check its effect", name)
	}
}
