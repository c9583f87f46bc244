package lesson

import (
	"context"
	"embed"
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
)

// lessonFiles has one file for each built-in lesson. Its name begins with its number and a hyphen.
//
//go:embed lessons
var lessonFiles embed.FS

// FileID is the value of "lesson" in the URL that opens the lesson of a File.
const FileID = "file"

// Lesson is a lesson file, and what the page gets of it. doc/guides/lessons.md describes the fields.
type Lesson struct {
	ID         string       `json:"id" toml:"-"` // in the URL: its number, FileID, or see ReadFolder
	Title      string       `json:"title"`
	Summary    string       `json:"summary,omitempty"`
	Intro      []lessonStep `json:"intro,omitempty"` // before step 1
	Steps      []lessonStep `json:"steps"`
	Conclusion string       `json:"conclusion,omitempty"`
}

// lessonStep shows a run. If it has a question, students predict the result before they watch.
type lessonStep struct {
	Heading  string         `json:"heading,omitempty"`
	Text     string         `json:"text"`
	Settings string         `json:"settings"`         // the query of a URL of the page
	Titles   []string       `json:"titles,omitempty"` // of the sides
	Question string         `json:"question,omitempty"`
	Answers  []lessonAnswer `json:"answers,omitempty"`
	Right    int            `json:"right,omitempty"` // counted from 1
	Look     string         `json:"look,omitempty"`  // the explanation after the run
	Facts    []string       `json:"facts"`           // conditions for the figures in the texts

	name string // for errors, such as "step 2"
}

type lessonAnswer struct {
	Text string `json:"text"`
	Why  string `json:"why,omitempty"` // it is wrong
	If   string `json:"if,omitempty"`  // the condition under which it would be right
}

// Count returns the number of built-in lessons.
func Count() int {
	files, _ := lessonFiles.ReadDir("lessons") // it is in the program
	return len(files)
}

// List returns the built-in lessons in order, and then that of the user's file, which may be nil.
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
		if number < 1 || number > len(files) || lessons[number-1].ID != "" {
			return nil, fmt.Errorf("%s: the built-in lessons must be numbered from 1 to %d", file.Name(), len(files))
		}
		content, err := lessonFiles.ReadFile("lessons/" + file.Name())
		if err != nil {
			return nil, problem.Wrap(err, "%s", file.Name())
		}
		if lessons[number-1], err = parseLesson(file.Name(), string(content)); err != nil {
			return nil, err
		}
		lessons[number-1].ID = id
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
