package lesson

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/web/recording"
)

const twoSidesLesson = `title = "Two sides"
summary = "A summary."
conclusion = "A conclusion."

[[intro]]
heading = "A heading"
text = "Text with [a node](node:1)."
settings = "topology=star&num-nodes=4&protocol=rumor&synchronous=true"

[[steps]]
settings = "topology=line&num-nodes=4&latency=10ms&right.topology=circular"
titles = ["Line", "Ring"]
question = "Which is faster?"
answers = [{ text = "Line", why = "No.", if = "right.ldh / ldh = 1..9" }, { text = "Ring", if = "right.ldh = 2" }]
right = 2
look = "Look."
look_at = 0.02
`

// FuzzLesson checks that a lesson file is either refused with its name, or can be sent to the page.
func FuzzLesson(f *testing.F) {
	for _, content := range []string{smallLesson, taskLesson, twoSidesLesson} {
		openLesson(f, writeLesson(f, content))
		f.Add(content)
	}

	recorder := recording.Recorder{Memory: func() int64 { return 64 << 20 }}
	f.Fuzz(func(t *testing.T, content string) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second) // a valid lesson may have long runs
		defer cancel()

		file, err := Open(ctx, writeLesson(t, content), recorder)
		if ctx.Err() != nil {
			t.Skip("the runs take too long")
		}
		if err != nil {
			require.ErrorContains(t, err, "lesson.toml")
			return
		}

		_, err = json.Marshal(file.lesson)
		require.NoError(t, err)
	})
}
