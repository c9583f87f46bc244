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

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/files/textfile"
	"gossip/internal/plugin/catalog"
)

// ParsedRecord is a line between the header and the footer of a trace. Fields that do not apply to its kind are
// zero. Slices are valid until the next line is read.
type ParsedRecord struct {
	Raw    []byte             `json:"-"` // the line as it was read, including its line end
	Round  int64              `json:"-"` // 0 in an asynchronous run
	Kind   RecordKind         `json:"-"`
	Packet *gossip.PacketKind `json:"-"` // nil if there is none

	At   time.Duration `json:"t"`
	Node gossip.NodeID `json:"node"`
	Peer gossip.NodeID `json:"peer"` // 0 for a delivery at the origin

	Message int             `json:"message"` // the number of the message, from 1 in the order of acceptance
	Text    string          `json:"text"`    // the beginning of the text, for a delivery at the origin
	Hop     int             `json:"hop"`     // the hop count of this copy when it arrives
	Path    []gossip.NodeID `json:"path"`    // the path of a delivery or an arrival, which ends at Node

	Part   int `json:"part"`   // the index of the part that a packet carries
	Needed int `json:"needed"` // how many parts rebuild the message; 0 if the packet carries no part

	Messages []int   `json:"messages"` // the numbers of the messages that a control packet lists
	Body     string  `json:"body"`     // the beginning of the packet's body; see wire.AppendBody
	Sum      float64 `json:"sum"`      // see gossip.SumWeight
	Weight   float64 `json:"weight"`
	Ranges   int     `json:"ranges"` // the number of ranges in a reconciliation packet
	Keys     int     `json:"keys"`   // the number of keys that a reconciliation packet lists
	Want     int     `json:"want"`   // the number of messages that a reconciliation packet asks for

	Peers []gossip.NodeID `json:"peers"` // the peers in a new view
	State string          `json:"state"` // the new state of a member; see gossip.MemberState
	Cause string          `json:"cause"`

	Key       string `json:"key"`  // a key of the shared state; Text is then the beginning of its value
	ValueKind string `json:"kind"` // the kind of the key's value; see crdt.Value

	Conduct   gossip.Conduct `json:"conduct"`
	IsChanged bool           `json:"changed"` // the message has another text than its origin gave it
	IsUrgent  bool           `json:"urgent"`  // the message is urgent; set only for a delivery at the origin

	// Only the trace of a judged run has the following fields. In such a trace, Cause is the fault that dropped a
	// packet.
	PacketID      int           `json:"packet_id"`      // from 1; in a delivery, the packet that brought the value
	Type          string        `json:"type"`           // the type in the body of a sent packet
	SenderUnknown bool          `json:"sender_unknown"` // the delivery is not at the origin, but has no known Peer
	After         time.Duration `json:"after"`          // with SenderUnknown, the delivery was between After and At
	Service       string        `json:"service"`        // with SenderUnknown, the service whose reply named the value
	OneWay        bool          `json:"one_way"`        // the link changed only in the direction from Node to Peer
}

// Error is a defect in a line of a trace.
type Error struct {
	Line int // from 1
	Err  error
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

func (e *Error) Unwrap() error { return e.Err }

// Reader reads a trace line by line. The hashes at the end show whether the trace was changed.
type Reader struct {
	lines *bufio.Scanner
	line  int           // the number of the last line that was read
	at    time.Duration // the time of the last record

	header      Header
	headerLine  []byte
	packetKinds []*gossip.PacketKind // the kinds that the packets of this trace can have

	recordsHash hash.Hash    // the hash of the records so far
	record      ParsedRecord // the last record, whose memory is reused
	end         Footer
}

// maxTraceLine limits the memory of a reader: it is the length of the longest accepted line, in bytes. A path through a
// million nodes takes half of this length.
const maxTraceLine = 16 << 20

// NewReader returns a Reader that has read the header. The trace may be compressed with gzip. If another program has
// converted its text encoding or its line ends, the Reader undoes the conversion, so that the hashes still match.
func NewReader(in io.Reader) (*Reader, error) {
	content, err := textfile.Decompress(in)
	if err != nil {
		return nil, fmt.Errorf("read the trace: %w", err)
	}

	r := &Reader{lines: bufio.NewScanner(textfile.NewReader(content)), recordsHash: sha256.New()}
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
	if headerErr := r.header.check(); headerErr != nil {
		err = headerErr // an unsupported format explains more than a JSON error
	}
	if err != nil {
		return nil, &Error{1, fmt.Errorf("invalid trace header: %w", err)}
	}

	r.headerLine = slices.Clone(line)
	r.packetKinds = packetKindsOf(r.header)
	return r, nil
}

// packetKindsOf returns the kinds that the packets of a trace can have. The kinds of the trace's own protocol and
// membership come first, because other rows of the catalog may use the same names.
func packetKindsOf(h Header) []*gossip.PacketKind {
	protocol, _ := catalog.LookupProtocol(h.Protocol) // an unknown protocol has no kinds of its own
	membership, _ := catalog.LookupMembership(h.Membership)
	return slices.Concat(protocol.Packets, membership.Packets, catalog.PacketKinds())
}

// withLineEnds is a bufio.SplitFunc for lines. It keeps the line ends, because the hashes include them.
func withLineEnds(data []byte, atEnd bool) (int, []byte, error) {
	if end := bytes.IndexByte(data, '\n'); end >= 0 {
		return end + 1, data[:end+1], nil
	}
	if atEnd && len(data) > 0 { // a last line without a line end
		return len(data), data, nil
	}
	return 0, nil, nil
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

// advance returns the next line if it is a record. At the footer, it returns io.EOF if the trace is intact, and
// otherwise an error that says what is wrong.
func (r *Reader) advance() ([]byte, error) {
	line, err := r.nextLine()
	switch {
	case errors.Is(err, io.EOF):
		err = errors.New("the trace is truncated after this line: the end record is missing")
		return nil, &Error{r.line, err}
	case err != nil:
		return nil, err
	case bytes.Contains(line, []byte(`"event":"end"`)):
		// The line is the footer. A text in a record cannot match, because its quotes would be escaped.
		return nil, r.checkEnd(line)
	}
	r.recordsHash.Write(line)
	return line, nil
}

// parse reads a line into r.record. It refuses a record that could mislead the caller.
func (r *Reader) parse(line []byte) error {
	r.record = ParsedRecord{Raw: line, Path: r.record.Path[:0], Messages: r.record.Messages[:0]}
	parsed := struct {
		*ParsedRecord
		Event      string `json:"event"`
		PacketKind string `json:"packet"`
	}{ParsedRecord: &r.record}
	if err := json.Unmarshal(line, &parsed); err != nil {
		return fmt.Errorf("invalid trace record: %w", err)
	}

	beyondASCII := func(c rune) bool { return c > '~' } // a terminal might take such a character for a command
	if bytes.ContainsFunc(line, beyondASCII) {
		return errors.New("the record contains non-ASCII characters")
	}
	if err := r.resolveKinds(parsed.Event, parsed.PacketKind); err != nil {
		return err
	}
	if err := r.checkRecord(); err != nil {
		return err
	}
	if err := r.checkPart(); err != nil {
		return err
	}

	r.at = r.record.At
	if r.header.Judged != nil {
		if err := r.record.checkJudged(); err != nil {
			return err
		}
	}
	if r.header.Synchronous {
		r.record.Round = int64(r.record.At) / r.header.RoundNS
	}
	return nil
}

// resolveKinds sets Kind and Packet of r.record from their names in the trace.
func (r *Reader) resolveKinds(eventName, packetName string) error {
	kind := slices.Index(eventNames[:], eventName)
	if kind < 1 { // index 0 is not a kind, but it would match an empty name
		return fmt.Errorf("unknown event %.40q", eventName)
	}
	r.record.Kind = RecordKind(kind)

	packet := slices.IndexFunc(r.packetKinds, func(k *gossip.PacketKind) bool { return k.String() == packetName })
	switch {
	case packet >= 0:
		r.record.Packet = r.packetKinds[packet]
		return nil
	case !r.record.Kind.hasPacket():
		return nil
	case r.header.Module != "":
		return r.otherModuleError(packetName)
	}
	return fmt.Errorf("unknown packet type %.40q", packetName)
}

func (r *Reader) otherModuleError(packetName string) error {
	return &problem.Error{
		Text: fmt.Sprintf("the packet type %.40q is from the module %.100q", packetName, r.header.Module),
		Hint: "replay the trace with the program that wrote it",
	}
}

// checkRecord checks the node IDs and the time of r.record.
func (r *Reader) checkRecord() error {
	record := &r.record
	highest := max(record.Node, record.Peer)
	for _, peer := range record.Peers {
		highest = max(highest, peer)
	}
	for _, node := range record.Path {
		highest = max(highest, node)
	}

	switch {
	case record.Node < 1 || slices.Contains(record.Peers, 0) || slices.Contains(record.Path, 0):
		return errors.New("a node ID is missing or 0")
	case int(highest) > r.header.NumNodes:
		return fmt.Errorf("unknown node %d: node IDs range from 1 to %d", highest, r.header.NumNodes)
	case record.At < r.at:
		return fmt.Errorf("time goes backward, from %d to %d ns", r.at, record.At)
	}
	return nil
}

// checkPart checks that r.record has a valid part if its kind of packet carries one, and otherwise none.
func (r *Reader) checkPart() error {
	record := &r.record
	if record.Packet == nil {
		return nil
	}

	hasPart := record.Needed != 0
	isNegative := record.Part < 0 || record.Needed < 0
	isTooLarge := record.Part >= gossip.MaxParts || record.Needed > gossip.MaxParts
	switch {
	case isNegative || isTooLarge:
		return fmt.Errorf("part %d with %d needed: part must be 0 to %d, and needed 1 to %d",
			record.Part, record.Needed, gossip.MaxParts-1, gossip.MaxParts)
	case hasPart == record.Packet.CarriesPart():
		return nil
	case r.header.Module != "": // this program has another kind of the same name
		return r.otherModuleError(record.Packet.Name)
	case hasPart:
		return fmt.Errorf("a packet of type %s cannot have a part", record.Packet)
	}
	return fmt.Errorf("a packet of type %s needs the fields part and needed", record.Packet)
}

// checkEnd parses the footer. It returns io.EOF if the footer matches the trace and no line follows it.
func (r *Reader) checkEnd(line []byte) error {
	err := json.Unmarshal(line, &r.end)
	records := int64(r.line - 2) // the lines other than the header and the footer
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

	// Nothing may follow the footer.
	if _, err := r.nextLine(); err != nil {
		return err // io.EOF if the trace is intact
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
