package lesson

import (
	_ "embed"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/web/recording"
)

//go:embed testdata/small.toml
var smallLesson string

// writeLesson returns the path of a new file named lesson.toml.
func writeLesson(t testing.TB, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "lesson.toml")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func openLesson(t testing.TB, path string) *File {
	t.Helper()
	file, err := Open(t.Context(), path, recording.Recorder{})
	require.NoError(t, err)
	return file
}

func TestTheLessonOfTheManualLoads(t *testing.T) {
	manual, err := os.ReadFile("../../../doc/guides/lessons.md")
	require.NoError(t, err)
	_, example, _ := strings.Cut(string(manual), "```toml file=ring.toml\n")
	example, _, _ = strings.Cut(example, "```")
	lessons := readLessons(t, openLesson(t, writeLesson(t, example)))
	require.Len(t, lessons, Count()+1)
	own := lessons[Count()]
	assert.Equal(t, FileID, own.ID)
	assert.Equal(t, []string{"Line", "Ring"}, own.Steps[1].Titles)
	for _, keys := range []map[string]tomlKey{lessonKeys, stepKeys, answerKeys} {
		for name := range keys {
			assert.Regexp(t, "`(\\[\\[)?"+name+"(]])?`", string(manual), "the manual lacks a key")
		}
	}
}

func TestALessonFileIsReadAgain(t *testing.T) {
	path := writeLesson(t, smallLesson)
	file := openLesson(t, path)
	edit := func(from, to string) {
		require.NoError(t, os.WriteFile(path, []byte(strings.Replace(smallLesson, from, to, 1)), 0o600))
	}
	edit("right = 2", "right = 1")
	for range 2 {
		_, err := List(t.Context(), file)
		assert.ErrorIs(t, err, problem.Invalid)
		assert.ErrorContains(t, err, "lesson.toml, step 2: answer 1 is marked as right")
	}
	edit("Café", "Tea")
	assert.Equal(t, "Tea", readLessons(t, file)[Count()].Title)
}

func TestALessonFileMayBeSavedOnWindows(t *testing.T) {
	crlf := "\ufeff" + strings.ReplaceAll(smallLesson, "\n", "\r\n")
	var wide []byte
	for _, unit := range utf16.Encode([]rune(crlf)) {
		wide = append(wide, byte(unit), byte(unit>>8))
	}
	want := openLesson(t, writeLesson(t, smallLesson)).lesson
	assert.Equal(t, want, openLesson(t, writeLesson(t, crlf)).lesson)
	assert.Equal(t, want, openLesson(t, writeLesson(t, string(wide))).lesson)
}

func TestBadLessonFilesAreExplained(t *testing.T) {
	const settings = "topology=line&num-nodes=4"
	for _, bad := range []struct{ from, to, text, hint string }{
		{smallLesson, " \n", "the file is empty", "gossip help ui"},
		{smallLesson, "PK\x03\x04\x14\x00\x06\x00\x08\x00\x00\x00!", "not a text file", "plain text"},
		{smallLesson, strings.Repeat("#", maxLessonSize+1), "larger than 1MiB", "format"},
		{smallLesson, `title = "x"`, "the lesson has no steps", "[[steps]]"},
		{smallLesson, "title = 'x'\n[steps]", "steps must be an array of tables", "[[steps]]"},
		{smallLesson, "x = " + strings.Repeat("[", 99), "line 1", "format"},
		{"é", "\xe9", "line 1: the text is not UTF-8", "UTF-8"},
		{`"A line."`, "A line.", "line 4: ", "quotes"},
		{`title = "Café"`, "", "title is missing", `title = "`},
		{"question", "qestion", `step 2: unknown key "qestion"`, "did you mean question?"},
		{"if =", "whi =", `step 2, answer 1: unknown key "whi"`, "why"},
		{"right = 2", "right = 2\nsummary = 'x'", `step 2: unknown key "summary"`, "top of the file"},
		{"[[steps]]", "", `unknown key "settings"`, "below a line [[steps]]"},
		{`"A line."`, "3", "step 1: text must be a string", `text = "`},
		{`text = "A line."`, "", "step 1: text is missing", `text = "`},
		{`text = "A line."`, "text = 'x'\nlook = 'y'", "step 1: look explains the answer", "add a question"},
		{settings, "", "step 1: settings is missing", "topology="},
		{`question = "How many hops?"`, "", "step 2: question is missing", "question ="},
		{`{ text = "1", if = "ldh = 1" }, `, "", "at least two answers", "answers ="},
		{`{ text = "1", if = "ldh = 1" }`, `"1"`, "answers must be an array of tables", "{ text"},
		{`text = "2", `, "", "step 2: answer 2: text is missing", "text ="},
		{"right = 2", "", "from 1 to 2", "right = 1"},
		{"right = 2", "right = 3", "from 1 to 2", "right = 1"},
		{"right = 2", `right = "2"`, "right must be an integer", "right = 1"},
		{"right = 2", "right = 2\ntitles = ['a', 'b']", "2 titles, but its settings have 1 side", "right."},
		{"right = 2", "right = 2\nlook_at = '20ms'", "step 2: look_at must be a number", "in seconds"},
		{"right = 2", "right = 2\nlook_at = 20", "step 2: look_at = 20 is outside", "seconds, from 0 to 0.0"},
		{"right = 2", "right = 2\nlook_at = -0.01", "look_at = -0.01 is outside", "from 0"},
		{"right = 2", "right = 2\nlook_at = nan", "look_at = NaN is outside", "from 0"},
		{`text = "A line."`, "text = 'x'\nlook_at = 0", "step 1: look_at is the moment", "add a question"},
		{settings, "protocl=dedup", `step 1: settings: unknown setting "protocl"`, "did you mean protocol?"},
		{settings, "right.protocol=rumer", `settings of the second side: `, "rumor"},
		{settings, "num-nodes=8,10", "2 points", "one value"},
		{settings, "messages=0", "this run has no messages", "publish"},
		{settings, "right.synchronous=true", "rounds cannot be compared", "both sides"},
		{settings, "processes=true", "cannot start real processes", "remove processes"},
		{settings, "right.processes=false&right.%70rocesses=true", "cannot start real", "remove right.processes"},
		{"ldh = 1", "ldh = 1..2", `answer 1 is marked as wrong, but "ldh = 1..2" is true: in the run, ldh is 2`,
			"right"},
		{"coverage = 1", "coverage = 0.5", `"coverage = 0.5" is false: in the run, coverage is 1`, "correct the fact"},
		{"coverage = 1", "right.coverage = 1", "right.coverage has no value", "correct the fact"},
		{"coverage = 1", "covrage = 1", `unknown metric "covrage"`, "did you mean coverage?"},
		{"coverage = 1", "coverage > 0", `"coverage > 0" is not a condition`, "range"},
	} {
		t.Run(bad.text, func(t *testing.T) {
			path := writeLesson(t, strings.Replace(smallLesson, bad.from, bad.to, 1))
			_, err := Open(t.Context(), path, recording.Recorder{})
			require.ErrorIs(t, err, problem.Invalid)
			require.ErrorContains(t, err, path)
			require.ErrorContains(t, err, bad.text)
			assert.Contains(t, problem.HintOf(err), bad.hint)
		})
	}
	for path, want := range map[string]string{t.TempDir(): "a directory", os.DevNull: "not a regular file"} {
		_, err := Open(t.Context(), path, recording.Recorder{})
		assert.ErrorContains(t, err, want)
	}
}

func TestLessonSettingsAreEasyToWrite(t *testing.T) {
	const want = "fault=crash+50%25+at+1ms&num-nodes=16&protocol=dedup&seed=3&topology=tree+2"
	for _, written := range []string{
		"topology=tree 2&fault=crash 50% at 1ms",
		"?topology=tree%202&fault=crash+50%25+at+1ms&",
		"\n  topology = tree 2\n  fault = crash 50% at 1ms\n",
		"http://127.0.0.1:8080/?token=SECRET&show=simulation&theme=light&at=5&" + want + "#x",
	} {
		settings, err := readSettings(written, "")
		require.NoError(t, err, written)
		AddPageDefaults(settings)
		assert.Equal(t, want, settings.Encode(), written)
	}
}

func TestPathsInALessonAreRelativeToItsFile(t *testing.T) {
	path := writeLesson(t, strings.Replace(smallLesson, "topology=line&num-nodes=3",
		"topology=file my graph.txt&right.latency-matrix=times.csv", 1))
	dir := filepath.Dir(path)
	_, err := Open(t.Context(), path, recording.Recorder{})
	require.ErrorContains(t, err, filepath.Join(dir, "my graph.txt"))
	for name, content := range map[string]string{"my graph.txt": "1 2\n2 3\n", "times.csv": "0,5,9\n5,0,7\n9,7,0\n"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
	settings, err := url.ParseQuery(openLesson(t, path).lesson.Steps[1].Settings)
	require.NoError(t, err)
	assert.Equal(t, "file "+filepath.Join(dir, "my graph.txt"), settings.Get("topology"))
	assert.Equal(t, filepath.Join(dir, "times.csv"), settings.Get("right.latency-matrix"))
}
