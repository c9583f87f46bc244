package journal

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// lineOf returns the line that holds a record with this text.
func lineOf(text string) string {
	record := text + "\n"
	return string(appendSum(nil, []byte(record))) + record
}

// withBrokenNewline is like lineOf, but the line ends with another byte.
func withBrokenNewline(text string) string { return strings.TrimSuffix(lineOf(text), "\n") + "?" }

// fileWith writes a journal whose header is right for the lines, and appends rest.
func fileWith(t *testing.T, lines, rest string) (path string) {
	path = Path(t.TempDir(), 1)
	content := string(header(Format, int64(headerSize+len(lines)))) + lines + rest
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func TestOpenKeepsEachIntactRecordAndNamesTheDamage(t *testing.T) {
	const cutOff = "its end is cut off"
	for name, tt := range map[string]struct{ lines, rest, records, damage string }{
		"no records": {"", "", "", ""},
		"broken newlines": {withBrokenNewline("one has some more words") + withBrokenNewline("two") + lineOf("three"),
			"", "one has some more words\ntwo\nthree\n", "2 bytes are unreadable"},
		"garbage before a record":      {"garbage" + lineOf("one"), "", "one\n", "7 bytes are unreadable"},
		"a wrong sum after garbage":    {"garbage01234567 one\n", "", "", "20 bytes are unreadable"},
		"many words before a record":   {strings.Repeat("some words ", 200) + lineOf("one"), "", "one\n", "2200 bytes"},
		"a long number before it":      {strings.Repeat("1", 200) + lineOf("one"), "", "one\n", "200 bytes"},
		"a refused record":             {lineOf("refused") + lineOf("one"), "", "one\n", "17 bytes are unreadable"},
		"a refused one after garbage":  {"garbage" + lineOf("refused"), "", "", "24 bytes are unreadable"},
		"a crash before the header":    {lineOf("one"), lineOf("two"), "one\ntwo\n", ""},
		"a crash within a record":      {lineOf("one"), "0123", "one\n", cutOff},
		"a crash within a long record": {lineOf("one"), strings.Repeat("x", 200_000), "one\n", cutOff},
	} {
		t.Run(name, func(t *testing.T) {
			var records []byte
			j, damage, err := Open(fileWith(t, tt.lines, tt.rest), func(record []byte) error {
				if string(record) == "refused\n" {
					return errors.New("the reader refuses the record")
				}
				records = append(records, record...)
				return nil
			})
			require.NoError(t, err)
			defer j.Close()

			assert.Equal(t, tt.records, string(records))
			assert.Contains(t, damage, tt.damage)
			assert.Equal(t, tt.damage == "", damage == "", damage)
			assert.False(t, j.IsOutdated())
		})
	}
}

func TestContainsFuncCountsDamageAsAMatch(t *testing.T) {
	isWanted := func(record []byte) bool { return bytes.Equal(record, []byte("wanted\n")) }
	for lines, want := range map[string]bool{
		"":                                 false,
		lineOf("other"):                    false,
		lineOf("other") + lineOf("wanted"): true,
		lineOf("other") + "01234567 x\n":   true,
		lineOf("other") + "0123":           true,
	} {
		found, err := ContainsFunc(fileWith(t, lines, ""), isWanted)
		require.NoError(t, err)
		assert.Equal(t, want, found, "%q", lines)
	}

	_, err := ContainsFunc(Path(t.TempDir(), 1), isWanted)
	assert.ErrorIs(t, err, fs.ErrNotExist)
	_, err = ContainsFunc(t.TempDir(), isWanted)
	assert.Error(t, err, "a directory cannot be read")
}

func TestKeepCopyMakesALinkIfItCannotCopy(t *testing.T) {
	path := fileWith(t, "damage\n", "")
	j, _, _ := open(t, path)
	require.NoError(t, j.file.Close()) // so copying fails

	kept, err := j.KeepCopy()
	require.NoError(t, err)
	original, err := os.Stat(path)
	require.NoError(t, err)
	link, err := os.Stat(kept)
	require.NoError(t, err)
	assert.True(t, os.SameFile(original, link))

	require.NoError(t, os.Remove(path)) // so linking fails too
	_, err = j.KeepCopy()
	assert.ErrorIs(t, err, os.ErrClosed)
}
