package lesson

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/files/textfile"
	"gossip/internal/web/recording"
)

// IndexName is the file that lists the lessons of a folder. It is needed because a web host may not list directories.
const IndexName = "index.txt"

// EmptyIndex is the index of a folder without lessons.
const EmptyIndex = `# The lesson files in this folder, one name on each line, such as ring.toml.
# make site rewrites this list. Without make, add the names yourself.
`

// ReadFolder returns the lessons that the index of a folder lists. The ID of each lesson is the name of its file.
// Unlike Open, ReadFolder makes no runs, because they would take too long in a browser.
func ReadFolder(dir string) (lessons []Lesson, _ error) {
	index, err := readIndex(filepath.Join(dir, IndexName))
	if err != nil {
		return nil, err
	}

	for line := range strings.Lines(index) {
		name := strings.TrimSpace(line)
		if name == "" || strings.HasPrefix(name, "#") {
			continue
		}
		if !isLessonName(name) {
			return nil, problem.Usagef("%s lists %q, which is not the name of a .toml file in its folder",
				IndexName, name).WithHint("write one name on each line, such as ring.toml")
		}

		l, err := readListed(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		lessons = append(lessons, l)
	}
	return lessons, nil
}

// isLessonName reports whether a name is that of a .toml file, has no directory, and is not hidden.
func isLessonName(name string) bool {
	return strings.EqualFold(filepath.Ext(name), ".toml") && name == filepath.Base(name) && name[0] != '.'
}

// readListed reads a lesson that an index lists, and completes its settings.
func readListed(path string) (Lesson, error) {
	content, err := readLessonFile(path)
	if err != nil {
		return Lesson{}, problem.WithHint(err, "put the file into this folder, or remove its name from "+IndexName)
	}
	l, err := parseLesson(path, content)
	if err != nil {
		return Lesson{}, err
	}

	dir, name := filepath.Split(path)
	l.ID = name
	for _, step := range l.allSteps() {
		if _, err := step.completeSettings(dir); err != nil {
			return Lesson{}, problem.Wrap(err, "%s, %s", path, step.name)
		}
	}
	return l, nil
}

// IndexFolder checks the lessons in a folder as Open does, and returns the text of its index. The folder need
// not exist.
func IndexFolder(ctx context.Context, dir string) (string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !os.IsNotExist(err) {
		return "", err
	}

	index := EmptyIndex
	for _, entry := range entries {
		if !isLessonName(entry.Name()) {
			continue
		}
		if _, err := Open(ctx, filepath.Join(dir, entry.Name()), recording.Recorder{}); err != nil {
			return "", err
		}
		index += entry.Name() + "\n"
	}
	return index, nil
}

// readIndex returns the index as UTF-8. If the file does not exist, the index is empty.
func readIndex(path string) (string, error) {
	file, err := os.Open(path)
	if os.IsNotExist(err) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	defer file.Close()

	limited := io.LimitReader(file, maxLessonSize)
	content, err := io.ReadAll(textfile.NewReader(limited))
	return string(content), err
}
