package agentlog

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/netip"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
)

// The limits keep the memory bounded, whatever the input is.
const (
	maxLine     = 64 << 10 // longer lines are skipped
	maxNames    = 100_000
	maxSegments = 200_000
	maxEvents   = 200_000_000
	maxUntimed  = 200_000 // a file is no log if it begins with this many lines without a time
)

// errNotText ends the reading of a file that has a zero byte before its first time, as archives and programs do.
var errNotText = errors.New("not text")

// A fileReader sorts the lines of a file into streams.
type fileReader struct {
	*reader
	file string

	plain    *stream            // the stream of the lines without an origin, after a header
	byWords  map[string]*stream // the streams by the words of their origins
	byOrigin map[string]*stream // a cache that saves splitting the origin of each line

	previous *stream // the stream of the line before, or nil

	hasTimes     bool
	untimedLines int // the lines before the first time
}

// readContent reads a file that is open.
func (r *reader) readContent(ctx context.Context, file string, source io.Reader) error {
	readUntilCanceled := func(p []byte) (int, error) {
		if err := ctx.Err(); err != nil {
			return 0, err
		}
		return source.Read(p)
	}

	f := fileReader{reader: r, file: file, byWords: map[string]*stream{}, byOrigin: map[string]*stream{}}
	content, err := textfile.Decompress(readerFunc(readUntilCanceled))
	if err == nil {
		err = f.readLines(content)
	}

	var pathError *fs.PathError
	compression, isOfCompression := errors.AsType[*textfile.CompressionError](err)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, problem.Invalid), isOfCompression && compression.ExceedsLimit:
		return problem.Wrap(problem.AsUsage(err), "cannot read %s", text.Printable(file))
	case errors.As(err, &pathError):
		return err
	case isOfCompression && compression.Unsupported != "":
		r.notes.add(notGzip, file+" ("+compression.Unsupported+")")
	case err == errNotText:
		r.notes.add(notText, file)
	case err != nil && err != io.EOF:
		r.notes.add(damaged, file)
	case len(f.byWords) == 0:
		r.notes.add(noLines, file)
	}
	return nil
}

type readerFunc func(p []byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

func (f *fileReader) readLines(content io.Reader) error {
	lines := textfile.NewLines(content, maxLine)
	for f.untimedLines < maxUntimed {
		endErr := f.batch.fill(lines)
		for i, text := range f.batch.texts {
			l := &f.batch.lines[i]
			f.hasTimes = f.hasTimes || l.precision != noTime
			if !f.hasTimes {
				f.untimedLines++
				if strings.Contains(trimSpace(text), "\x00") {
					return errNotText
				}
			}

			f.readLine(text, l)
			if err := f.checkLimits(); err != nil {
				return err
			}
		}

		if endErr == textfile.ErrEndlessLine {
			return refusal(fmt.Sprintf("line %d: %v", lines.Number(), endErr), "leave it out; a log has lines of text")
		}
		if endErr != nil {
			return endErr
		}
	}
	return nil
}

func (f *fileReader) readLine(text string, l *line) {
	if header, ok := strings.CutPrefix(text, "==> "); ok && strings.HasSuffix(header, " <==") {
		f.plain = f.streamOf(header) // head and tail name each file like this
		f.previous = f.plain
		return
	}

	if l.precision == withoutYear {
		l.at = f.calendar.place(l.at)
	}

	s := f.byOrigin[string(l.origin)]
	if len(l.origin) == 0 && f.plain != nil {
		s = f.plain
	}

	// The reason of an error may be on a further line, whose prefix cannot be told from its text.
	isError := l.complaint.Hint != nil
	isContinuation := isError && l.precision == noTime && l.level == noLevel && len(l.origin) == 0
	if isContinuation && f.previous != nil {
		s = f.previous
	}

	// Other programs may write any text before a time, and each such text would become a stream.
	isOfAgent := l.kind != 0 || l.software >= anyMemberlist || isError
	mayBeOfAgent := l.precision != noTime && l.level != noLevel && f.segments < maxSegments/2
	if s == nil && (isOfAgent || mayBeOfAgent) {
		s = f.streamOf(string(l.origin))
	}
	if s == nil {
		return
	}

	f.addLine(s, l)
	if l.precision != noTime || l.level != noLevel {
		f.previous = s
	}
}

func (f *fileReader) addLine(s *stream, l *line) {
	switch l.kind {
	case wanServer:
		_, name := cutLastLabel(l.name)
		f.addDatacenter(name)
	case datacenter:
		l.name = f.addDatacenter(l.name)
	case aliased:
		f.aliases[f.names.id(l.name)] = f.names.id(l.node)
	}

	var name nameID
	if l.kind != 0 {
		name = f.names.id(l.name)
		f.events++
	}

	before := len(s.segments)
	s.add(l, name)
	f.segments += len(s.segments) - before

	f.addComplaint(s, l)
	if l.address != "" {
		f.addAddress(name, l)
	}
}

// An advertisement is the address that an event of Serf gives for a member.
type advertisement struct {
	address string
	at      time.Duration
}

// addAddress remembers the address in an event, unless a later event has had another one.
func (f *fileReader) addAddress(member nameID, l *line) {
	known, isKnown := f.addresses[member]
	if isKnown && (known.address == l.address || known.at > l.at) {
		return
	}

	if _, err := netip.ParseAddr(l.address); err == nil {
		f.addresses[member] = advertisement{strings.Clone(l.address), l.at}
	}
}

// addDatacenter remembers a datacenter, and returns a copy of its name that does not keep the line in memory.
func (f *fileReader) addDatacenter(name string) string {
	name = f.names.texts[f.names.id(name)]
	f.datacenters[name] = true
	return name
}

// streamOf returns the stream of an origin, which may be new.
func (f *fileReader) streamOf(origin string) *stream {
	words := wordsOfOrigin(origin)
	key := strings.Join(words, " ")
	s := f.byWords[key]
	if s == nil {
		s = newStream(newSource(f.file, words))
		f.byWords[key] = s
		f.streams = append(f.streams, s)
		f.segments++
	}

	// Origins with line numbers are all different.
	if len(f.byOrigin) < 4*len(f.byWords) {
		f.byOrigin[origin] = s
	}
	return s
}

func (r *reader) checkLimits() error {
	const hint = "give the logs of one cluster, and of a shorter time"
	switch {
	case len(r.names.texts) > maxNames:
		return refusal(fmt.Sprintf("the logs name more than %s members", text.Thousands(maxNames)), hint)
	case r.events > maxEvents:
		return refusal(fmt.Sprintf("the logs have more than %s events", text.Thousands(maxEvents)), hint)
	case r.segments > maxSegments:
		reason := fmt.Sprintf("the logs have more than %s prefixes, starts and jumps back in time",
			text.Thousands(maxSegments))
		return refusal(reason, "give a file for each agent, with its lines in their original order")
	}
	return nil
}

// refusal returns the error for input that exceeds a limit.
func refusal(reason, hint string) error { return problem.Usagef("%s", reason).WithHint(hint) }
