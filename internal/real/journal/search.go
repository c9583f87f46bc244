package journal

import (
	"bufio"
	"bytes"
	"io"
	"os"
)

// ContainsFunc reports whether a journal has a record that satisfies match. A damaged record counts as a match, because
// it may have been one. ContainsFunc neither locks nor changes the file, so a node may be using it.
func ContainsFunc(path string, match func(record []byte) bool) (bool, error) {
	file, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer file.Close()

	if _, err := file.Seek(headerSize, io.SeekStart); err != nil {
		return false, err
	}

	in := bufio.NewReader(file)
	for {
		line, err := in.ReadBytes('\n')
		if err == io.EOF {
			return len(line) > 0, nil
		}
		if err != nil {
			return false, err
		}

		record := line[min(sumSize, len(line)):]
		isIntact := bytes.HasPrefix(line, appendSum(nil, record))
		if !isIntact || match(record) {
			return true, nil
		}
	}
}
