package lesson

import (
	"context"
	"embed"
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
)

// lessonFiles has one file for each built-in lesson. A file's name begins with the number of the lesson and a hyphen.
//
//go:embed lessons
var lessonFiles embed.FS

// FileID is the value of "lesson" in the URL that opens the lesson of a File.
const FileID = "file"

// Lesson is the content of a lesson file, as it is sent to the page. doc/guides/lessons.md describes the fields.
type Lesson struct {
	// ID identifies the lesson in the URL. It is the number of a built-in lesson, FileID for the lesson of a File, and
	// the file name for a lesson of ReadFolder.
	ID string `json:"id" toml:"-"`

	Title      string       `json:"title"`
	Summary    string       `json:"summary,omitempty"`
	Intro      []lessonStep `json:"intro,omitempty"` // the steps before step 1
	Steps      []lessonStep `json:"steps"`
	Conclusion string       `json:"conclusion,omitempty"`
}

// lessonStep shows a run. If it has a question, students predict the result or pick nodes before they
// watch.
type lessonStep struct {
	Heading  string   `json:"heading,omitempty"`
	Text     string   `json:"text"`
	Settings string   `json:"settings"`         // the settings of the run, as a URL query
	Titles   []string `json:"titles,omitempty"` // one title for each of the runs that are shown side by side

	Question string         `json:"question,omitempty"`
	Answers  []lessonAnswer `json:"answers,omitempty"`
	Right    int            `json:"right,omitempty"` // the number of the right answer, counted from 1
	Look     string         `json:"look,omitempty"`  // the explanation that is shown after the run
	Facts    []string       `json:"facts"`           // conditions that verify the numbers in the texts

	// LookAt is the moment that the picture shows with the answer, in seconds, or in rounds if the run has them.
	LookAt *float64 `json:"look_at,omitempty" toml:"look_at"`

	// A task takes the place of Answers: students pick nodes in the picture, as many as Solution has.
	Click    string  `json:"click,omitempty"` // the settings that the picks add, as a URL query with nodesPlaceholder
	Goal     string  `json:"goal,omitempty"`  // such as "lowest coverage"
	Solution []int   `json:"solution,omitempty"`
	Target   *target `json:"target,omitempty" toml:"-"` // the parsed Goal

	name string // the name of the step in errors, such as "step 2"
}

type lessonAnswer struct {
	Text string `json:"text"`
	Why  string `json:"why,omitempty"` // the reason why the answer is wrong
	If   string `json:"if,omitempty"`  // the condition under which the answer would be right
}

// Count returns the number of built-in lessons.
func Count() int {
	files, _ := lessonFiles.ReadDir("lessons") // cannot fail, because the folder is embedded
	return len(files)
}

// List returns the built-in lessons in order, followed by the lesson in the user's file, unless file is nil.
func List(ctx context.Context, file *File) ([]Lesson, error) {
	lessons, err := builtInLessons()
	if err != nil || file == nil {
		return lessons, err
	}
	own, err := file.load(ctx)
	if err != nil {
		return nil, err
	}
	return append(lessons, own), nil
}

func builtInLessons() ([]Lesson, error) {
	files, err := lessonFiles.ReadDir("lessons")
	if err != nil {
		return nil, err
	}

	lessons := make([]Lesson, len(files))
	for _, file := range files {
		id, _, _ := strings.Cut(file.Name(), "-")
		number, _ := strconv.Atoi(id)
		isInRange := 1 <= number && number <= len(files)
		isTaken := isInRange && lessons[number-1].ID != "" // an earlier file has the same number
		if !isInRange || isTaken {
			return nil, fmt.Errorf("%s: the built-in lessons must be numbered from 1 to %d", file.Name(), len(files))
		}

		content, err := lessonFiles.ReadFile("lessons/" + file.Name())
		if err != nil {
			return nil, problem.Wrap(err, "%s", file.Name())
		}
		l, err := parseLesson(file.Name(), string(content))
		if err != nil {
			return nil, err
		}
		l.ID = id
		lessons[number-1] = l
	}
	return lessons, nil
}

// allSteps returns the steps of the introduction, and then the others.
func (l *Lesson) allSteps() (all []*lessonStep) {
	for _, steps := range [][]lessonStep{l.Intro, l.Steps} {
		for i := range steps {
			all = append(all, &steps[i])
		}
	}
	return all
}
