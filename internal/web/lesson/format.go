package lesson

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
)

const lessonFormatHint = "see gossip help ui for an example, and doc/guides/lessons.md for the format"

// A tomlKey describes the value of a key in a lesson file.
type tomlKey struct {
	kind    string // one of the constants below
	example string

	// These fields are set only for an array of tables.
	item string             // the name of one table in errors, such as "step"
	keys map[string]tomlKey // the keys that each table may have
}

const (
	tomlString   = "a string"
	tomlInteger  = "an integer"
	tomlNumber   = "a number"
	tomlStrings  = "an array of strings"
	tomlIntegers = "an array of integers"
	tomlTables   = "an array of tables"
)

var answerKeys = map[string]tomlKey{
	"text": {kind: tomlString, example: `text = "About half"`},
	"why":  {kind: tomlString, example: `why = "A crash also cuts off the nodes behind it."`},
	"if":   {kind: tomlString, example: `if = "coverage = 0.4..0.6"`},
}

var stepKeys = map[string]tomlKey{
	"heading":  {kind: tomlString, example: `heading = "A ring"`},
	"text":     {kind: tomlString, example: `text = "16 nodes form a ring."`},
	"settings": {kind: tomlString, example: `settings = "topology=circular&num-nodes=16&seed=1"`},
	"titles":   {kind: tomlStrings, example: `titles = ["Line", "Ring"]`},
	"question": {kind: tomlString, example: `question = "Do all nodes receive the message?"`},
	"answers": {
		kind:    tomlTables,
		example: `answers = [{ text = "Yes" }, { text = "No" }]`,
		item:    "answer",
		keys:    answerKeys,
	},
	"right":   {kind: tomlInteger, example: "right = 1"},
	"look":    {kind: tomlString, example: `look = "The message travels in both directions."`},
	"look_at": {kind: tomlNumber, example: "look_at = 0.25 for a time in seconds, or look_at = 15 for a round"},
	"facts":   {kind: tomlStrings, example: `facts = ["coverage = 1"]`},

	"click":    {kind: tomlString, example: `click = "fault=crash {nodes} at 0s", or click = "from={nodes}"`},
	"goal":     {kind: tomlString, example: `goal = "lowest coverage"`},
	"solution": {kind: tomlIntegers, example: "solution = [3, 7]"},
}

var lessonKeys = map[string]tomlKey{
	"title":      {kind: tomlString, example: `title = "Rings"`},
	"summary":    {kind: tomlString, example: `summary = "Why a ring survives one crash."`},
	"conclusion": {kind: tomlString, example: `conclusion = "A second path tolerates a crash."`},
	"intro":      {kind: tomlTables, example: "[[intro]] above each step", item: "intro step", keys: stepKeys},
	"steps":      {kind: tomlTables, example: "[[steps]] above each step", item: "step", keys: stepKeys},
}

// parseLesson reads the text of a lesson file and checks its form. It neither reads nor runs the settings.
func parseLesson(path, content string) (Lesson, error) {
	if err := textfile.CheckTOML(content); err != nil {
		return Lesson{}, problem.Usagef("%s, %v", path, err).WithHint(lessonFormatHint)
	}

	var table map[string]any
	_, err := toml.Decode(content, &table)
	if bad, ok := errors.AsType[toml.ParseError](err); ok {
		return Lesson{}, problem.Usagef("%s, line %d: %s", path, bad.Position.Line, bad.Message).
			WithHint(`a lesson is a TOML file: put text in "quotes", or in """three""" if it has several lines`)
	}

	// Check the keys in the generic table before decoding into a Lesson. For a value of the wrong type, the decoder
	// would report the line in the last step that has the key, which need not be the step with the mistake.
	if err := checkKeys(path, table, lessonKeys); err != nil {
		return Lesson{}, err
	}

	var l Lesson
	if _, err := toml.Decode(content, &l); err != nil {
		return Lesson{}, problem.Usagef("%s: %v", path, err).WithHint(lessonFormatHint)
	}
	nameSteps(l.Intro, lessonKeys["intro"].item)
	nameSteps(l.Steps, lessonKeys["steps"].item)
	err = l.checkForm(path)
	return l, err
}

// nameSteps gives each step its name for errors, such as "step 2".
func nameSteps(steps []lessonStep, item string) {
	for i := range steps {
		steps[i].name = fmt.Sprintf("%s %d", item, i+1)
	}
}

// checkKeys refuses unknown keys and values of the wrong type, in a table and in its nested tables. where names the
// table in errors.
func checkKeys(where string, table map[string]any, keys map[string]tomlKey) error {
	for _, name := range slices.Sorted(maps.Keys(table)) {
		key, known := keys[name]
		if !known {
			return problem.Usagef("%s: unknown key %q", where, text.Excerpt(name, 40)).
				WithHint(unknownKeyHint(name, keys))
		}
		if !hasKind(table[name], key.kind) {
			return problem.Usagef("%s: %s must be %s", where, name, key.kind).WithHint("write " + key.example)
		}

		items, _ := arrayOf[map[string]any](table[name]) // nil unless the value is an array of tables
		for i, item := range items {
			itemWhere := fmt.Sprintf("%s, %s %d", where, key.item, i+1)
			if err := checkKeys(itemWhere, item, key.keys); err != nil {
				return err
			}
		}
	}
	return nil
}

// unknownKeyHint returns the hint for a name that is not among the keys that a table may have.
func unknownKeyHint(name string, keys map[string]tomlKey) string {
	if _, ok := lessonKeys[name]; ok {
		hint := name + " belongs at the top of the file, above the first step"
		_, isInStep := keys["titles"] // only a step has this key
		if isInStep && name == "title" {
			hint += "; a step has a heading, and titles for its sides"
		}
		return hint
	}
	if _, ok := stepKeys[name]; ok {
		return name + " belongs to a step: write it directly below a line [[steps]]"
	}

	names := slices.Sorted(maps.Keys(keys))
	return text.Suggest(name, names, "the keys here are "+text.And(names))
}

func hasKind(value any, kind string) (ok bool) {
	switch kind {
	case tomlString:
		_, ok = value.(string)
	case tomlInteger:
		_, ok = value.(int64)
	case tomlNumber:
		_, isFloat := value.(float64)
		ok = isFloat || hasKind(value, tomlInteger)
	case tomlStrings:
		_, ok = arrayOf[string](value)
	case tomlIntegers:
		_, ok = arrayOf[int64](value)
	case tomlTables:
		_, ok = arrayOf[map[string]any](value)
	}
	return ok
}

// arrayOf returns the items of a decoded array, and whether all have the type T. The decoder returns some arrays as
// []T, and others as []any.
func arrayOf[T any](value any) ([]T, bool) {
	if items, ok := value.([]T); ok {
		return items, true
	}
	array, ok := value.([]any)
	if !ok {
		return nil, false
	}

	items := make([]T, len(array))
	for i := range array {
		if items[i], ok = array[i].(T); !ok {
			return nil, false
		}
	}
	return items, true
}

// checkForm refuses a lesson that lacks a required key.
func (l *Lesson) checkForm(path string) error {
	if isBlank(l.Title) {
		return problem.Wrap(missingKey("title", lessonKeys), "%s", path)
	}
	if len(l.Steps) == 0 {
		return problem.Usagef("%s: the lesson has no steps", path).WithHint("write " + lessonKeys["steps"].example)
	}
	for _, step := range l.allSteps() {
		if err := step.checkForm(); err != nil {
			return problem.Wrap(err, "%s, %s", path, step.name)
		}
	}
	return nil
}

// checkForm refuses a step that lacks a required key. A step needs a task, a question with answers, or a text.
func (s *lessonStep) checkForm() error {
	if isBlank(s.Settings) {
		return missingKey("settings", stepKeys)
	}
	if s.LookAt != nil && len(s.Answers) == 0 {
		return problem.Usagef("look_at is the moment that is shown with the right answer, but the step has no answers").
			WithHint("add a question with answers, or remove look_at")
	}
	if s.hasTask() {
		return s.readTask()
	}
	if !isBlank(s.Question) {
		return s.checkAnswers()
	}

	// Question is blank here. If it consists of spaces, it still shows that the author meant to ask a question.
	hasPartsOfQuestion := s.Question != "" || len(s.Answers) > 0 || s.Right != 0
	switch {
	case hasPartsOfQuestion:
		return missingKey("question", stepKeys)
	case isBlank(s.Text):
		return missingKey("text", stepKeys)
	case s.Look != "":
		return problem.Usagef("look explains the answer, but the step has no question").
			WithHint("add a question, or move the explanation into text")
	}
	return nil
}

func (s *lessonStep) checkAnswers() error {
	if len(s.Answers) < 2 {
		return problem.Usagef("a question needs at least two answers").
			WithHint("write " + stepKeys["answers"].example)
	}
	for i, answer := range s.Answers {
		if isBlank(answer.Text) {
			return problem.Wrap(missingKey("text", answerKeys), "answer %d", i+1)
		}
	}
	if s.Right < 1 || s.Right > len(s.Answers) {
		return problem.Usagef("right must be the number of the right answer, from 1 to %d", len(s.Answers)).
			WithHint("write right = 1 for the first answer")
	}
	return nil
}

func missingKey(name string, keys map[string]tomlKey) error {
	return problem.Usagef("%s is missing or empty", name).WithHint("write " + keys[name].example)
}

func isBlank(s string) bool { return strings.TrimSpace(s) == "" }
