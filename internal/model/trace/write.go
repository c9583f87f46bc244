package trace

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash"
	"io"
	"strconv"
	"strings"
	"time"

	"gossip/internal/core/gossip"
)

// traceBuffer is how many bytes are hashed and written at a time.
const traceBuffer = 64 << 10

// Hasher is an Observer that computes the SHA-256 of the records in the trace of a run. NewWriter
// returns one that also writes the trace.
type Hasher struct {
	encoder    traceEncoder
	hash       hash.Hash
	out        io.Writer
	headerHash string        // the SHA-256 of the header; "" if no trace is written
	pending    []byte        // the encoded records that have not been hashed and written yet
	records    int64         // the number of records so far
	lastAt     time.Duration // the time of the last record
	err        error         // the first error of a write to out
}

// NewHasher returns a Hasher that writes no trace. round is the length of a round, or 0 in an asynchronous run.
func NewHasher(round time.Duration) *Hasher { return newHasher(round, io.Discard) }

func newHasher(round time.Duration, out io.Writer) *Hasher {
	return &Hasher{
		encoder: traceEncoder{round: round, numbers: make(map[gossip.Key]int)},
		hash:    sha256.New(),
		out:     out,
		pending: make([]byte, 0, traceBuffer+traceBuffer/4), // with room for the record that exceeds traceBuffer
	}
}

// Observe implements Observer.
func (h *Hasher) Observe(r Record) {
	h.pending = h.encoder.append(h.pending, &r)
	h.finishRecord(r.At)
}

// finishRecord counts the record that was just appended to pending, and flushes pending if it is full.
func (h *Hasher) finishRecord(at time.Duration) {
	h.records++
	h.lastAt = at
	if len(h.pending) >= traceBuffer {
		h.flush()
	}
}

func (h *Hasher) flush() {
	h.hash.Write(h.pending)
	if h.err == nil {
		_, h.err = h.out.Write(h.pending)
	}
	h.pending = h.pending[:0]
}

// Hex returns the hash of all records so far.
func (h *Hasher) Hex() string {
	h.flush()
	return hex.EncodeToString(h.hash.Sum(nil))
}

// CombineHashes returns the SHA-256 of a text that has one of the hashes on each line. If there is only one hash, it
// returns that hash unchanged.
func CombineHashes(hashes []string) string {
	if len(hashes) == 1 {
		return hashes[0]
	}
	return hashOf([]byte(strings.Join(hashes, "\n") + "\n"))
}

// hashOf returns a SHA-256 in hexadecimal.
func hashOf(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// NewWriter writes the header of a trace, and returns a Hasher that writes the records. It writes
// large pieces, so out need not be buffered.
func NewWriter(out io.Writer, header Header) (*Hasher, error) {
	line, err := json.Marshal(header)
	if err != nil {
		return nil, fmt.Errorf("write the trace header: %w", err)
	}
	if header.Judged != nil {
		line = escapeNonASCII(line) // the header has texts from the user's program
	}
	line = append(line, '\n')

	if _, err := out.Write(line); err != nil {
		return nil, err
	}

	h := newHasher(time.Duration(header.RoundNS), out)
	h.headerHash = hashOf(line)
	return h, nil
}

// End writes the last line of a trace, without which it is incomplete. It returns the first error of any
// write.
func (h *Hasher) End(reason End) error {
	sum := h.Hex()
	if h.err != nil {
		return h.err
	}

	end := Footer{At: h.lastAt, Reason: reason, Records: h.records, Header: h.headerHash, Hash: sum}
	_, err := h.out.Write(end.Line())
	return err
}

// Line returns the last line of a trace.
func (e Footer) Line() []byte {
	b := strconv.AppendInt([]byte(`{"t":`), int64(e.At), 10)
	b = appendWord(b, "event", "end")
	b = appendWord(b, "reason", string(e.Reason))
	b = appendField(b, "records", e.Records)
	b = appendWord(b, "header_sha256", e.Header)
	b = appendWord(b, "sha256", e.Hash)
	return append(b, "}\n"...)
}
