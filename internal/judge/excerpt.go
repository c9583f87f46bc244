package judge

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/tidwall/gjson"

	"gossip/internal/base/text"
)

// excerpt returns the beginning of a program's text, safe to print. The result is a copy, so that keeping it does not
// keep a long line in memory.
func excerpt(s string, length int) string {
	maxBytes := utf8.UTFMax * (length + 1) // enough to see whether s has more than length characters
	start := text.Excerpt(s[:min(len(s), maxBytes)], length)
	return strings.Clone(text.Printable(start))
}

func quote(s string) string { return strconv.Quote(text.Excerpt(s, shortExcerptLength)) }

// abridge returns the body of a message in a form that is short and safe to print. It shortens long fields before it
// cuts off the end, so that the type and the IDs survive behind a long list.
func abridge(body string) string {
	if len(body) <= recordedBodyLength {
		return excerpt(body, recordedBodyLength)
	}

	var fields []string
	length := 0
	gjson.Parse(body).ForEach(func(key, value gjson.Result) bool {
		field := excerpt(key.Raw, shortExcerptLength) + ":" + abridgeValue(value)
		fields = append(fields, field)
		length += len(field)
		return length < excerptLength
	})
	return excerpt("{"+strings.Join(fields, ",")+"}", excerptLength)
}

// abridgeValue keeps a short JSON value. Of a longer one it keeps the brackets or the quotes, and of a list also the
// first entry if that is short.
func abridgeValue(value gjson.Result) string {
	const maxLength = 24
	switch {
	case len(value.Raw) <= maxLength:
		return value.Raw
	case value.IsObject():
		return "{…}"
	case value.Type == gjson.String:
		return quoteStart(value.Str, maxLength)
	case !value.IsArray():
		return text.Excerpt(value.Raw[:maxLength+1], maxLength)
	}

	if first := value.Get("0").Raw; len(first) <= maxLength {
		return "[" + first + ",…]"
	}
	return "[…]"
}

// quoteStart returns the first characters of a text as a JSON string.
func quoteStart(s string, length int) string {
	start := text.Excerpt(s[:min(len(s), utf8.UTFMax*(length+1))], length)
	return string(gjson.AppendJSONString(nil, start))
}
