package textfile

import (
	"encoding/csv"
	"io"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReaderGivesUTF8WithLineFeeds(t *testing.T) {
	for name, tc := range map[string]struct{ in, want string }{
		"empty":                      {"", ""},
		"plain":                      {"a\nb", "a\nb"},
		"byte order mark":            {"\ufeffa\n", "a\n"},
		"half a mark":                {"\xef\xbb", "\xef\xbb"},
		"CR LF":                      {"a\r\n\r\nb\r\n", "a\n\nb\n"},
		"CR":                         {"a\r\rb\r", "a\n\nb\n"},
		"UTF-16 LE":                  {"\xff\xfe\xe4\x00\r\x00\n\x00b\x00", "ä\nb"},
		"UTF-16 BE":                  {"\xfe\xff\x00\xe4\x00\n\xd8\x3d\xde\x42", "ä\n🙂"},
		"UTF-32 LE":                  {"\xff\xfe\x00\x00a\x00\x00\x00\x42\xf6\x01\x00", "a🙂"},
		"UTF-32 BE":                  {"\x00\x00\xfe\xff\x00\x00\x00a", "a"},
		"UTF-16 LE, no mark":         {"1\x00 \x002\x00\n\x00", "1 2\n"},
		"UTF-16 BE, no mark, no end": {"\x001\x00 \x002", "1 2"},
		"UTF-32 LE, no mark":         {"1\x00\x00\x00\n\x00\x00\x00", "1\n"},
		"UTF-8 with a NUL":           {"a\x00b\nc\x00\n", "a\x00b\nc\x00\n"},
		"only NUL":                   {"\x00\x00\x00\x00", "\x00\x00\x00\x00"},
		"gzip":                       {"\x1f\x8b\b\x00\n\x00", "\x1f\x8b\b\x00\n\x00"},
		"bytes of no UTF-8":          {"\xff\xe4\n", "\xff\xe4\n"},
	} {
		t.Run(name, func(t *testing.T) {
			whole, split := strings.NewReader(tc.in), iotest.OneByteReader(strings.NewReader(tc.in))
			for _, source := range []io.Reader{whole, split} {
				got, err := io.ReadAll(NewReader(source))
				require.NoError(t, err)
				assert.Equal(t, tc.want, string(got))
			}
		})
	}
}

func TestUTF16WithoutMarkOrLatinLetters(t *testing.T) {
	got, err := io.ReadAll(NewReader(strings.NewReader("\x14\x04\x30\x04\n\x00")))
	require.NoError(t, err)
	assert.Equal(t, "Да\n", string(got))
}

// FuzzReader checks that a text survives every encoding, and that UTF-8 is never taken for another one.
func FuzzReader(f *testing.F) {
	f.Add("1 2\r\n2 3\r")
	f.Add("上🙂\n\xff")
	f.Fuzz(func(t *testing.T, text string) {
		read := func(content string) string {
			got, err := io.ReadAll(NewReader(iotest.HalfReader(strings.NewReader(content))))
			require.NoError(t, err)
			return string(got)
		}
		require.NotContains(t, read(text), "\r")
		if !utf8.ValidString(text) || strings.Contains(text, "\x00") {
			return
		}
		want := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
		require.Equal(t, strings.TrimPrefix(want, byteOrderMark), read(text))
		for _, e := range wideEncodings() {
			for _, start := range []string{byteOrderMark, "a b\t1\n."} {
				encoded, err := e.NewEncoder().String(start + text)
				require.NoError(t, err)
				require.Equal(t, strings.TrimPrefix(start, byteOrderMark)+want, read(encoded))
			}
		}
	})
}

// FuzzCell checks that no cell of a CSV file is a formula, and that its text can be recovered.
func FuzzCell(f *testing.F) {
	f.Add("=HYPERLINK(\"a\",1)")
	f.Add("-1e3")
	f.Fuzz(func(t *testing.T, text string) {
		var file strings.Builder
		w := NewCSVWriter(&file)
		w.Write([]string{"1", text})
		require.NoError(t, w.Flush())
		row, err := csv.NewReader(strings.NewReader(file.String())).Read()
		require.NoError(t, err)
		if _, err := strconv.ParseFloat(strings.TrimLeft(row[1], " "), 64); err != nil {
			require.NotRegexp(t, `^ *[-=+@\t\r]`, row[1])
		}
		require.Equal(t, strings.ReplaceAll(text, "\r\n", "\n"), UnescapeCell(row[1]))
	})
}

func TestCellsAreNoFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "Berlin": "Berlin", "-1.5e3": "-1.5e3", "'t Zand": "'t Zand", "a=b": "a=b",
		"=1+1": "'=1+1", "@SUM(A1)": "'@SUM(A1)", "-1+2": "'-1+2", " =1": "' =1", "'=1": "''=1", "-Inf": "'-Inf",
		"＝1": "'＝1", "\xff": "\xff",
	} {
		assert.Equal(t, want, EscapeCell(text))
		assert.Equal(t, text, UnescapeCell(want))
	}
}
