package wire

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"math/bits"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// scanner reads simple JSON faster than encoding/json.
type scanner struct {
	rest []byte // the input that has not been read yet
}

// until returns the input before the next c, and advances past that c. It returns nil if there is no c.
func (s *scanner) until(c byte) []byte {
	i := bytes.IndexByte(s.rest, c)
	if i < 0 {
		return nil
	}
	before := s.rest[:i:i]
	s.rest = s.rest[i+1:]
	return before
}

// peek skips white space and returns the next byte without consuming it. The result 0 means the end of the input. To
// keep that unambiguous, peek returns 1 for a NUL byte; both bytes are invalid in JSON.
func (s *scanner) peek() byte {
	for len(s.rest) > 0 {
		switch c := s.rest[0]; c {
		case ' ', '\t', '\r', '\n':
			s.rest = s.rest[1:]
		case 0:
			return 1
		default:
			return c
		}
	}
	return 0
}

// skipSpace consumes white space.
func (s *scanner) skipSpace() { s.peek() }

// isAtEnd skips white space, and reports whether the input ends there.
func (s *scanner) isAtEnd() bool { return s.peek() == 0 }

// take skips white space, and consumes the next byte if it is c. It reports whether it has consumed c.
func (s *scanner) take(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.rest = s.rest[1:]
	return true
}

// takeWord is like take for several bytes.
func (s *scanner) takeWord(word string) (found bool) {
	s.skipSpace()
	s.rest, found = bytes.CutPrefix(s.rest, []byte(word))
	return found
}

// str reads a JSON string. The result may alias the input.
func (s *scanner) str() ([]byte, error) {
	if s.peek() != '"' {
		return nil, errors.New("expected a string")
	}

	// Most strings have no escapes, and need no copy.
	i := 1 + plainPrefix(s.rest[1:])
	if i < len(s.rest) && s.rest[i] == '"' {
		token := s.rest[1:i]
		s.rest = s.rest[i+1:]
		return token, nil
	}

	// Find the closing quote, and let encoding/json decode the escapes.
	for ; i < len(s.rest); i++ {
		switch c := s.rest[i]; {
		case c == '\\':
			i++ // skip the escaped byte, which may be a quote
		case c < 0x20:
			return nil, errors.New("unescaped control character")
		case c == '"':
			token := s.rest[:i+1]
			s.rest = s.rest[i+1:]
			return unquote(token)
		}
	}
	return nil, errors.New("unterminated string")
}

// unquote decodes a JSON string, which includes its quotes.
func unquote(token []byte) ([]byte, error) {
	var text string
	if err := json.Unmarshal(token, &text); err != nil {
		return nil, errors.New("invalid escape sequence")
	}
	if lostSurrogate(text, token) {
		return nil, errLoneSurrogate
	}
	return []byte(text), nil
}

// plainPrefix returns how many bytes at the beginning of b need no escape; see isPlain. It checks eight at a time.
func plainPrefix(b []byte) int {
	n := 0
	for rest := b; len(rest) >= 8; rest = rest[8:] {
		if special := specialBytes(binary.LittleEndian.Uint64(rest)); special != 0 {
			return n + bits.TrailingZeros64(special)/8 // the index of the byte with the lowest set bit
		}
		n += 8
	}

	for n < len(b) && isPlain(b[n]) {
		n++
	}
	return n
}

// specialBytes returns 0 if none of the eight bytes in w needs an escape. Otherwise the lowest set bit of the result is
// in the first byte that needs one.
//
// Each of the four terms computes on all eight bytes at once, and marks some bytes that need an escape by setting their
// high bits. A carry or a borrow may wrongly mark a later byte. That does not change the lowest set bit, because a
// carry or a borrow can only start at a byte that needs an escape.
func specialBytes(w uint64) uint64 {
	const ones, highBits = 0x0101010101010101, 0x8080808080808080

	// Adding 1 marks the bytes from 0x7f to 0xfe.
	aboveTilde := w + ones

	// Subtracting 0x20 marks the control characters, which are below 0x20 and wrap around. It also marks 0xff.
	control := w - ones*0x20

	// The XOR turns the wanted character into 0, and subtracting 1 from 0 sets the high bit.
	quote := (w ^ (ones * '"')) - ones
	backslash := (w ^ (ones * '\\')) - ones
	return (aboveTilde | control | quote | backslash) & highBits
}

// end returns an error unless only white space is left.
func (s *scanner) end() error {
	if !s.isAtEnd() {
		return errors.New("unexpected data after the list")
	}
	return nil
}

// nodeID reads a node ID. It is faster than number for the format that our own nodes write.
func (s *scanner) nodeID() (int64, bool) {
	if len(s.rest) > 1 && s.rest[0] == ' ' {
		s.rest = s.rest[1:] // our nodes write a space after a comma
	}

	const maxDigits = 8 // as many as gossip.MaxNodeID has
	id, size := int64(0), 0
	for size < len(s.rest) && size < maxDigits && s.rest[size] >= '0' && s.rest[size] <= '9' {
		id = 10*id + int64(s.rest[size]-'0')
		size++
	}

	startsWithNonzeroDigit := size > 0 && s.rest[0] != '0'
	hasAllDigits := size < maxDigits // otherwise the loop may have stopped in the middle of the number
	if startsWithNonzeroDigit && hasAllDigits && id <= gossip.MaxNodeID {
		s.rest = s.rest[size:]
		return id, true
	}

	// Any other input is left to s.number, which either reads or refuses it.
	n, ok := s.number(gossip.MaxNodeID)
	return n, ok && n > 0
}

// numberAfter reads the byte c, and then a number from 0 to maxValue.
func (s *scanner) numberAfter(c byte, maxValue int64) (int64, bool) {
	if !s.take(c) {
		return 0, false
	}
	return s.number(maxValue)
}

// number reads an integer from 0 to maxValue, without leading zeros.
func (s *scanner) number(maxValue int64) (int64, bool) {
	s.skipSpace()
	v, n := decimal.Prefix(s.rest)
	if n == 0 || v > maxValue {
		return 0, false
	}
	s.rest = s.rest[n:]
	return v, true
}
