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

// The versions that this package writes. It also reads version 1, whose header has no checksum.
const (
	Format         = 2
	ExtendedFormat = 3 // for topics and signatures, see Journal.Extend
	UrgentFormat   = 4 // for urgent messages, too
)

const (
	headerSize = 38
	sumSize    = len("01234567 ")
)

func header(format int, size int64) []byte {
	if format == 1 {
		return fmt.Appendf(nil, "gossip journal 1 %020d\n", size)
	}
	line := fmt.Appendf(nil, "gossip journal %d %011x", format, size)
	return fmt.Appendf(line, " %08x\n", crc32.ChecksumIEEE(line))
}

// parseHeader returns the format 0 if the header is broken.
func parseHeader(line []byte) (format int, size int64) {
	var digits string
	_, _ = fmt.Sscanf(string(line), "gossip journal %d %s", &format, &digits) // the comparison below checks it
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

// load reads all records, and sets the size of the journal to the end of the last line.
func (j *Journal) load(read func(record []byte) error) (damage string, err error) {
	var found []string
	first := make([]byte, headerSize)
	_, _ = j.file.ReadAt(first, 0) // the zeros after a short read are no header
	format, wanted := parseHeader(first)
	if format > UrgentFormat {
		return "", fmt.Errorf("%s has format %d, which only a later version of gossip can read", j.path, format)
	}
	j.extendedTo = format
	if j.format = format; format == 0 {
		found = append(found, "its first line is broken")
	}
	j.size = headerSize
	in, unreadable := bufio.NewReaderSize(io.NewSectionReader(j.file, headerSize, math.MaxInt64), 64<<10), 0
	line, err := j.readLine(in)
	for ; err == nil; line, err = j.readLine(in) {
		j.size += int64(len(line))
		unreadable += readRecords(line, read)
	}
	if err != io.EOF {
		return "", err
	}
	if unreadable > 0 {
		found = append(found, fmt.Sprintf("%d bytes are unreadable", unreadable))
	}
	if len(line) > 0 || j.size < wanted {
		found = append(found, "its end is cut off")
	}
	return strings.Join(found, ", and "), nil
}

// readLine returns the line that starts at j.size. It reads a long line twice, in order to allocate it once.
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
		return []byte{0}, err // only that there is a rest matters
	}
	line := make([]byte, length)
	_, err = j.file.ReadAt(line, j.size)
	return line, err
}

// readRecords passes the record of a line to read, and returns how many bytes were damaged. A line has several
// records if the newline between them was hit.
func readRecords(line []byte, read func(record []byte) error) (unreadable int) {
	for len(line) > 0 {
		length := firstRecord(line)
		if length == 0 {
			return unreadable + readLastRecord(line, read)
		}
		if line[length-1] != '\n' {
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

// firstRecord returns the length of the first record of a line with its checksum, or 0 if it is damaged.
func firstRecord(line []byte) int {
	record := line[min(sumSize, len(line)):]
	if bytes.HasPrefix(line, appendSum(nil, record)) {
		return len(line)
	}
	sum, summed, newline := uint32(0), 0, []byte("\n")
	for end := 0; end+sumSize < len(record); end++ { // where the newline would be
		if record[end+sumSize] != ' ' {
			continue // no checksum follows
		}
		sum, summed = crc32.Update(sum, crc32.IEEETable, record[summed:end]), end
		if bytes.HasPrefix(line, fmt.Appendf(nil, "%08x ", crc32.Update(sum, crc32.IEEETable, newline))) {
			return sumSize + end + 1
		}
	}
	return 0
}

// readLastRecord looks for a sound record at the end of a damaged line, and returns how many bytes precede it.
func readLastRecord(line []byte, read func(record []byte) error) (unreadable int) {
	const maxTries = 100 // each reads the rest of the line
	for start, tries := 1, 0; start+sumSize < len(line) && tries < maxTries; start++ {
		sum, record := line[start:start+sumSize], line[start+sumSize:]
		if sum[sumSize-1] != ' ' || len(bytes.Trim(sum[:sumSize-1], "0123456789abcdef")) > 0 {
			continue
		}
		if tries++; bytes.Equal(sum, appendSum(nil, record)) && read(record) == nil {
			return start
		}
	}
	return len(line)
}

// KeepCopy copies the file to a new one beside it, and returns the path of that. If the disk is too full, it
// makes a hard link, which takes no space, but also gets the records that are appended until Rewrite.
func (j *Journal) KeepCopy() (path string, err error) {
	for number := 1; ; number++ {
		path = fmt.Sprintf("%s.damaged-%d", j.path, number)
		if err = j.copyTo(path); errors.Is(err, fs.ErrExist) {
			continue
		}
		if err != nil && os.Link(j.path, path) != nil {
			return "", err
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
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		_ = os.Remove(path)
	}
	return err
}
