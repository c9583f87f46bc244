package wire

import (
	"errors"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

const hexDigits = "0123456789abcdef"

// AppendString appends s as a JSON string of pure ASCII, so that a client that decodes a stream in pieces never
// splits a character.
func AppendString(b []byte, s string) []byte {
	b = appendEscaped(append(b, '"'), s)
	return append(b, '"')
}

// appendEscaped is AppendString without the quotes.
func appendEscaped(b []byte, s string) []byte {
	start := 0                // s[start:i] needs no escapes, and has not been appended yet
	i := plainStringPrefix(s) // a fast path: if s needs no escapes, the loop sees at most its last 7 bytes
	for i < len(s) {
		c := s[i]
		if isPlain(c) {
			i++
			continue
		}

		b = append(b, s[start:i]...)
		if c < utf8.RuneSelf {
			b = appendEscape(b, c)
			i++
		} else {
			r, size := utf8.DecodeRuneInString(s[i:])
			b = appendRune(b, r)
			i += size
		}
		start = i
	}
	return append(b, s[start:]...)
}

// isPlain reports whether a byte needs no escape: it is printable ASCII, and neither a quote nor a backslash.
func isPlain(c byte) bool { return c >= 0x20 && c < 0x7f && c != '"' && c != '\\' }

// plainStringPrefix returns how many bytes at the beginning of s need no escape, rounded down to a multiple of eight.
// It checks eight bytes at a time.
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

// appendEscape appends the escape sequence for an ASCII character.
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
	// EncodeRune returns RuneError for a character that needs no surrogate pair.
	if high, low := utf16.EncodeRune(r); high != utf8.RuneError {
		return appendCodeUnit(appendCodeUnit(b, high), low)
	}
	return appendCodeUnit(b, r)
}

// appendCodeUnit appends one UTF-16 code unit as \uXXXX.
func appendCodeUnit(b []byte, r rune) []byte {
	return append(b, '\\', 'u', hexDigits[(r>>12)&15], hexDigits[(r>>8)&15], hexDigits[(r>>4)&15], hexDigits[r&15])
}

// appendASCII appends valid JSON, and escapes the characters that are not ASCII. They can occur only in strings, so
// the JSON need not be parsed.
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

// errLoneSurrogate is the error for half of a surrogate pair, which the JSON decoder would replace by U+FFFD.
var errLoneSurrogate = errors.New(`not valid UTF-8: it contains an unpaired surrogate such as \ud800`)

// lostSurrogate reports whether the JSON decoder met half of a surrogate pair when it decoded text from json. The
// decoder silently replaces such a half by U+FFFD. In that case, text has more U+FFFD characters than json.
func lostSurrogate(text string, json []byte) bool {
	const replacement = string(utf8.RuneError)
	inText := strings.Count(text, replacement)
	if inText == 0 {
		return false
	}

	// The JSON may have the character itself, or its escape in either letter case. Escaped backslashes are removed
	// first, because \\ufffd is a backslash followed by five letters.
	source := strings.ReplaceAll(string(json), `\\`, "")
	source = strings.ToLower(source)
	inSource := strings.Count(source, replacement) + strings.Count(source, `\ufffd`)
	return inText > inSource
}
