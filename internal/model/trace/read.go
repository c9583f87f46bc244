package trace

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/files/textfile"
	"gossip/internal/plugin/catalog"
)

// ParsedRecord is a line between the header and the end of a trace. Fields that its kind does not have are
// zero. Slices are valid until the next line is read.
type ParsedRecord struct {
	Raw    []byte             `json:"-"` // with its line end
	Round  int64              `json:"-"` // 0 in an asynchronous run
	Kind   RecordKind         `json:"-"`
	Packet *gossip.PacketKind `json:"-"` // nil if there is none

	At   time.Duration `json:"t"`
	Node gossip.NodeID `json:"node"`
	Peer gossip.NodeID `json:"peer"` // 0 for a delivery at the origin

	Message int             `json:"message"` // its number, from 1 in the order of acceptance
	Text    string          `json:"text"`    // its beginning, for a delivery at the origin
	Hop     int             `json:"hop"`     // of this copy when it arrives
	Path    []gossip.NodeID `json:"path"`    // of a delivery or an arrival, to Node

	Messages []int   `json:"messages"` // that a control packet lists
	Body     string  `json:"body"`     // its beginning, see wire.AppendBody
	Sum      float64 `json:"sum"`      // see gossip.SumWeight
	Weight   float64 `json:"weight"`
	Ranges   int     `json:"ranges"` // number of ranges in a reconciliation packet
	Keys     int     `json:"keys"`   // listed in these ranges
	Want     int     `json:"want"`   // messages that it asks for

	Peers []gossip.NodeID `json:"peers"` // of a view
	State string          `json:"state"` // of a member, see gossip.MemberState
	Cause string          `json:"cause"`

	Key       string `json:"key"`  // of the shared state; Text is the beginning of its value
	ValueKind string `json:"kind"` // see crdt.Value

	Conduct   gossip.Conduct `json:"conduct"`
	IsChanged bool           `json:"changed"` // the message has another text than its origin gave it
	IsUrgent  bool           `json:"urgent"`  // the message of a delivery at the origin

	// Only the trace of a judged run has these. There, Cause is the fault that dropped a packet.
	PacketID      int           `json:"packet_id"`      // from 1; of a delivery: the first copy
	Type          string        `json:"type"`           // of the body of a packet that is sent
	SenderUnknown bool          `json:"sender_unknown"` // a delivery without a Peer that is not at the origin
	After         time.Duration `json:"after"`          // such a delivery happened between After and At
	Service       string        `json:"service"`        // whose reply named the value for such a delivery
	OneWay        bool          `json:"one_way"`        // a link changed only from Node to Peer
}

type Error struct {
	Line int // from 1
	Err  error
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

func (e *Error) Unwrap() error { return e.Err }

// Reader reads a trace line by line. The hashes at the end show whether the trace was changed.
type Reader struct {
	lines       *bufio.Scanner
	line        int           // number of the last line that was read
	at          time.Duration // time of the last record
	header      Header
	headerLine  []byte
	packetKinds []*gossip.PacketKind
	recordsHash hash.Hash
	record      ParsedRecord
	end         Footer
}

// maxTraceLine limits the memory of a reader, in bytes. A path through a million nodes takes half of it.
const maxTraceLine = 16 << 20

// NewReader reads the header. The hashes still match if the encoding or the line ends were converted.
func NewReader(in io.Reader) (*Reader, error) {
	r := &Reader{lines: bufio.NewScanner(textfile.NewReader(in)), recordsHash: sha256.New()}
	r.lines.Buffer(make([]byte, traceBuffer), maxTraceLine)
	r.lines.Split(withLineEnds)
	line, err := r.nextLine()
	if errors.Is(err, io.EOF) {
		return nil, &Error{1, errors.New("the file is empty: expected a trace header")}
	}
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(line, &r.header)
	if bad := r.header.check(); bad != nil {
		err = bad // a wrong format explains more than an error of JSON
	}
	if err != nil {
		return nil, &Error{1, fmt.Errorf("invalid trace header: %w", err)}
	}
	r.headerLine, r.packetKinds = slices.Clone(line), packetKindsOf(r.header)
	return r, nil
}

// packetKindsOf returns the kinds that the packets of a trace can have. Those of its protocol and membership
// come first, because other rows may use the same names.
func packetKindsOf(h Header) []*gossip.PacketKind {
	protocol, _ := catalog.LookupProtocol(h.Protocol) // an unknown one has no kinds of its own
	membership, _ := catalog.LookupMembership(h.Membership)
	return slices.Concat(protocol.Packets, membership.Packets, catalog.PacketKinds())
}

// withLineEnds splits a trace into lines. They keep their ends, because the hashes include these.
func withLineEnds(data []byte, atEnd bool) (int, []byte, error) {
	length := bytes.IndexByte(data, '\n') + 1
	if length == 0 && atEnd {
		length = len(data)
	}
	if length == 0 {
		return 0, nil, nil
	}
	return length, data[:length], nil
}

func (r *Reader) Header() Header { return r.header }

// HeaderLine returns the first line with its line end. It may contain any character.
func (r *Reader) HeaderLine() []byte { return r.headerLine }

// End returns the last line. Call it after Next has returned io.EOF.
func (r *Reader) End() Footer { return r.end }

// Next returns the next record, which is valid until the next call, or io.EOF at the end of a complete
// trace. Other errors are a *Error, unless the file could not be read. After an error nothing more can
// be read.
func (r *Reader) Next() (*ParsedRecord, error) {
	line, err := r.advance()
	if errors.Is(err, io.EOF) && r.end.At != r.at {
		err = &Error{r.line, errors.New("the end record and the last event have different times")}
	}
	if err != nil {
		return nil, err
	}
	if err := r.parse(line); err != nil {
		return nil, &Error{r.line, err}
	}
	return &r.record, nil
}

// Skip skips a record without parsing it, which is much faster. At the end it checks the hashes as Next
// does.
func (r *Reader) Skip() error {
	_, err := r.advance()
	return err
}

// advance returns the next line if it is a record. Otherwise it checks the end.
func (r *Reader) advance() ([]byte, error) {
	line, err := r.nextLine()
	switch {
	case errors.Is(err, io.EOF):
		err = errors.New("the trace is truncated after this line: the end record is missing")
		return nil, &Error{r.line, err}
	case err != nil:
		return nil, err
	case bytes.Contains(line, []byte(`"event":"end"`)): // inside a text the quotes would have backslashes
		return nil, r.checkEnd(line)
	}
	r.recordsHash.Write(line)
	return line, nil
}

// parse reads a record, and refuses what could mislead its user.
func (r *Reader) parse(line []byte) error {
	r.record = ParsedRecord{
		Raw: line, Path: r.record.Path[:0], Messages: r.record.Messages[:0],
	}
	parsed := struct {
		*ParsedRecord
		Event      string `json:"event"`
		PacketKind string `json:"packet"`
	}{ParsedRecord: &r.record}
	if err := json.Unmarshal(line, &parsed); err != nil {
		return fmt.Errorf("invalid trace record: %w", err)
	}
	beyondASCII := func(c rune) bool { return c > '~' } // a terminal might take it for a command
	kind := slices.Index(eventNames[:], parsed.Event)
	packet := slices.IndexFunc(r.packetKinds, func(k *gossip.PacketKind) bool {
		return k.String() == parsed.PacketKind
	})
	highest := max(r.record.Node, r.record.Peer)
	for _, peer := range r.record.Peers {
		highest = max(highest, peer)
	}
	switch record := &r.record; {
	case bytes.ContainsFunc(line, beyondASCII):
		return errors.New("the record contains non-ASCII characters")
	case kind < 1:
		return fmt.Errorf("unknown event %.40q", parsed.Event)
	case packet < 0 && RecordKind(kind).hasPacket() && r.header.Module != "":
		return fmt.Errorf("the packet type %.40q is from the module %.100q; read the trace with its program",
			parsed.PacketKind, r.header.Module)
	case packet < 0 && RecordKind(kind).hasPacket():
		return fmt.Errorf("unknown packet type %.40q", parsed.PacketKind)
	case record.Node < 1 || slices.Contains(record.Peers, 0):
		return errors.New("a node ID is missing or 0")
	case int(highest) > r.header.NumNodes:
		return fmt.Errorf("unknown node %d: node IDs range from 1 to %d", highest, r.header.NumNodes)
	case record.At < r.at:
		return fmt.Errorf("time goes backward, from %d to %d ns", r.at, record.At)
	}
	r.at = r.record.At
	r.record.Kind = RecordKind(kind)
	if r.header.Judged != nil {
		if err := r.record.checkJudged(); err != nil {
			return err
		}
	}
	if packet >= 0 {
		r.record.Packet = r.packetKinds[packet]
	}
	if r.header.Synchronous {
		r.record.Round = int64(r.record.At) / r.header.RoundNS
	}
	return nil
}

// checkEnd returns io.EOF if the last line is right.
func (r *Reader) checkEnd(line []byte) error {
	err := json.Unmarshal(line, &r.end)
	records := int64(r.line - 2) // without the header and the end
	switch {
	case err != nil:
		err = fmt.Errorf("invalid end record: %w", err)
	case !slices.Contains(Ends(), r.end.Reason):
		err = fmt.Errorf("unknown end reason %.40q", r.end.Reason)
	case r.end.Records != records:
		err = fmt.Errorf("the end record counts %d records, but the trace has %d", r.end.Records, records)
	case r.end.Header != hashOf(r.headerLine):
		err = errors.New("the header was modified: hash mismatch")
	case r.end.Hash != hex.EncodeToString(r.recordsHash.Sum(nil)):
		err = errors.New("the records were modified: hash mismatch")
	}
	if err != nil {
		return &Error{r.line, err}
	}
	if _, err := r.nextLine(); err != nil {
		return err
	}
	return &Error{r.line, errors.New("unexpected data after the end record")}
}

// nextLine returns the next line with its line end.
func (r *Reader) nextLine() ([]byte, error) {
	var line []byte
	if r.lines.Scan() {
		line = r.lines.Bytes()
	}
	err := r.lines.Err()
	switch {
	case bytes.HasSuffix(line, []byte("\n")):
		r.line++
		return line, nil
	case errors.Is(err, bufio.ErrTooLong):
		return nil, &Error{r.line + 1, fmt.Errorf("the line is longer than %d bytes", maxTraceLine)}
	case err != nil:
		return nil, fmt.Errorf("read the trace after line %d: %w", r.line, err)
	case len(line) > 0:
		return nil, &Error{r.line + 1, errors.New("the line is truncated")}
	}
	return nil, io.EOF
}
