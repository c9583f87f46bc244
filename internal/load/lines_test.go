package load

import (
	"bufio"
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/client"
	"gossip/internal/wire"
)

// readAll reads all lines. It returns "!" for one that is too long.
func readAll(t *testing.T, in io.Reader, limit int) (lines []string) {
	t.Helper()
	r := bufio.NewReaderSize(in, limit+2)
	for {
		line, err := nextLine(r, limit)
		switch {
		case errors.Is(err, io.EOF):
			return lines
		case errors.Is(err, errLineTooLong):
			line = "!"
		default:
			require.NoError(t, err)
		}
		lines = append(lines, line)
	}
}

func TestLines(t *testing.T) {
	const limit = 100_000
	full := strings.Repeat("x", limit)
	tests := map[string]struct {
		input string
		want  []string
	}{
		"nothing":              {"", nil},
		"one":                  {"a\n", []string{"a"}},
		"no end":               {"a\nb", []string{"a", "b"}},
		"empty lines":          {"\n\na\n\n", []string{"", "", "a", ""}},
		"CR LF":                {"a\r\nb\r\n", []string{"a", "b"}},
		"a CR that is text":    {"a\rb\r\r\n", []string{"a\rb\r"}},
		"full":                 {full + "\nb\n", []string{full, "b"}},
		"full, CR LF":          {full + "\r\nb\n", []string{full, "b"}},
		"full, no end":         {full, []string{full}},
		"one too long":         {"a\n" + full + "x\nb\n", []string{"a", "!", "b"}},
		"two too long":         {"a\n" + full + "xy\nb\n", []string{"a", "!", "b"}},
		"far too long":         {full + full + full + "\nb", []string{"!", "b"}},
		"far too long, no end": {"a\n" + full + full, []string{"a", "!"}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, readAll(t, strings.NewReader(test.input), limit))
			assert.Equal(t, test.want, readAll(t, iotest.HalfReader(strings.NewReader(test.input)), limit))
		})
	}
}

func TestAnInputThatFails(t *testing.T) {
	broken := errors.New("broken")
	r := bufio.NewReader(io.MultiReader(strings.NewReader("a\nb"), iotest.ErrReader(broken)))
	line, err := nextLine(r, 10)
	require.NoError(t, err)
	assert.Equal(t, "a", line)
	_, err = nextLine(r, 10)
	assert.ErrorIs(t, err, broken)
}

// A short stream shows no progress.
func TestProgressOfAStream(t *testing.T) {
	var shown []int
	s := lineStream{begun: time.Now()}
	s.Shown = func(accepted, _ int) { shown = append(shown, accepted) }
	answer := func() { s.noteReply(client.PublishRequest{}, wire.PostReply{ID: "a_1"}, nil) }
	answer()
	assert.Empty(t, shown)
	s.begun = s.begun.Add(-time.Second)
	answer()
	answer()
	assert.Equal(t, []int{2}, shown)
}

// One message is singular.
func TestTheEndOfAStream(t *testing.T) {
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	s := lineStream{readErr: errors.New("broken"), sent: Sent{Node: 1, Accepted: 1}}
	assert.EqualError(t, s.endError(interrupted, nil), "interrupted: 1 message was accepted by node 1")
	assert.EqualError(t, s.endError(t.Context(), nil), "read standard input: broken; 1 message was accepted")
	assert.Equal(t, "1 message of 64 B, up to 0 in flight", Plan{Messages: 1, Size: 64}.words(1))
}
