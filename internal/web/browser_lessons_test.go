package web

import (
	"context"
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// testLessons takes lessons as a student does.
func testLessons(t *testing.T, ctx context.Context) {
	t.Run("a lesson", func(t *testing.T) { takeALesson(newTab(t, ctx, Options{Token: "secret"})) })
	t.Run("conflicting writes merge", func(t *testing.T) { mergeWrites(newTab(t, ctx, Options{Token: "secret"})) })
}

func takeALesson(p tab) {
	p.open("show=lesson&lesson=4")
	for _, step := range readLessons(p)[3].Steps {
		p.wait("question.textContent === " + strconv.Quote(step.Question))
		require.False(p, value[bool](p, "charts.clientHeight > 0"), "they would tell the answer")
		p.do(chromedp.Click(chromedp.CSS("#answers button")))
		p.wait("gossip.player.playing && gossip.player.t > 0")
		p.press(kb.End)
		assert.Equal(p, step.Answers[step.Right-1].Text, p.text("#answers .right"))
		assert.NotEmpty(p, p.text("#look"))
		p.do(chromedp.Click(chromedp.CSS("#step-on")))
	}
	const place = "`lesson ${lessons.value}, step ${step.textContent}` === "
	p.wait(place + "'lesson 5, step 1 of 3'")
	p.do(chromedp.Click(chromedp.CSS("#step-back")))
	p.wait(place + "'lesson 4, step 3 of 3'")
	p.do(chromedp.Reload())
	p.wait(place + "'lesson 4, step 3 of 3'")
	p.open("show=lesson")
	p.wait(place + "'lesson 1, step 1 of 4'")
	assert.True(p, value[bool](p, "document.querySelector('#step-back').hidden"), "nothing is before it")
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
	lessons := readLessons(p)
	isAt := func(lesson, step int) {
		p.Helper()
		p.expect("question.textContent === %q && location.search.includes('lesson=%d&step=%d')",
			lessons[lesson-1].Steps[step-1].Question, lesson, step)
	}
	const isAnswered = "document.querySelector('#answers .right') !== null && charts.clientHeight > 0"
	p.open("show=lesson")
	isAt(1, 1)
	p.click("#answers :nth-child(2)")
	p.expect("gossip.player.playing && gossip.player.t > 0 && answers.children[1].matches('.chosen')")
	p.click("#play")
	middle := p.pointIn("#track", 0.5)
	p.clickAt(middle)
	requireTimeAt(p, middle)
	assert.False(p, value[bool](p, isAnswered), "before the end")
	p.drag(middle, p.pointIn("#clock", 0.5))
	p.expect(isAnswered)
	useCommonControls(p)
	saveRun(p)
	crashChosenNode(p)

	p.click("#step-on")
	isAt(1, 2)
	assert.False(p, value[bool](p, isAnswered), "a new step")
	p.click("#step-on") // now it reads "show the answer"
	p.expect(isAnswered)
	p.click("#step-back")
	isAt(1, 1)
	p.pick("#lessons", "4. "+lessons[3].Title)
	isAt(4, 1)
	requireSpacePlays(p)
	switchMode(p, "simulation")
}
