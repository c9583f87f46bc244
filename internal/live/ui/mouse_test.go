package ui

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// The methods in this file operate a tab by mouse events at coordinates of the window. The browser decides
// which element gets an event, so a control that another element covers does not react.

// effectTimeout is how long a control may take to have its effect.
const effectTimeout = 45 * time.Second

// point is a position in the window, in CSS pixels.
type point struct{ X, Y float64 }

// element returns the JavaScript expression for the first element that matches a selector.
func element(selector string) string {
	return fmt.Sprintf("document.querySelector(%q)", selector)
}

// expect waits until a condition in JavaScript is true. It is for small runs, and fails sooner than wait.
func (p tab) expect(format string, args ...any) {
	p.Helper()
	condition := fmt.Sprintf(format, args...)
	_, err := chromedp.Run(p.ctx, chromedp.Poll[bool]("!!("+condition+")",
		chromedp.WithPollingTimeout(effectTimeout)))
	if err != nil {
		require.NoError(p, err, "%s\nthe page's last error: %s", condition, p.text("#error"))
	}
}

// pointIn waits until an element is visible, and scrolls to it. It returns the point at half of its height and
// at a fraction of its width. It also waits while the element is in a busy region, where it may still move.
func (p tab) pointIn(selector string, fraction float64) point {
	p.Helper()
	p.expect("%[1]s?.checkVisibility({ visibilityProperty: true }) && !%[1]s.closest('[aria-busy=true]')",
		element(selector))
	return value[point](p, fmt.Sprintf(`{
		const target = %s;
		target.scrollIntoView({ block: 'nearest' });
		const { x, y, width, height } = target.getBoundingClientRect();
		({ X: x + %v * width, Y: y + height / 2 });
	}`, element(selector), fraction))
}

func (p tab) mouse(event input.DispatchMouseEventParams, at point) {
	p.Helper()
	event.X, event.Y = at.X, at.Y
	_, err := chromedp.Call(p.ctx, input.DispatchMouseEvent, event)
	require.NoError(p, err)
}

// leftButton returns an event of the left button. clicks is 2 for the second half of a double click.
func leftButton(kind input.DispatchMouseEventType, clicks int64) input.DispatchMouseEventParams {
	event := input.DispatchMouseEventParams{Type: kind, Button: input.MouseButtonLeft, ClickCount: clicks}
	if kind != input.DispatchMouseEventTypeMouseReleased {
		event.Buttons = 1
	}
	return event
}

func (p tab) hover(at point) {
	p.Helper()
	p.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseMoved}, at)
}

func (p tab) mouseDown(at point) {
	p.Helper()
	p.mouse(leftButton(input.DispatchMouseEventTypeMousePressed, 1), at)
}

// dragTo moves the mouse while its button is down.
func (p tab) dragTo(at point) {
	p.Helper()
	p.mouse(leftButton(input.DispatchMouseEventTypeMouseMoved, 0), at)
}

func (p tab) mouseUp(at point) {
	p.Helper()
	p.mouse(leftButton(input.DispatchMouseEventTypeMouseReleased, 1), at)
}

func (p tab) clickAt(at point) {
	p.Helper()
	p.mouseDown(at)
	p.mouseUp(at)
}

func (p tab) doubleClickAt(at point) {
	p.Helper()
	p.clickAt(at)
	p.mouse(leftButton(input.DispatchMouseEventTypeMousePressed, 2), at)
	p.mouse(leftButton(input.DispatchMouseEventTypeMouseReleased, 2), at)
}

func (p tab) drag(from, to point) {
	p.Helper()
	p.mouseDown(from)
	p.dragTo(to)
	p.mouseUp(to)
}

// turnWheel scrolls down by a number of pixels, or up if that is negative.
func (p tab) turnWheel(at point, pixels float64) {
	p.Helper()
	p.mouse(input.DispatchMouseEventParams{
		Type:   input.DispatchMouseEventTypeMouseWheel,
		DeltaX: 0.001, // the browser requires this field, and cdproto omits a zero
		DeltaY: pixels,
	}, at)
}

// click clicks the middle of an element.
func (p tab) click(selector string) {
	p.Helper()
	p.clickAt(p.pointIn(selector, 0.5))
}

// fill clicks a text field, and types a text in place of its content.
func (p tab) fill(selector, text string) {
	p.Helper()
	p.click(selector)
	p.expect("document.activeElement === %s", element(selector))
	p.do(chromedp.KeyEvent("a", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	p.press(text)
}

// slide clicks a slider where its thumb is at a fraction of its range.
func (p tab) slide(selector string, fraction float64) {
	p.Helper()
	const thumb = 16 // pixels
	at := p.pointIn(selector, fraction)
	at.X += thumb * (0.5 - fraction)
	p.clickAt(at)
}

// pick opens a menu by a click, and chooses the option with this text. The list of an unstyled select is a window
// of its own that Input.dispatchMouseEvent does not reach, so there the option is chosen by keys.
func (p tab) pick(selector, option string) {
	p.Helper()
	options := "[..." + element(selector) + ".options].filter((o) => !o.hidden).map((o) => o.text)"
	index := slices.Index(value[[]string](p, options), option)
	require.GreaterOrEqual(p, index, 0, "%s has no option %q", selector, option)
	p.click(selector)
	p.expect("%s.matches(':open')", element(selector))
	if value[bool](p, "getComputedStyle("+element(selector)+").appearance === 'base-select'") {
		p.click(fmt.Sprintf("%s > option:nth-of-type(%d)", selector, index+1))
		p.expect("!document.activeElement.closest('select')")
		return
	}
	p.press(kb.Home + strings.Repeat(kb.ArrowDown, index))
	// Without the character event of kb.Enter, which would go to the page and open the list again.
	_, err := chromedp.Call(p.ctx, input.DispatchKeyEvent, input.DispatchKeyEventParams{
		Type: input.DispatchKeyEventTypeRawKeyDown, Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: 13,
	})
	require.NoError(p, err)
}

// download clicks an element, and returns the path of the file that the browser saves then.
func (p tab) download(selector, name string) string {
	p.Helper()
	dir, events := p.TempDir(), true
	_, err := chromedp.Call(p.ctx, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir, EventsEnabled: &events,
	})
	require.NoError(p, err)
	ctx, cancel := context.WithTimeout(p.ctx, effectTimeout)
	defer cancel()
	downloads := chromedp.Events(ctx, browser.DownloadProgress)
	p.click(selector)
	for event, err := range downloads {
		require.NoError(p, err, "%s saves nothing", selector)
		if event.State == browser.DownloadProgressStateCompleted {
			break
		}
	}
	return filepath.Join(dir, name)
}
