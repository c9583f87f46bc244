package web

import (
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/experiment"
)

// lesson is a file of lessons.
type lesson struct {
	Title string
	Steps []lessonStep
}

type lessonStep struct {
	Text     string
	Settings string // as in the address of the page
	Question string
	Answers  []struct {
		Text string
		If   string // what the simulator would say if this were right
	}
	Right int      // counted from 1
	Look  string   // what to look at after the run
	Facts []string // the figures in Look
}

// readLessons returns the lessons as the page gets them.
func readLessons(t testing.TB) (lessons []lesson) {
	t.Helper()
	reply := post(t, Options{}, "/lessons", "")
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &lessons))
	require.NotEmpty(t, lessons)
	return lessons
}

// TestLessonsTellTheTruth makes the runs of all lessons. The right answer must be right in the run that
// students see and in the mean of 20, the others in neither, and the figures in the text must be those of the
// run.
func TestLessonsTellTheTruth(t *testing.T) {
	for _, lesson := range readLessons(t) {
		t.Run(lesson.Title, func(t *testing.T) {
			t.Parallel()
			require.NotEmpty(t, lesson.Steps)
			for _, step := range lesson.Steps {
				shown, mean := runStep(t, step)
				for i, answer := range step.Answers {
					for _, values := range []values{shown, mean} {
						assert.Equal(t, i+1 == step.Right, holds(t, answer.If, values),
							"%s: %s\n%v", answer.Text, answer.If, values)
					}
				}
				for _, fact := range step.Facts {
					assert.True(t, holds(t, fact, shown), "%s\n%s\n%v", step.Look, fact, shown)
				}
			}
		})
	}
}

// values are metrics by name. Those of the second view begin with "right.".
type values map[string]float64

// runStep returns the metrics of the run that the page shows, and the means of 20 runs.
func runStep(t *testing.T, step lessonStep) (shown, mean values) {
	t.Helper()
	settings, err := url.ParseQuery(step.Settings)
	require.NoError(t, err)
	require.True(t, settings.Has("seed"), "each student must see the same: %s", step.Settings)
	shown, mean = make(values), make(values)
	left, right := make(url.Values), make(url.Values)
	for name, setting := range settings {
		if own, ok := strings.CutPrefix(name, "right."); ok {
			right[own] = slices.DeleteFunc(setting, func(value string) bool { return value == "" })
			continue
		}
		left[name] = setting
		if !settings.Has("right." + name) {
			right[name] = setting
		}
	}
	for side, settings := range map[string]url.Values{"": left, "right.": right} {
		design, err := experiment.ParseDesign(append(wordsOf(settings), "--runs=20")...)
		require.NoError(t, err, step.Settings)
		report, err := design.Run(t.Context(), nil)
		require.NoError(t, err)
		for metric, value := range report.Points[0].Runs[0].Values {
			shown[side+metric.Name] = value
		}
		for text, share := range finalValues(t, design) {
			shown[side+text], mean[side+text] = share, share
		}
		for name, stat := range report.Points[0].Metrics {
			mean[side+name] = stat.Mean
		}
	}
	return shown, mean
}

// finalValues returns which part of the nodes ends with each value, like "drink=tea", in the run that the
// page shows.
func finalValues(t *testing.T, design *experiment.Design) values {
	shares := make(values)
	if len(design.Points[0].Setup.Writes) == 0 {
		return shares
	}
	r, err := simulate(t.Context(), design)
	require.NoError(t, err)
	last := make(map[int]int)
	for i, node := range r.Deliveries.Node {
		last[node] = r.Deliveries.Message[i]
	}
	holders := make([]int, len(r.Messages))
	for _, message := range last {
		holders[message]++
	}
	for i, m := range r.Messages {
		shares[strings.ReplaceAll(m.Text, " ", "")] = float64(holders[i]) / float64(len(r.IDs))
	}
	return shares
}

// holds reports whether a condition is true, such as "coverage = 1 and t_last / right.t_last = 2..3".
func holds(t *testing.T, condition string, of values) bool {
	t.Helper()
	for part := range strings.SplitSeq(condition, " and ") {
		what, wanted, found := strings.Cut(part, " = ")
		require.True(t, found, "%q is no condition", part)
		numerator, denominator, isRatio := strings.Cut(what, " / ")
		value, measured := of[numerator]
		if isRatio {
			value /= of[denominator]
		}
		if !measured || !matches(t, value, wanted) {
			return false
		}
	}
	return true
}

// matches reports whether a value is in a range such as 2..3, or is a number. A number with decimals also
// stands for all that are rounded to it.
func matches(t *testing.T, value float64, wanted string) bool {
	t.Helper()
	number := func(text string) float64 {
		x, err := strconv.ParseFloat(text, 64)
		require.NoError(t, err)
		return x
	}
	if low, high, isRange := strings.Cut(wanted, ".."); isRange {
		return number(low) <= value && value <= number(high)
	}
	if _, decimals, ok := strings.Cut(wanted, "."); ok {
		return strconv.FormatFloat(value, 'f', len(decimals), 64) == wanted
	}
	return value == number(wanted)
}

func TestThePageGetsTheLessonsInOrder(t *testing.T) {
	lessons := readLessons(t)
	assert.Equal(t, "Why a line stalls", lessons[0].Title)
	assert.Equal(t, "Rumor or certainty", lessons[5].Title)
	assert.Equal(t, "Two writes, one key", lessons[6].Title)
}
