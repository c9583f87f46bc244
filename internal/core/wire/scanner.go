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

// peek skips white space and returns the next byte, or 0 at the end.
func (s *scanner) peek() byte {
	for len(s.rest) > 0 {
		switch c := s.rest[0]; c {
		case ' ', '\t', '\r', '\n':
			s.rest = s.rest[1:]
		case 0:
			return 1 // a NUL in the input is not the end
		default:
			return c
		}
	}
	return 0
}

// take skips white space, and consumes the next byte if it is c. It reports whether it was.
func (s *scanner) take(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.rest = s.rest[1:]
	return true
}

// takeWord is like take for several bytes.
func (s *scanner) takeWord(word string) (found bool) {
	s.peek()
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
			i++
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
			return n + bits.TrailingZeros64(special)/8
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
// The four terms set the high bit of a byte that is 0x7f or above, below 0x20, a quote, or a backslash. A carry or a
// borrow may also mark a later byte, but it can only start at a byte that needs an escape.
func specialBytes(w uint64) uint64 {
	const ones, high = 0x0101010101010101, 0x8080808080808080
	quote, backslash := w^(ones*'"'), w^(ones*'\\') // a byte of these is 0 where w has that character
	return ((w + ones) | (w - ones*0x20) | (quote - ones) | (backslash - ones)) & high
}

// end returns an error unless only white space is left.
func (s *scanner) end() error {
	if s.peek() != 0 {
		return errors.New("unexpected data after the list")
	}
	return nil
}

// nodeID reads a node ID. It is faster than number for the format that our own nodes write.
func (s *scanner) nodeID() (int64, bool) {
	if len(s.rest) > 1 && s.rest[0] == ' ' {
		s.rest = s.rest[1:] // our nodes write a space after a comma
	}

	const maxDigits = 8
	v, n := int64(0), 0
	for n < len(s.rest) && n < maxDigits && s.rest[n] >= '0' && s.rest[n] <= '9' {
		v = 10*v + int64(s.rest[n]-'0')
		n++
	}

	// Unusual input is left to number, which either reads or refuses it.
	if n == 0 || n == maxDigits || s.rest[0] == '0' || v > gossip.MaxNodeID {
		v, ok := s.number(gossip.MaxNodeID)
		return v, ok && v > 0
	}
	s.rest = s.rest[n:]
	return v, true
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
	s.peek()
	v, n := decimal.Prefix(s.rest)
	if n == 0 || v > maxValue {
		return 0, false
	}
	s.rest = s.rest[n:]
	return v, true
}
