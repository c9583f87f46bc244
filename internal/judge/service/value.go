package service

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// A value is the text of a JSON value, as a node wrote it.
type value string

const (
	absent value = "" // the value of a missing key
	null   value = "null"
)

func (v value) canonical() string { return Canonical([]byte(v)) }

func (v value) equals(other value) bool { return v == other || v.canonical() == other.canonical() }

// Canonical returns JSON that is the same for two values if and only if Maelstrom considers them equal. White space,
// the order of an object's keys and the escapes in a string do not matter. Integers keep all their digits.
// Numbers with a fraction or an exponent are compared as float64, and never equal an integer: 1.0 is 1e0, but
// not 1. Empty input is null, as a missing field is. Invalid JSON is returned as it is.
func Canonical(raw []byte) string {
	if len(raw) == 0 {
		return string(null)
	}
	if !json.Valid(raw) {
		return string(raw)
	}

	decoder := json.NewDecoder(bytes.NewReader(protectSurrogates(raw)))
	decoder.UseNumber()
	var decoded any
	if decoder.Decode(&decoded) != nil {
		return string(raw)
	}

	encoded, err := encode(withCanonicalNumbers(decoded)) // sorts the keys
	if err != nil {
		return string(raw)
	}
	return strings.ReplaceAll(string(encoded), surrogateMark, `\u`)
}

// withCanonicalNumbers rewrites the numbers of a decoded value in place.
func withCanonicalNumbers(decoded any) any {
	switch v := decoded.(type) {
	case json.Number:
		return canonicalNumber(v)
	case []any:
		for i := range v {
			v[i] = withCanonicalNumbers(v[i])
		}
	case map[string]any:
		for key := range v {
			v[key] = withCanonicalNumbers(v[key])
		}
	}
	return decoded
}

// canonicalNumber returns the one spelling of a number that Canonical uses. An integer stays an integer, and any other
// number keeps a point or an exponent.
func canonicalNumber(n json.Number) json.Number {
	if n == "-0" {
		return "0"
	}
	if !strings.ContainsAny(string(n), ".eE") {
		return n
	}

	x, err := n.Float64()
	switch {
	case err != nil: // beyond the range of float64
		return n
	case x == 0: // also -0.0
		return "0.0"
	}

	shortest := strconv.FormatFloat(x, 'g', -1, 64)
	if !strings.ContainsAny(shortest, ".e") {
		shortest += ".0"
	}
	return json.Number(shortest)
}

// surrogateMark stands for the \u of an unpaired UTF-16 surrogate, such as \ud800, while Canonical decodes and encodes
// a value. It consists of Unicode noncharacters, which are reserved for such internal use.
const surrogateMark = "\ufdd0\ufdef\ufdd1"

// escapes matches a surrogate pair, an unpaired surrogate, or the start of any other escape. Matching the other escapes
// keeps an escaped backslash before a "u" from being mistaken for the start of a surrogate.
var escapes = lazyre.New(`\\(?:u(?i:d[89ab]..)\\u(?i:d[c-f]..)|u(?i:d[89a-f]..)|.)`)

// protectSurrogates replaces the \u of each unpaired surrogate with surrogateMark. Strings in Java and JavaScript can
// differ only in such a surrogate, but the decoder would make them equal by replacing each one with U+FFFD.
func protectSurrogates(raw []byte) []byte {
	if !bytes.Contains(raw, []byte(`\u`)) {
		return raw
	}
	return escapes().ReplaceAllFunc(raw, func(escape []byte) []byte {
		isUnpaired := len(escape) == len(`\ud800`) // a pair is longer, and any other match is shorter
		if !isUnpaired {
			return escape
		}
		digits := escape[len(`\u`):]
		return append([]byte(surrogateMark), bytes.ToLower(digits)...)
	})
}

// encode returns compact JSON, in which <, > and & are not escaped.
func encode(v any) ([]byte, error) {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(v)
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), err
}
