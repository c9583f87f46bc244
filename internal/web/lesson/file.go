package lesson

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

const maxLessonSize = 1 << 20 // bytes; a built-in lesson has about 5,000

// A File is a lesson that a user wrote. The file is read again for each request, so that an edit needs no restart.
type File struct {
	path     string
	recorder recording.Recorder

	mu      sync.Mutex
	content string // the last content of the file that passed the checks
	lesson  Lesson // the lesson that was parsed from content
}

// Open reads and checks a lesson, which includes making its runs.
func Open(ctx context.Context, path string, recorder recording.Recorder) (*File, error) {
	f := &File{path: path, recorder: recorder}
	if _, err := f.load(ctx); err != nil {
		return nil, err
	}
	return f, nil
}

// load returns the lesson in the current content of the file. It checks the lesson only if the content has changed.
func (f *File) load(ctx context.Context) (Lesson, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	content, err := readLessonFile(f.path)
	if err != nil {
		return Lesson{}, err
	}
	if content == f.content {
		return f.lesson, nil
	}

	l, err := parseLesson(f.path, content)
	if err != nil {
		return Lesson{}, err
	}
	l.ID = FileID

	dir, _ := filepath.Split(f.path)
	for _, step := range l.allSteps() {
		err := step.prepare(ctx, dir, f.recorder)
		if ctx.Err() != nil {
			return Lesson{}, ctx.Err()
		}
		if err != nil {
			return Lesson{}, problem.Wrap(problem.AsUsage(err), "%s, %s", f.path, step.name)
		}
	}

	f.content, f.lesson = content, l
	return l, nil
}

// readLessonFile returns the text of a file as UTF-8. An empty file is an error.
func readLessonFile(path string) (string, error) {
	refuse := func(reason, hint string) error {
		return problem.Usagef("cannot read the lesson %s: %s", path, reason).WithHint(hint)
	}

	info, err := os.Stat(path) // check the type before opening the file, because opening a pipe would block
	switch {
	case err != nil:
		return "", refuse(reasonOf(err), "give the path of a lesson file, or the number of a built-in lesson")
	case info.IsDir():
		return "", refuse("it is a directory", "give the path of a TOML file")
	case !info.Mode().IsRegular():
		return "", refuse("it is not a regular file", "save the lesson to a file; each page load reads it again")
	case info.Size() > maxLessonSize:
		return "", refuse("it is larger than "+text.FormatSize(maxLessonSize), lessonFormatHint)
	}

	file, err := os.Open(path)
	if err != nil {
		return "", refuse(reasonOf(err), "check the permissions of the file")
	}
	defer file.Close()

	limited := io.LimitReader(file, maxLessonSize)
	decoded, err := io.ReadAll(textfile.NewReader(limited))
	content := string(decoded)
	switch {
	case err != nil:
		return "", refuse(reasonOf(err), lessonFormatHint)
	case isBlank(content):
		return "", refuse("the file is empty", lessonFormatHint)
	case strings.ContainsRune(content, 0):
		return "", refuse("it is not a text file", "save the lesson as plain text in UTF-8")
	}
	return content, checkUTF8(path, content)
}

// reasonOf returns the text of an error without the operation and the path.
func reasonOf(err error) string {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err.Error()
	}
	return err.Error()
}

func checkUTF8(path, content string) error {
	for i, line := range strings.Split(content, "\n") {
		if !utf8.ValidString(line) {
			return problem.Usagef("%s, line %d: the text is not UTF-8", path, i+1).
				WithHint("save the lesson as plain text in UTF-8")
		}
	}
	return nil
}

// completeSettings rewrites the settings of a step as the page needs them. It returns the settings of each side, that
// is, of each of the one or two runs that the step shows. dir is the directory of the lesson file.
func (s *lessonStep) completeSettings(dir string) ([]url.Values, error) {
	settings, err := readSettings(s.Settings, dir)
	if err != nil {
		return nil, problem.Wrap(err, "settings")
	}

	AddPageDefaults(settings)
	s.Settings = settings.Encode()
	sides := form.Sides(settings)
	if len(s.Titles) > 0 && len(s.Titles) != len(sides) {
		return nil, problem.Usagef("the step has %s, but its settings have %s",
			text.Count(len(s.Titles), "title"), text.Count(len(sides), "side")).
			WithHint(`give each side one title; settings that begin with "right." make a second side`)
	}
	return sides, nil
}

// prepare completes the settings, and checks the settings and the conditions by running the simulator.
func (s *lessonStep) prepare(ctx context.Context, dir string, recorder recording.Recorder) error {
	sides, err := s.completeSettings(dir)
	if err != nil {
		return err
	}
	runs, err := tryRuns(ctx, sides, recorder)
	if err != nil {
		return err
	}
	if err := s.checkLookAt(runs); err != nil {
		return err
	}

	largest := slices.MaxFunc(runs, func(a, b *recording.Recording) int { return len(a.IDs) - len(b.IDs) })
	if err := s.checkPointers(largest); err != nil {
		return err
	}
	if s.hasTask() { // its facts are those of the solution
		if sides, err = s.checkSolution(ctx, largest, recorder); err != nil {
			return err
		}
	}

	if !s.hasConditions() {
		return nil
	}
	shown, _, err := measureSides(ctx, sides, 1) // one run for each side
	if err != nil {
		return err
	}
	return s.checkConditions(shown)
}

// checkLookAt refuses a moment for the answer that is outside of the runs.
func (s *lessonStep) checkLookAt(runs []*recording.Recording) error {
	if s.LookAt == nil {
		return nil
	}

	unit, unitLength := "seconds", time.Second.Microseconds()
	if runs[0].Round > 0 {
		unit, unitLength = "rounds", runs[0].Round
	}
	var end float64
	for _, run := range runs {
		end = max(end, float64(run.End)/float64(unitLength))
	}

	if isInRun := 0 <= *s.LookAt && *s.LookAt <= end; !isInRun {
		return problem.Usagef("look_at = %g is outside of the run", *s.LookAt).
			WithHint(fmt.Sprintf("write a time in %s, from 0 to %g", unit, end))
	}
	return nil
}

// tryRuns makes the runs of a step as the page will request them, one for each side.
func tryRuns(ctx context.Context, sides []url.Values, recorder recording.Recorder) ([]*recording.Recording, error) {
	var runs []*recording.Recording
	for i, side := range sides {
		run, err := recorder.Run(ctx, side)
		if err != nil {
			if problem.HintOf(err) == "" {
				err = problem.WithHint(err, "settings are the flags of gossip simulate; "+
					"the easiest way to write them is to copy the URL of a run from the web UI")
			}
			where := "settings"
			if i > 0 {
				where = "settings of the second side"
			}
			return nil, problem.Wrap(err, "%s", where)
		}
		runs = append(runs, run)
	}

	if len(runs) == 2 && (runs[0].Round > 0) != (runs[1].Round > 0) {
		return nil, problem.Usagef("settings: a run in rounds cannot be compared with a run in milliseconds").
			WithHint("set synchronous on both sides or on neither")
	}
	return runs, nil
}
