package textfile

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// readLines reads all lines. It returns "!" for one that is too long.
func readLines(t *testing.T, in io.Reader, limit int) (all []string) {
	t.Helper()
	for lines := NewLines(in, limit); ; {
		line, err := lines.Next()
		switch {
		case errors.Is(err, io.EOF):
			return all
		case errors.Is(err, ErrLineTooLong):
			line = "!"
		default:
			require.NoError(t, err)
		}
		all = append(all, line)
	}
}

func TestLines(t *testing.T) {
	const limit = 100_000
	full := strings.Repeat("x", limit)
	for name, test := range map[string]struct {
		input string
		want  []string
	}{
		"nothing":              {"", nil},
		"one":                  {"a\n", []string{"a"}},
		"no end":               {"a\nb", []string{"a", "b"}},
		"blank lines":          {"\n \t\n a \n\n", []string{" a "}},
		"CR LF":                {"a\r\nb\r\n", []string{"a", "b"}},
		"CR":                   {"a\r\rb\r", []string{"a", "b"}},
		"CR, beyond the limit": {full + "\r" + full + "\r\nb", []string{full, full, "b"}},
		"a CR that is text":    {"a\rb\r\r\n", []string{"a\rb\r"}},
		"marks":                {"\ufeffa\n\ufeff" + full + "\r\n", []string{"a", full}},
		"UTF-16":               {"\xff\xfea\x00\r\x00\n\x00\xe9\x00", []string{"a", "é"}},
		"full":                 {full + "\nb\n", []string{full, "b"}},
		"full, CR LF":          {full + "\r\nb\n", []string{full, "b"}},
		"full, no end":         {full, []string{full}},
		"one too long":         {"a\n" + full + "x\nb\n", []string{"a", "!", "b"}},
		"two too long":         {"a\n" + full + "xy\nb\n", []string{"a", "!", "b"}},
		"CR fills the buffer":  {full + "wxyz\r\nb\nc\n", []string{"!", "b", "c"}},
		"far too long":         {full + full + full + "\nb", []string{"!", "b"}},
		"far too long, no end": {"a\n" + full + full, []string{"a", "!"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, readLines(t, strings.NewReader(test.input), limit))
			assert.Equal(t, test.want, readLines(t, iotest.HalfReader(strings.NewReader(test.input)), limit))
		})
	}
}

func TestAnInputThatFails(t *testing.T) {
	broken := errors.New("broken")
	lines := NewLines(io.MultiReader(strings.NewReader("a\nb"), iotest.ErrReader(broken)), 10)
	line, err := lines.Next()
	require.NoError(t, err)
	assert.Equal(t, "a", line)
	_, err = lines.Next()
	assert.ErrorIs(t, err, broken)
}

// zeros is an endless input that counts the bytes that were read.
type zeros struct{ count int }

func (z *zeros) Read(p []byte) (int, error) {
	clear(p)
	z.count += len(p)
	return len(p), nil
}

func TestAnEndlessLine(t *testing.T) {
	var in zeros
	lines := NewLines(&in, 10_000)
	_, err := lines.Next()
	assert.ErrorIs(t, err, ErrLineTooLong)
	assert.Less(t, in.count, 11_000)
	_, err = lines.Next()
	assert.ErrorIs(t, err, ErrEndlessLine)
	assert.Equal(t, 1, lines.Number())
}

// blocked fails the test if it is read, where a terminal would wait.
type blocked struct{ t *testing.T }

func (b blocked) Read([]byte) (int, error) {
	b.t.Error("the reader waits for more input")
	return 0, io.EOF
}

func TestACompleteLineIsReturnedAtOnce(t *testing.T) {
	for _, typed := range []string{"a\n", "a\r\n", "\xff\xfea\x00\n\x00"} {
		line, err := NewLines(io.MultiReader(strings.NewReader(typed), blocked{t}), 100).Next()
		require.NoError(t, err)
		assert.Equal(t, "a", line)
		_, err = io.ReadFull(NewReader(io.MultiReader(strings.NewReader(typed), blocked{t})), make([]byte, 2))
		require.NoError(t, err)
	}
}

// FuzzLines compares the lines of UTF-8 text with those of strings.Split.
func FuzzLines(f *testing.F) {
	f.Add("a 1\n\n b\r\n" + strings.Repeat("x", 40) + "\nc")
	f.Add("\xff\xfea\x00\r\x00")
	f.Fuzz(func(t *testing.T, text string) {
		const limit = 20
		readLines(t, strings.NewReader(text), limit)
		text = "first line\n" + strings.NewReplacer(byteOrderMark, "?", "\x00", "?").Replace(text)
		var want []string
		for line := range strings.SplitSeq(text, "\n") {
			line = strings.TrimSuffix(line, "\r")
			if len(line) > limit {
				want = append(want, "!")
			} else if strings.TrimSpace(line) != "" {
				want = append(want, line)
			}
		}
		require.Equal(t, want, readLines(t, iotest.OneByteReader(strings.NewReader(text)), limit))
	})
}
