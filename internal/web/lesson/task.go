package lesson

import (
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/report"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// nodesPlaceholder stands for the nodes that a student picks, in the settings of a task.
const nodesPlaceholder = "{nodes}"

// target is the goal of a task, as the page needs it.
type target struct {
	Metric   string `json:"metric"`
	Label    string `json:"label"`
	Unit     string `json:"unit"` // see measure.Metric
	IsLowest bool   `json:"is_lowest"`
}

func (s *lessonStep) hasTask() bool { return s.Click != "" || s.Goal != "" || len(s.Solution) > 0 }

// readTask checks the form of a task, and sets Click and Target for the page.
func (s *lessonStep) readTask() error {
	switch {
	case len(s.Answers) > 0 || s.Right != 0:
		return problem.Usagef("a step has either answers, or a task with click, goal and solution").
			WithHint("move one of the two into a step of its own")
	case isBlank(s.Question):
		return missingKey("question", stepKeys)
	case !strings.Contains(s.Click, nodesPlaceholder):
		return problem.Usagef("click must be a setting with %s for the nodes that the student picks", nodesPlaceholder).
			WithHint("write " + stepKeys["click"].example)
	case len(s.Solution) == 0:
		return missingKey("solution", stepKeys)
	}

	sorted := slices.Sorted(slices.Values(s.Solution))
	if len(slices.Compact(sorted)) < len(s.Solution) {
		return problem.Usagef("solution has a node twice").WithHint("list each node once")
	}

	click, err := readSettings(s.Click, "")
	if err != nil {
		return problem.Wrap(err, "click")
	}
	s.Click = click.Encode()

	s.Target, err = parseGoal(s.Goal)
	return err
}

// parseGoal parses a goal such as "lowest coverage".
func parseGoal(goal string) (*target, error) {
	words := strings.Fields(goal)
	if len(words) != 2 || (words[0] != "lowest" && words[0] != "highest") {
		return nil, problem.Usagef(`goal must be "lowest" or "highest", and a metric`).
			WithHint("write " + stepKeys["goal"].example)
	}

	name := words[1]
	metrics := measure.Metrics()
	i := slices.IndexFunc(metrics, func(m measure.Metric) bool { return m.Name == name })
	if i < 0 {
		return nil, problem.Wrap(unknownMetric(name), "goal")
	}

	label := report.MetricLabel(metrics[i])
	isLowest := words[0] == "lowest"
	return &target{Metric: name, Label: text.Capitalized(label), Unit: metrics[i].Unit, IsLowest: isLowest}, nil
}

// withPicks returns the settings of the step's run after a student has picked some nodes. The page does the same; see
// settingsWith in page/lessons/task.js.
func (s *lessonStep) withPicks(picks []int) url.Values {
	var ids []string
	for _, id := range slices.Sorted(slices.Values(picks)) {
		ids = append(ids, strconv.Itoa(id))
	}

	settings := ParseQuery(s.Settings)
	for name, values := range ParseQuery(s.Click) {
		isRepeatable := name == "fault" || name == "write" || name == "param"
		if !isRepeatable {
			delete(settings, name)
		}
		for _, value := range values {
			settings.Add(name, strings.ReplaceAll(value, nodesPlaceholder, strings.Join(ids, ",")))
		}
	}
	return settings
}

// checkSolution makes the run of the solution, and returns its sides. The metric of the goal must have a value in that
// run, and a student must be able to pick its nodes. shown is the run in which the student picks them.
func (s *lessonStep) checkSolution(ctx context.Context, shown *recording.Recording, recorder recording.Recorder) (
	[]url.Values, error) {
	sides := form.Sides(s.withPicks(s.Solution))
	if len(sides) > 1 {
		return nil, problem.Usagef("a task has one run, but this step has two sides").
			WithHint(`remove the settings that begin with "right."`)
	}

	choosesOrigin := ParseQuery(s.Click).Has("from")
	for _, id := range s.Solution {
		if !slices.Contains(shown.IDs, id) {
			return nil, problem.Wrap(unknownNode(id, shown), "solution")
		}

		isOrigin := slices.ContainsFunc(shown.Messages, func(m recording.Message) bool { return m.Origin == id-1 })
		if isOrigin && !choosesOrigin {
			return nil, problem.Usagef("solution: node %d is the origin of a message, which a student cannot pick", id).
				WithHint("choose another origin with the setting from")
		}
	}

	if _, err := recorder.Run(ctx, sides[0]); err != nil {
		return nil, problem.Wrap(err, "click, with the nodes of the solution")
	}
	outcome, err := recorder.Measure(ctx, sides[0])
	if err != nil {
		return nil, err
	}
	if _, hasValue := outcome.Metrics[s.Target.Metric]; !hasValue {
		return nil, problem.Usagef("goal: %s has no value in the run of the solution", s.Target.Metric).
			WithHint("choose a metric that gossip simulate prints for this run")
	}
	return sides, nil
}
