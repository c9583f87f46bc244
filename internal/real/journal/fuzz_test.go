package journal

import (
	"bytes"
	"errors"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// FuzzOpen checks that any file yields only whole records, and keeps them when another record is appended.
func FuzzOpen(f *testing.F) {
	var lines []byte
	for record := range bytes.Lines([]byte("one\ntwo words\n\n01234567 three\n")) {
		lines = append(appendSum(lines, record), record...)
	}
	for format := 1; format <= UrgentFormat+1; format++ {
		f.Add(append(header(format, int64(headerSize+len(lines))), lines...))
	}

	f.Fuzz(func(t *testing.T, content []byte) {
		path := Path(t.TempDir(), 1)
		require.NoError(t, os.WriteFile(path, content, 0o600))

		var records [][]byte
		j, damage, err := Open(path, func(record []byte) error {
			records = append(records, record)
			return nil
		})
		if err != nil {
			require.ErrorContains(t, err, "only a later version")
			return
		}

		size := headerSize
		for _, record := range records {
			require.Equal(t, len(record)-1, bytes.IndexByte(record, '\n'), "a record is one line")
			size += sumSize + len(record)
		}
		if damage == "" {
			assert.Equal(t, len(content), size, "without damage, the records account for every byte")
		}

		added := []byte("added\n")
		j.Append(added)
		require.NoError(t, errors.Join(j.Flush(), j.file.Close()))

		j, later, _ := open(t, path)
		require.NoError(t, j.file.Close())
		assert.Equal(t, append(records, added), later)
	})
}
