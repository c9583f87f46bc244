package journal

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// These are the formats that this package writes. It also reads format 1, whose header has no checksum.
const (
	Format         = 2
	ExtendedFormat = 3 // adds topics and signatures; see Journal.Extend
	UrgentFormat   = 4 // adds urgent messages
)

const (
	headerSize = 38               // the size of the first line, in every format
	sumSize    = len("01234567 ") // the size of the checksum and the space that precede each record
)

// header returns the first line of a journal whose file has the given size.
func header(format int, size int64) []byte {
	if format == 1 {
		return fmt.Appendf(nil, "gossip journal 1 %020d\n", size)
	}
	line := fmt.Appendf(nil, "gossip journal %d %011x", format, size)
	return fmt.Appendf(line, " %08x\n", crc32.ChecksumIEEE(line))
}

// parseHeader returns the format and the file size that a header records. The format is 0 if the header is broken.
func parseHeader(line []byte) (format int, size int64) {
	var digits string
	_, _ = fmt.Sscanf(string(line), "gossip journal %d %s", &format, &digits) // validated by the comparison below

	base := 16
	if format == 1 {
		base = 10
	}
	size, _ = strconv.ParseInt(digits, base, 64)
	if !bytes.Equal(line, header(format, size)) {
		return 0, 0
	}
	return format, size
}

func appendSum(b, record []byte) []byte { return fmt.Appendf(b, "%08x ", crc32.ChecksumIEEE(record)) }

// load passes all intact records to read, and sets j.size to the end of the last complete line. damage describes what
// is wrong with the file, or is "" if nothing is.
func (j *Journal) load(read func(record []byte) error) (damage string, err error) {
	first := make([]byte, headerSize)
	_, _ = j.file.ReadAt(first, 0) // a short read leaves zeros, which parseHeader refuses
	format, recordedSize := parseHeader(first)
	if format > UrgentFormat { // UrgentFormat is the latest format
		return "", fmt.Errorf("%s has format %d, which only a later version of gossip can read", j.path, format)
	}
	j.format = format
	j.extendedTo = format
	j.size = headerSize

	body := io.NewSectionReader(j.file, headerSize, math.MaxInt64)
	in := bufio.NewReaderSize(body, 64<<10)
	unreadable := 0
	var hasPartialLine bool
	for {
		line, err := j.readLine(in)
		if err == io.EOF {
			hasPartialLine = len(line) > 0
			break
		}
		if err != nil {
			return "", err
		}
		j.size += int64(len(line))
		unreadable += readRecords(line, read)
	}

	var found []string
	if format == 0 {
		found = append(found, "its first line is broken")
	}
	if unreadable > 0 {
		found = append(found, fmt.Sprintf("%d bytes are unreadable", unreadable))
	}
	if hasPartialLine || j.size < recordedSize {
		found = append(found, "its end is cut off")
	}
	return strings.Join(found, ", and "), nil
}

// readLine returns the next line of in, which starts at the offset j.size of the file. At the end of the file it
// returns io.EOF, and the result is not empty if the last line lacks its newline.
//
// readLine reads a long line twice: first from in to measure it, and then from the file into a buffer of that size. So
// the line is allocated only once.
func (j *Journal) readLine(in *bufio.Reader) ([]byte, error) {
	piece, err := in.ReadSlice('\n')
	if err != bufio.ErrBufferFull {
		return bytes.Clone(piece), err
	}

	length := len(piece)
	for err == bufio.ErrBufferFull {
		piece, err = in.ReadSlice('\n')
		length += len(piece)
	}
	if err != nil {
		return []byte{0}, err // a placeholder for the partial line, whose content the caller does not need
	}

	line := make([]byte, length)
	_, err = j.file.ReadAt(line, j.size)
	return line, err
}

// readRecords passes the records of a line to read, and returns how many bytes were damaged. A line has several
// records if the newline between them was corrupted.
func readRecords(line []byte, read func(record []byte) error) (unreadable int) {
	for len(line) > 0 {
		length := firstRecordLength(line)
		if length == 0 {
			return unreadable + readLastRecord(line, read)
		}

		if line[length-1] != '\n' { // the record is intact except for its newline, so restore the newline
			line[length-1] = '\n'
			unreadable++
		}
		if read(line[sumSize:length]) != nil {
			unreadable += length
		}
		line = line[length:]
	}
	return unreadable
}

// firstRecordLength returns the length of the first record of a line, including its checksum. It returns 0 if that
// record is damaged.
func firstRecordLength(line []byte) int {
	record := line[min(sumSize, len(line)):]
	if bytes.HasPrefix(line, appendSum(nil, record)) {
		return len(line)
	}

	// The record's newline may be corrupted, so that the next record follows on the same line. Try each position as
	// the place of that newline, and check whether the record up to there has the checksum that begins the line.
	var sum uint32 // the CRC-32 of record[:summed]
	summed := 0
	for newlineAt := 0; newlineAt+sumSize < len(record); newlineAt++ {
		nextSumEnd := record[newlineAt+sumSize] // a space, if the next record's checksum follows newlineAt
		if nextSumEnd != ' ' {
			continue
		}
		sum = crc32.Update(sum, crc32.IEEETable, record[summed:newlineAt])
		summed = newlineAt
		sumWithNewline := crc32.Update(sum, crc32.IEEETable, []byte("\n"))
		if bytes.HasPrefix(line, fmt.Appendf(nil, "%08x ", sumWithNewline)) {
			return sumSize + newlineAt + len("\n")
		}
	}
	return 0
}

// readLastRecord looks for an intact record at the end of a damaged line, and passes it to read. It returns how many
// bytes precede that record, or the length of the line if there is no such record.
func readLastRecord(line []byte, read func(record []byte) error) (unreadable int) {
	const maxTries = 100 // each try computes a checksum over the rest of the line
	tries := 0
	for start := 1; start+sumSize < len(line) && tries < maxTries; start++ {
		sum, record := line[start:start+sumSize], line[start+sumSize:]
		if !looksLikeSum(sum) {
			continue
		}

		tries++
		if !bytes.Equal(sum, appendSum(nil, record)) {
			continue
		}
		if err := read(record); err == nil {
			return start
		}
	}
	return len(line)
}

// looksLikeSum reports whether sumSize bytes are hexadecimal digits followed by a space.
func looksLikeSum(b []byte) bool {
	digits, last := b[:sumSize-1], b[sumSize-1]
	return last == ' ' && len(bytes.Trim(digits, "0123456789abcdef")) == 0
}

// KeepCopy copies the journal to a new file beside it, and returns the path of the copy. If copying fails, as on a full
// disk, KeepCopy makes a hard link instead, which takes no space. Unlike a copy, the link also shows the records that
// are appended later, until Rewrite replaces the journal's file.
func (j *Journal) KeepCopy() (path string, err error) {
	for number := 1; ; number++ {
		path = fmt.Sprintf("%s.damaged-%d", j.path, number)
		err = j.copyTo(path)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err != nil {
			if linkErr := os.Link(j.path, path); linkErr != nil {
				return "", err
			}
		}
		return path, SyncPath(filepath.Dir(path))
	}
}

func (j *Journal) copyTo(path string) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	_, err = io.Copy(file, io.NewSectionReader(j.file, 0, math.MaxInt64))
	err = errors.Join(err, file.Sync(), file.Close())
	if err != nil {
		_ = os.Remove(path)
	}
	return err
}
