package ui

import (
	"fmt"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// pickNodes clicks the nodes with some IDs.
func pickNodes(p tab, ids ...int) {
	p.Helper()
	for _, id := range ids {
		p.clickAt(nodePoint(p, 0, id-1))
	}
}

// finishRun waits until the run of a task has begun, and skips to its end.
func finishRun(p tab) {
	p.Helper()
	p.expect("/^(You chose|The solution is)/.test(%s.textContent)", element("#quiz-hint"))
	p.press(kb.End)
}

func attackTheHubs(p tab) {
	p.open("show=lesson&lesson=10&step=2")
	expectStep(p, "10", "Step 2 of 3")
	pickNodes(p, 4)
	assert.Equal(p, "Node 4 is the origin of the message. Choose other nodes.", p.text("#quiz-hint"))
	pickNodes(p, 2, 11, 18)
	finishRun(p)
	assert.Equal(p, "crash 2,11,18 at 0s", value[string](p, "gossip.settings.get('fault')"))
	assert.Equal(p, "15 of 57 live nodes", p.text(".count"))
	assert.Equal(p, "Coverage: 26%", p.text("#look .wrong h3"))
	assert.Contains(p, p.text("#look .wrong p"), "A better choice gives 23%.")
	assert.False(p, value[bool](p, element("#run-changed")+".checkVisibility()"), "the task has asked for the change")
	p.checkAccessibility()

	p.click("#try-again")
	p.expect("document.documentElement.matches('.picking') && !gossip.settings.has('fault')")
	assert.Equal(p, "0 of 3", p.text(".coverage"))
	p.expect("gossip.sides[0].view.height === stage.clientHeight") // the chart is gone
	pickNodes(p, 2, 11, 11, 6)
	assert.Equal(p, "2 of 3", p.text(".coverage"), "a second click takes a node back")
	pickNodes(p, 18)
	finishRun(p)
	assert.Equal(p, "Solved. Coverage: 23%", p.text("#look .right h3"))
	assert.Equal(p, "Next", p.text("#step-on"))
}

func chooseAnOrigin(p tab) {
	p.open("show=lesson&lesson=10&step=1")
	expectStep(p, "10", "Step 1 of 3")
	assert.Zero(p, value[int](p, "gossip.sides[0].view.count"), "no node has the message yet")
	p.checkAccessibility()
	pickNodes(p, 2)
	finishRun(p)
	assert.Equal(p, "Mean delivery time: 23.9 ms", p.text("#look .wrong h3"))

	p.press("s")
	link := p.text("#link")
	p.do(chromedp.Navigate(link))
	p.expect("%s?.textContent === 'Mean delivery time: 23.9 ms'", element("#look h3"))

	p.click("#step-on") // it reads "Show the answer"
	p.expect("%s.textContent === 'The solution is node 4.'", element("#quiz-hint"))
	p.press(kb.End)
	assert.Equal(p, "The solution. Mean delivery time: 21.53 ms", p.text("#look .right h3"))
	assert.Equal(p, []int{1, 3, 17}, value[[]int](p, "gossip.sides[0].view.pointed"), "the nodes of the explanation")
	assert.Contains(p, value[string](p, element("#try-it")+".href"), "from=4")
}

func doubleClickForTheAnswer(p tab) {
	p.open("show=lesson&lesson=1&step=1")
	expectStep(p, "1", "Step 1 of 4")
	p.doubleClickAt(p.pointIn("#step-on", 0.5))
	p.expect("%s && !document.documentElement.matches('.asking')", element("#answers .right"))
	assert.Equal(p, "1", value[string](p, "gossip.settings.get('step')"))
}

func solveASavedTask(p tab) {
	p.open("show=lesson&lesson=10&step=1")
	expectStep(p, "10", "Step 1 of 3")
	p.do(chromedp.Navigate("file://" + saveRun(p)))
	expectStep(p, "10", "Step 1 of 3")
	pickNodes(p, 2)
	finishRun(p)
	assert.Equal(p, "You chose node 2, but a saved page can play only the solution: node 4.", p.text("#quiz-hint"))
	assert.Equal(p, "The solution. Mean delivery time: 21.53 ms", p.text("#look .right h3"))
}

func drawMentionedMarks(p tab) {
	for _, test := range []struct {
		lesson, step, label string
		want                []string
	}{
		{"1", "intro-1", "Introduction 1 of 4", []string{"not reached", "first copy"}},
		{"1", "intro-3", "Introduction 3 of 4", []string{"not reached", "first copy", "duplicate"}},
		{"3", "1", "Step 1 of 3", []string{"not reached", "first copy", "request"}},
		{"4", "1", "Step 1 of 4", []string{"not reached", "crashed", "first copy"}},
		{"6", "1", "Step 1 of 3", []string{"not reached", "still spreading", "first copy"}},
	} {
		p.open(fmt.Sprintf("show=lesson&lesson=%s&step=%s", test.lesson, test.step))
		expectStep(p, test.lesson, test.label)
		assert.Equal(p, test.want, shownTexts(p, "#legend .marks li"), test)
	}
}

func writeMarkup(p tab) {
	p.open("show=lesson")
	const link = `<a href="%s" target="_blank" rel="noopener noreferrer">%s</a>`
	const pointer = `<span class="pointer" role="button" tabindex="0" data-nodes="1..3,9">`
	for text, want := range map[string]string{
		"a **hub**, *n* nodes":         "a <strong>hub</strong>, <em>n</em> nodes",
		"2*3*4 and 2 * 3 * 4, a * b*":  "2*3*4 and 2 * 3 * 4, a * b*",
		`\*not\* \[this](node:1)`:      "*not* [this](node:1)",
		"每个**节点**都":                    "每个<strong>节点</strong>都",
		"(*β*), “**é**”, *f*(x)":       "(<em>β</em>), “<strong>é</strong>”, <em>f</em>(x)",
		"**<img src=x>**":              "<strong>&lt;img src=x&gt;</strong>",
		"[x](javascript:alert(1))":     "[x](javascript:alert(1))",
		"[a](https://a.example/b_(c))": fmt.Sprintf(link, "https://a.example/b_(c)", "a"),
		"(see http://a.example).":      "(see " + fmt.Sprintf(link, "http://a.example", "http://a.example") + ").",
		"[the *hub*](node:1..3,9)":     pointer + "the <em>hub</em></span>",
	} {
		assert.Equal(p, want, paragraphHTML(p, text))
	}

	for _, formula := range []string{
		"β*S*(1-S)", "(1-p)*k*(n-1)", "n²*k*(n-1)", "µ*t*(1-p)", "𝛽*S*(1-S)", "x[i]*k*(n-1)", "|S|*k*(n-1)",
		"5%*n*(n-1)", "(1-p)**2 or (1-q)**(n-1)", "a *b*γ",
	} {
		assert.Equal(p, formula, paragraphHTML(p, formula))
	}

	for _, url := range []string{
		"https://a.example/b", "https://a.example/Erdős–Rényi_(model)", "https://a.example/?b[]=1", "http://[::1]:80/",
	} {
		for _, sentence := range []string{
			"“%s”.", "„%s“", "«%s»", "‘%s’", "[%s]", "%s—and", "%s– and", "%s…", "见%s。然后", "（%s）", "「%s」", "`%s`",
		} {
			want := fmt.Sprintf(sentence, fmt.Sprintf(link, url, url))
			assert.Equal(p, want, paragraphHTML(p, fmt.Sprintf(sentence, url)))
		}
	}
}

// paragraphHTML returns the HTML that the page makes of one paragraph of a lesson.
func paragraphHTML(p tab, text string) string {
	p.Helper()
	return value[string](p, fmt.Sprintf(
		"import('./lessons/text.js').then(({ paragraphs }) => paragraphs(%q)[0].innerHTML)", text))
}
