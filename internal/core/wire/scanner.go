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
	rest []byte
}

// until returns the input before the next c and skips both. It returns nil if there is no c.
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

func (s *scanner) take(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.rest = s.rest[1:]
	return true
}

// takeWord is take for several bytes.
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
	i := 1 + plainPrefix(s.rest[1:])
	if i < len(s.rest) && s.rest[i] == '"' {
		token := s.rest[1:i]
		s.rest = s.rest[i+1:]
		return token, nil
	}
	for ; i < len(s.rest); i++ {
		switch c := s.rest[i]; {
		case c == '\\':
			i++
		case c < 0x20:
			return nil, errors.New("unescaped control character")
		case c == '"':
			token := s.rest[:i+1]
			s.rest = s.rest[i+1:]
			var text string
			if err := json.Unmarshal(token, &text); err != nil {
				return nil, errors.New("invalid escape sequence")
			}
			if lostSurrogate(text, token) {
				return nil, errLoneSurrogate
			}
			return []byte(text), nil
		}
	}
	return nil, errors.New("unterminated string")
}

// plainPrefix returns how many bytes at the beginning of b need no escape: printable ASCII but quotes and
// backslashes. It checks eight at a time.
func plainPrefix(b []byte) int {
	n := 0
	for rest := b; len(rest) >= 8; rest, n = rest[8:], n+8 {
		if special := specialBytes(binary.LittleEndian.Uint64(rest)); special != 0 {
			return n + bits.TrailingZeros64(special)/8
		}
	}
	for n < len(b) && b[n] >= 0x20 && b[n] < 0x7f && b[n] != '"' && b[n] != '\\' {
		n++
	}
	return n
}

// specialBytes returns 0 if none of the eight bytes in w needs an escape. Otherwise its lowest set bit is in the
// first such byte: only such a byte borrows from the next one in a subtraction, or carries in the addition.
func specialBytes(w uint64) uint64 {
	const ones, high = 0x0101010101010101, 0x8080808080808080
	quote, backslash := w^(ones*'"'), w^(ones*'\\')
	return ((w + ones) | (w - ones*0x20) | (quote - ones) | (backslash - ones)) & high
}

func (s *scanner) end() error {
	if s.peek() != 0 {
		return errors.New("unexpected data after the list")
	}
	return nil
}

// nodeID reads a node id. It is faster than number for what our own nodes write.
func (s *scanner) nodeID() (int64, bool) {
	if len(s.rest) > 1 && s.rest[0] == ' ' {
		s.rest = s.rest[1:] // the space that they write after a comma
	}
	v, n := int64(0), 0
	for n < len(s.rest) && n < 8 && s.rest[n] >= '0' && s.rest[n] <= '9' {
		v = 10*v + int64(s.rest[n]-'0')
		n++
	}
	if n == 0 || n == 8 || s.rest[0] == '0' || v > gossip.MaxNodeID {
		v, ok := s.number(gossip.MaxNodeID)
		return v, ok && v > 0
	}
	s.rest = s.rest[n:]
	return v, true
}

// number reads a whole number from 0 to maxValue, without leading zeros.
func (s *scanner) number(maxValue int64) (int64, bool) {
	s.peek()
	v, n := decimal.Prefix(s.rest)
	if n == 0 || v > maxValue {
		return 0, false
	}
	s.rest = s.rest[n:]
	return v, true
}
