package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/web/recording"
)

const taskLesson = `title = "A task"

[[steps]]
text = "[Node 1](node:1) has [two peers](node:2, 6)."
settings = "topology=circular&num-nodes=6&fault=crash 4 at 1s"
question = "Isolate it."
click = "fault=crash {nodes} at 0s"
goal = "lowest coverage"
solution = [6, 2]
facts = ["coverage = 0.333"]
`

func TestATaskAddsThePicksToTheSettings(t *testing.T) {
	step := openLesson(t, writeLesson(t, taskLesson)).lesson.Steps[0]
	assert.Equal(t, &target{Metric: "coverage", Label: "Coverage", Unit: "fraction", IsLowest: true}, step.Target)
	assert.Equal(t, []string{"crash 4 at 1s", "crash 2,6 at 0s"}, step.withPicks(step.Solution)["fault"])

	step = lessonStep{Settings: "from=3", Click: "from={nodes}"}
	assert.Equal(t, []string{"5"}, step.withPicks([]int{5})["from"])
}

func TestBadTasksAndPointersAreExplained(t *testing.T) {
	for _, bad := range []struct{ from, to, text, hint string }{
		{"{nodes}", "2", "click must be a setting with {nodes}", `"from={nodes}"`},
		{"crash {nodes}", "crsh {nodes}", "click, with the nodes of the solution", "crash"},
		{`click = "fault`, `click = "fualt`, `click: unknown setting "fualt"`, "did you mean fault?"},
		{`click = "`, `click = "processes=true&`, "a lesson cannot start real processes", "remove"},
		{`goal = "lowest coverage"`, "", `goal must be "lowest" or "highest"`, "lowest coverage"},
		{"lowest coverage", "lowest covrage", `goal: unknown metric "covrage"`, "did you mean coverage?"},
		{"lowest coverage", "lowest estimate", "estimate has no value in the run of the solution", "gossip simulate"},
		{"solution = [6, 2]", "", "solution is missing", "solution = ["},
		{"[6, 2]", `["6"]`, "solution must be an array of integers", "solution = ["},
		{"[6, 2]", "[6, 6]", "solution has a node twice", "once"},
		{"[6, 2]", "[6, 7]", "solution: the run has no node 7", "1 to 6"},
		{"[6, 2]", "[6, 1]", "node 1 is the origin", "from"},
		{`question = "Isolate it."`, "", "question is missing", "question ="},
		{"facts", "right = 1\nfacts", "either answers, or a task", "a step of its own"},
		{"num-nodes=6", "num-nodes=6&right.seed=2", "a task has one run", "right."},
		{"0.333", "1", `the fact "coverage = 1" is false`, "correct the fact"},
		{"node:1)", "node:9)", "the pointer at node:9: the run has no node 9", "1 to 6"},
		{"node:1)", "node:3..1)", `"3..1" is neither the ID of a node nor a range`, "node:1..4,9"},
		{"node:1)", "node:hubs)", `"hubs" is neither`, "node:3"},
	} {
		content := strings.Replace(taskLesson, bad.from, bad.to, 1)
		_, err := Open(t.Context(), writeLesson(t, content), recording.Recorder{})
		require.ErrorIs(t, err, problem.Invalid, bad.text)
		assert.ErrorContains(t, err, "step 1")
		assert.ErrorContains(t, err, bad.text)
		assert.Contains(t, problem.HintOf(err), bad.hint, bad.text)
	}
}
