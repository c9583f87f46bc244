package ui

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web"
	"gossip/internal/web/lesson"
	"gossip/internal/web/recording"
)

// testLessons takes lessons as a student does.
func testLessons(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, Options{})
	for name, test := range map[string]func(tab){
		"by keyboard":              takeALessonByKeyboard,
		"on a phone":               takeALessonOnAPhone,
		"conflicting writes merge": mergeWrites,
		"a false suspicion":        restOnAFalseSuspicion,
		"the moment of an answer":  lookAtTheDifference,
		"in a saved page":          takeASavedLesson,
		"back and forward":         walkTheHistory,
		"a double click":           doubleClickForTheAnswer,
		"a task with an origin":    chooseAnOrigin,
		"a task in a saved page":   solveASavedTask,
		"only mentioned marks":     drawMentionedMarks,
		"markup stays text":        writeMarkup,
	} {
		t.Run(name, func(t *testing.T) {
			own := p
			own.TB = t
			test(own)
		})
	}
	t.Run("from a file", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "lesson.toml")
		writeSmallLesson(t, path, "A line.", "<b>A</b> line.")
		file, err := lesson.Open(t.Context(), path, recording.Recorder{})
		require.NoError(t, err)
		own := newTab(t, ctx, Options{Page: web.Options{Lesson: file}})
		takeALessonFromAFile(own)
		compareDefaults(own)
		reloadABrokenLesson(own, path)
	})
}

// expectStep waits until the page shows a step, such as "Step 2 of 4".
func expectStep(p tab, lesson, label string) {
	p.Helper()
	p.expect("gossip.settings.get('lesson') === %q && window.step?.textContent === %q", lesson, label)
}

func takeALessonByKeyboard(p tab) {
	first := readLessons(p, p.options)[3].Steps[0]
	const focus = "document.activeElement.id"
	p.open("show=lesson&lesson=4")
	expectStep(p, "4", "Step 1 of 4")
	p.do(chromedp.Focus(chromedp.CSS("#all-lessons")))
	assert.Equal(p, first.Titles[0], p.text(".title"))
	require.False(p, value[bool](p, "charts.checkVisibility()"), "they would tell the answer")

	p.press(kb.Tab + kb.Tab + kb.Enter) // past the pointer at node 1
	p.wait("gossip.player.playing && gossip.player.t > 0")
	assert.Equal(p, "step-on", value[string](p, focus))
	p.press(kb.End)
	assert.Equal(p, first.Answers[0].Text+"Your answer: wrong", p.text("#answers .wrong"))
	assert.Equal(p, first.Answers[first.Right-1].Text+"Correct", p.text("#answers .right"))
	assert.Equal(p, first.Answers[0].Why, p.text("[role=status] .wrong p"))
	assert.Equal(p, first.Look, p.text("[role=status] .right p"))
	assert.Equal(p, "Next", p.text("#step-on.primary"))

	p.press(kb.Enter)
	expectStep(p, "4", "Step 2 of 4")
	assert.Equal(p, "lesson-heading", value[string](p, focus))
	p.press(kb.Tab + kb.Tab + kb.Enter + kb.End)
	assert.Contains(p, p.text("#answers .right"), "Your answer: correct")
	assert.False(p, value[bool](p, element(".wrong")+" !== null"))
	p.press(kb.Enter)
	expectStep(p, "4", "Step 3 of 4")
	p.press(kb.End + kb.Tab + kb.Tab + kb.Tab + kb.Tab + kb.Tab + kb.Enter) // past the answers, Back and the link
	expectStep(p, "4", "Step 4 of 4")
	p.press("nnk" + "nnnnnk" + strings.Repeat("n", 13) + "k") // the nodes 2, 5 and 13
	finishRun(p)
	assert.Equal(p, "Solved. Coverage: 8%", p.text("#look h3"))
	p.click("#step-on")
	expectStep(p, "4", "Finished")
	assert.Contains(p, p.text("#lesson-text"), "Correct predictions: 1 of 2.")
	p.do(chromedp.Reload())
	expectStep(p, "4", "Finished")
	assert.Contains(p, p.text("#lesson-text"), "Correct predictions: 1 of 2.", "after a reload")
	p.click("#step-on")
	expectStep(p, "5", "Step 1 of 3")
}

// walkTheHistory uses the browser's back and forward buttons. Each step is one entry, whatever is done in it.
func walkTheHistory(p tab) {
	back := func() { value[bool](p, "history.back() ?? true") }
	forward := func() { value[bool](p, "history.forward() ?? true") }

	p.open("show=lesson&lesson=10&step=1")
	expectStep(p, "10", "Step 1 of 3")
	p.click("#all-lessons")
	p.click("#lessons [value='1']")
	expectStep(p, "1", "Introduction 1 of 4")
	p.click("#step-on")
	expectStep(p, "1", "Introduction 2 of 4")
	p.press("nnk") // crashes node 2
	p.expect("%s.checkVisibility()", element("#run-changed"))

	back()
	expectStep(p, "1", "Introduction 1 of 4")
	back()
	expectStep(p, "10", "Step 1 of 3")
	pickNodes(p, 2)
	finishRun(p)

	forward()
	expectStep(p, "1", "Introduction 1 of 4")
	assert.False(p, value[bool](p, "quiz.checkVisibility()"), "the task is gone")
	forward()
	expectStep(p, "1", "Introduction 2 of 4")
	assert.False(p, value[bool](p, "gossip.settings.has('fault')"), "a step starts as the lesson has it")
}

func takeALessonOnAPhone(p tab) {
	p = newTab(p.TB, p.ctx, Options{}) // a reset would leave the shared tab narrow for the tests that follow
	p.do(chromedp.EmulateViewport(390, 844))
	inView := func(selector string) string {
		return fmt.Sprintf("(({ top, bottom }) => top > -1 && bottom < innerHeight + 1)(%s.getBoundingClientRect())",
			element(selector))
	}
	p.open("show=lesson&lesson=1&step=2")
	expectStep(p, "1", "Step 2 of 4")
	assert.Equal(p, readLessons(p, p.options)[0].Steps[1].Question, p.text("#question"))
	p.click("#answers button")
	p.expect("%s && %s", inView("#stage"), inView("#question"))
	assert.Contains(p, p.text("#quiz-hint"), "Watch the run")
	p.press(kb.End)
	p.expect("%s", inView("#look .wrong h3"))
	p.checkAccessibility()
	p.click("#step-on")
	expectStep(p, "1", "Step 3 of 4")
	p.expect("%s", inView("#lesson-heading"))
}

func takeALessonFromAFile(p tab) {
	p.prefer("dark", "no-preference")
	p.open("show=lesson")
	expectStep(p, "1", "Introduction 1 of 4") // a teacher's lesson is not where a beginner starts
	p.open("show=lesson&lesson=file")
	expectStep(p, "file", "Step 1 of 2")
	p.expect("gossip.player.playing && gossip.player.t > 0") // a step without a question plays by itself
	assert.Equal(p, "<b>A</b> line.", p.text("#lesson-text"))
	p.click("#step-on")
	expectStep(p, "file", "Step 2 of 2")
	assert.False(p, value[bool](p, "gossip.player.playing"), "a question waits for the prediction")
	p.click("#step-on")
	p.click("#step-on")
	expectStep(p, "file", "Finished")
	assert.False(p, value[bool](p, element("#step-on")+".checkVisibility()"), "no lesson follows")
	p.checkAccessibility()
}

func reloadABrokenLesson(p tab, path string) {
	writeSmallLesson(p, path, "right", "rihgt")
	p.allowRefusals()
	p.do(chromedp.Reload())
	p.expect("%s?.checkVisibility()", element("#lesson-failure"))
	assert.Contains(p, p.text("#lesson-failure"), `step 2: unknown key "rihgt"`)
	assert.Contains(p, p.text("#lesson-failure"), "did you mean right?")
}

// compareDefaults requires that the server, which checks the runs of a lesson, has the defaults of the page.
func compareDefaults(p tab) {
	for _, query := range []string{"", "preset=ethereum", "preset=cassandra", "membership=phi", "membership=swim"} {
		settings := lesson.ParseQuery(query)
		lesson.AddPageDefaults(settings)
		assert.Equal(p, settings, lesson.ParseQuery(value[string](p, fmt.Sprintf(
			"import('./experiment/settings.js').then(({ withDefaults }) => String(withDefaults(%q)))", query))), query)
	}
}

func restOnAFalseSuspicion(p tab) {
	p.open("show=lesson&lesson=8&step=2")
	expectStep(p, "8", "Step 2 of 4")
	assert.Equal(p, "0,6,true,1,6,true,2,6,true,3,6,true",
		value[string](p, "String(gossip.sides[1].recording.brokenLinks(0))"), "while one predicts")
	p.click("#step-on")
	captions := strings.ReplaceAll(strings.Join(shownTexts(p, "figcaption"), " | "), "\u00a0", " ")
	assert.Regexp(p, `11 of 11 other nodes suspect node 7, which is alive +\| .*0 falsesuspicions, although \d`,
		captions)
	assert.Equal(p, []string{"Links down at 0.0 ms", "Node 7 suspected at 1.55 s", "Refuted at 2.14 s"},
		shownTexts(p, ".side-row:first-child li"), "both are about node 7")
	p.press(kb.End)
	assert.Equal(p, "6 false", p.text(".coverage"))
}

func lookAtTheDifference(p tab) {
	p.open("show=lesson&lesson=11&step=1")
	expectStep(p, "11", "Step 1 of 4")
	p.click("#step-on")
	assert.Equal(p, "round 15", p.text("#clock b"))
	assert.Equal(p, []string{"±0.15", "±8.2"}, shownTexts(p, ".coverage"))

	const captionHeight = "gossip.sides[0].caption.offsetHeight"
	height := value[int](p, captionHeight)
	p.press(kb.End)
	assert.Equal(p, "round 194", p.text("#clock b"), "the student can leave that moment")
	assert.Equal(p, "This run ended in round 15", p.text("figure:first-of-type .outcome"))
	assert.Empty(p, strings.TrimSpace(p.text("figure:last-of-type .outcome")))
	assert.Equal(p, height, value[int](p, captionHeight), "or the network would move")

	p.open("show=lesson&lesson=1&step=2")
	expectStep(p, "1", "Step 2 of 4")
	p.click("#step-on")
	assert.Equal(p, "62.3 ms", p.text("#clock b"))
	assert.Equal(p, []string{"5 of 32 nodes", "32 of 32 nodes"}, shownTexts(p, ".count"))
}

func takeASavedLesson(p tab) {
	p.open("show=lesson&lesson=4&step=2")
	expectStep(p, "4", "Step 2 of 4")
	p.do(chromedp.Navigate("file://" + saveRun(p)))
	expectStep(p, "4", "Step 2 of 4")
	assert.Equal(p, readLessons(p, p.options)[3].Steps[1].Question, p.text("#question"))
	assert.NotContains(p, shownTexts(p, ".side-row b"), "All reached", "it would tell the answer")
	p.click("#step-on")
	p.expect("%s", element("#answers .right"))
	p.click("#step-on")
	expectStep(p, "4", "Step 3 of 4")
}

func mergeWrites(p tab) {
	p.open("show=lesson&lesson=7&step=2")
	p.wait("gossip.sides[0].recording.hasKeys")
	holders := func(t int) []int {
		return value[[]int](p, fmt.Sprintf("[0, 1].map((i) => gossip.sides[0].recording.holders(%d, i))", t))
	}
	assert.Equal(p, []int{50, 50}, holders(990_000), "each half has its own")
	assert.Equal(p, []int{0, 100}, holders(5_000_000))
	p.press(kb.End)
	assert.Equal(p, "100 of 100 nodes", p.text(".count"))
	assert.Equal(p, "drink = tea\ndrink = coffee",
		value[string](p, `document.querySelector(".values").innerText`))
}

func operateLesson(p tab) {
	const isAnswered = "document.querySelector('#answers .right') !== null && charts.checkVisibility()"
	p.do(chromedp.EmulateViewport(1280, 800)) // the results fit below the picture, so nothing scrolls
	p.open("show=lesson&lesson=1&step=1")
	expectStep(p, "1", "Step 1 of 4")
	p.click("#lesson-heading") // it takes the focus, so the audit counts it as a control
	p.click("#question .pointer")
	p.expect("String(gossip.sides[0].view.pointed) === '15'")
	answerQuestion(p, isAnswered)
	useCommonControls(p)
	saveRun(p)
	crashChosenNode(p)
	assert.Equal(p, "Line", p.text(".title"), "after a crash")
	p.click("#close-node")
	p.expect("gossip.chosen === -1 && !selection.checkVisibility()")
	p.click("#restore-run")
	p.expect("!gossip.settings.has('fault') && !%s.checkVisibility()", element("#run-changed"))

	attackTheHubs(p)

	switchMode(p, "lesson")
	readIntroduction(p)
	p.click("#all-lessons")
	p.checkAccessibility()
	p.click("#lessons [value='4']")
	expectStep(p, "4", "Step 1 of 4")
	assert.False(p, value[bool](p, isAnswered), "a new step")
	requireSpacePlays(p)
	p.click("#step-on") // it reads "Show the answer"
	p.expect("%s", isAnswered)
	follow(p, "#try-it", "simulation")
	assert.Equal(p, "crash 50% at 1ms", value[string](p, "gossip.settings.get('fault')"))
}

func readIntroduction(p tab) {
	expectStep(p, "1", "Introduction 1 of 4")
	assert.False(p, value[bool](p, "quiz.checkVisibility() || gossip.player.playing"), "with reduced motion")
	assert.False(p, value[bool](p, element("#step-back")+".checkVisibility()"), "nothing is before it")
	p.click("#step-on")
	expectStep(p, "1", "Introduction 2 of 4")
	assert.Contains(p, value[string](p, "location.search"), "lesson=1&step=intro-2&")
	p.click("#step-back")
	expectStep(p, "1", "Introduction 1 of 4")
}

// answerQuestion predicts wrongly in the first step of the first lesson, and then asks about another answer.
func answerQuestion(p tab, isAnswered string) {
	answers := readLessons(p, p.options)[0].Steps[0].Answers
	p.click("#answers > :nth-child(2)")
	p.expect("gossip.player.playing && gossip.player.t > 0 && answers.children[1].ariaPressed === 'true'")
	p.click("#play")
	middle := p.pointIn("#track", 0.5)
	p.clickAt(middle)
	requireTimeAt(p, middle)
	assert.False(p, value[bool](p, isAnswered), "before the end")
	p.drag(middle, p.pointIn("#clock", 0.5))
	p.expect("%s", isAnswered)
	assert.Equal(p, answers[1].Why, p.text("#look .wrong p"))
	p.click("#answers > :nth-child(1)")
	assert.Equal(p, answers[0].Why, p.text("#look .wrong p"))
}

// readLessons returns the lessons as the page gets them.
func readLessons(t testing.TB, o Options) (lessons []lesson.Lesson) {
	t.Helper()
	reply := post(t, o, "/lessons", "")
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &lessons))
	require.NotEmpty(t, lessons)
	return lessons
}

// writeSmallLesson writes a lesson of two steps, with one text replaced.
func writeSmallLesson(t testing.TB, path, from, to string) {
	t.Helper()
	content, err := os.ReadFile("../../web/lesson/testdata/small.toml")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, []byte(strings.Replace(string(content), from, to, 1)), 0o600))
}
