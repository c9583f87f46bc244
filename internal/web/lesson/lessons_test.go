package lesson

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// readLessons returns the lessons as the page gets them.
func readLessons(t testing.TB, own *File) []Lesson {
	t.Helper()
	lessons, err := List(t.Context(), own)
	require.NoError(t, err)
	require.NotEmpty(t, lessons)
	return lessons
}

// TestLessonsTellTheTruth makes the runs of all lessons. The right answer must be right in the run that
// students see and in the mean of 20, the others in neither, and the figures in the text must be those of the
// run.
func TestLessonsTellTheTruth(t *testing.T) {
	for _, lesson := range testenv.Sample(6, readLessons(t, nil)) {
		t.Run(lesson.Title, func(t *testing.T) {
			t.Parallel()
			for _, step := range lesson.allSteps() {
				settings := ParseQuery(step.Settings)
				require.True(t, settings.Has("seed"), "each student must see the same: %s", step.Settings)
				if step.hasTask() {
					settings = step.withPicks(step.Solution)
				}
				runs := 20
				if len(step.Answers) == 0 {
					runs = 1
				}
				shown, mean, err := measureSides(t.Context(), form.Sides(settings), runs)
				require.NoError(t, err, step.Heading)
				assert.NoError(t, step.checkConditions(shown), step.Heading)
				assert.NoError(t, step.checkAnswerConditions(mean), "%s, in the mean", step.Heading)
			}
		})
	}
}

// At that moment, one side has just finished, and the other has not.
func TestAnAnswerShowsAMomentAtWhichTheSidesDiffer(t *testing.T) {
	for _, lesson := range readLessons(t, nil) {
		for _, step := range lesson.allSteps() {
			if step.LookAt == nil {
				continue
			}

			var ends []float64
			for _, side := range form.Sides(ParseQuery(step.Settings)) {
				outcome, err := recording.Recorder{}.Measure(t.Context(), side)
				require.NoError(t, err)

				metrics := outcome.Metrics
				ends = append(ends, cmp.Or(metrics["t_last"], metrics["t_agree"], metrics["rounds"]))
			}

			assert.GreaterOrEqual(t, *step.LookAt, slices.Min(ends), step.Heading)
			assert.InEpsilon(t, slices.Min(ends), *step.LookAt, 0.01, step.Heading)
			assert.Less(t, *step.LookAt, slices.Max(ends), step.Heading)
		}
	}
}

// TestLongSolutionsAreTheBest compares the solution of each task with all choices that differ from it in one node.
func TestLongSolutionsAreTheBest(t *testing.T) {
	testenv.Long(t)
	for _, lesson := range readLessons(t, nil) {
		for _, step := range lesson.allSteps() {
			if !step.hasTask() {
				continue
			}
			require.NoError(t, step.prepare(t.Context(), "", recording.Recorder{}), step.Heading)
			require.True(t, step.Target.IsLowest, "this test knows no other goal")

			result := func(picks []int) float64 {
				outcome, err := recording.Recorder{}.Measure(t.Context(), step.withPicks(picks))
				require.NoError(t, err)
				return outcome.Metrics[step.Target.Metric]
			}
			best := result(step.Solution)
			settings := ParseQuery(step.Settings)
			n, _ := strconv.Atoi(settings.Get("num-nodes"))
			for id := 1; id <= n; id++ {
				isOrigin := step.Target.Metric == "coverage" && strconv.Itoa(id) == cmp.Or(settings.Get("from"), "1")
				if isOrigin || slices.Contains(step.Solution, id) {
					continue
				}
				for i := range step.Solution {
					picks := slices.Replace(slices.Clone(step.Solution), i, i+1, id)
					assert.Greater(t, result(picks), best, "%s: %v", step.Heading, picks)
				}
			}
		}
	}
}

// TestBuiltInLessonsAreComplete requires what a user's lesson may omit.
func TestBuiltInLessonsAreComplete(t *testing.T) {
	// A side has a title, and colors depend on the theme.
	placeOrColor := regexp.MustCompile(`(?i)\b(left|right|orange|gray|red|blue|green|yellow)\b`)
	for _, lesson := range readLessons(t, nil) {
		assert.NotEmpty(t, lesson.Summary, lesson.Title)
		assert.NotEmpty(t, lesson.Conclusion, lesson.Title)
		for _, step := range lesson.allSteps() {
			require.NotEmpty(t, step.Heading, lesson.Title)
			assert.Len(t, step.Titles, len(form.Sides(ParseQuery(step.Settings))), step.Heading)
			assert.Equal(t, step.Question == "", step.Look == "", "%s: look", step.Heading)
			assert.NotRegexp(t, placeOrColor, step.Text+" "+step.Question+" "+step.Look)
			for i, answer := range step.Answers {
				assert.NotEmpty(t, answer.If, answer.Text)
				assert.Equal(t, i+1 == step.Right, answer.Why == "", "%s: why", answer.Text)
				assert.NotRegexp(t, placeOrColor, answer.Text+" "+answer.Why)
			}
		}
	}
}

func TestThePageGetsTheLessonsInOrder(t *testing.T) {
	lessons := readLessons(t, nil)
	require.Len(t, lessons, Count())
	assert.Equal(t, "When does [node 16](node:16), the last one, receive the message?", lessons[0].Steps[0].Question)
	assert.Equal(t, "Rumor or certainty", lessons[5].Title)
	assert.Equal(t, "Two writes, one key", lessons[6].Title)
	assert.Equal(t, "7", lessons[6].ID)
}

func TestConditionsCompareMeasurements(t *testing.T) {
	m := measurements{"coverage": 0.484, "ldh": 6, "right.ldh": 15, "drink=tea": 1}
	for condition, want := range map[string]bool{
		"ldh = 6":                    true,
		"ldh=6":                      true,
		"ldh = 7":                    false,
		"coverage = 0.48":            true,
		"coverage = 0.480":           false,
		"coverage = 0":               false,
		"ldh = 6..7":                 true,
		"ldh = 6.5..7":               false,
		"right.ldh / ldh = 2.5":      true,
		"ldh = 6 and right.ldh = 6":  false,
		"ldh = 6 and drink=tea = 1":  true,
		"t_100 = 0":                  false, // it has no value
		"ldh / right.t_100 = 0..Inf": false,
	} {
		holds, _, err := m.evaluate(condition)
		require.NoError(t, err, condition)
		assert.Equal(t, want, holds, condition)
	}
}
