package wire

import (
	"errors"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

const hexDigits = "0123456789abcdef"

// AppendString appends s as a JSON string of pure ASCII. So a client that decodes a stream in pieces never
// splits a character.
func AppendString(b []byte, s string) []byte {
	return append(appendEscaped(append(b, '"'), s), '"')
}

// appendEscaped is AppendString without the quotes.
func appendEscaped(b []byte, s string) []byte {
	start := 0
	for i := plainStringPrefix(s); i < len(s); {
		c := s[i]
		if c < utf8.RuneSelf {
			if c >= 0x20 && c != '"' && c != '\\' && c != 0x7f {
				i++
				continue
			}
			b = append(b, s[start:i]...)
			b = appendEscape(b, c)
			i++
			start = i
			continue
		}
		b = append(b, s[start:i]...)
		r, size := utf8.DecodeRuneInString(s[i:])
		b = appendRune(b, r)
		i += size
		start = i
	}
	return append(b, s[start:]...)
}

// plainStringPrefix is plainPrefix for a string, but it only counts whole groups of eight bytes.
func plainStringPrefix(s string) int {
	size := len(s)
	for ; len(s) >= 8; s = s[8:] {
		w := uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
			uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
		if specialBytes(w) != 0 {
			break
		}
	}
	return size - len(s)
}

func appendEscape(b []byte, c byte) []byte {
	switch c {
	case '"', '\\':
		return append(b, '\\', c)
	case '\n':
		return append(b, '\\', 'n')
	case '\r':
		return append(b, '\\', 'r')
	case '\t':
		return append(b, '\\', 't')
	case '\b':
		return append(b, '\\', 'b')
	case '\f':
		return append(b, '\\', 'f')
	}
	return appendCodeUnit(b, rune(c))
}

// appendRune appends a character as one or two escaped UTF-16 code units.
func appendRune(b []byte, r rune) []byte {
	if r1, r2 := utf16.EncodeRune(r); r1 != utf8.RuneError {
		return appendCodeUnit(appendCodeUnit(b, r1), r2)
	}
	return appendCodeUnit(b, r)
}

// appendCodeUnit appends one UTF-16 code unit as \uXXXX.
func appendCodeUnit(b []byte, r rune) []byte {
	return append(b, '\\', 'u', hexDigits[r>>12&15], hexDigits[r>>8&15], hexDigits[r>>4&15], hexDigits[r&15])
}

// appendASCII appends valid JSON and escapes what is not ASCII. Only strings can have that, so no parsing is
// needed.
func appendASCII(b, json []byte) []byte {
	for i := 0; i < len(json); {
		if c := json[i]; c < utf8.RuneSelf {
			b = append(b, c)
			i++
			continue
		}
		r, size := utf8.DecodeRune(json[i:])
		b = appendRune(b, r)
		i += size
	}
	return b
}

// errLoneSurrogate refuses half of a surrogate pair: the JSON decoder would replace it by U+FFFD.
var errLoneSurrogate = errors.New(`not valid UTF-8: it contains an unpaired surrogate such as \ud800`)

// lostSurrogate reports whether the JSON decoder replaced half of a surrogate pair: then the text has more
// U+FFFD than its JSON.
func lostSurrogate(text string, json []byte) bool {
	const replacement = string(utf8.RuneError)
	n := strings.Count(text, replacement)
	if n == 0 {
		return false
	}
	source := strings.ToLower(strings.ReplaceAll(string(json), `\\`, "")) // \\ufffd is not U+FFFD
	return n > strings.Count(source, replacement)+strings.Count(source, `\ufffd`)
}
