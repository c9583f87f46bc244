package filler

import (
	"fmt"
	"strings"
)

// Nodes store the messages of gossip bench as read. They recognize them by their texts, which reach every node through
// relays, repairs and journals alike.

// benchMark begins a text that is random or too short for a head. It needs no escapes, and is so short that it hardly
// changes how a text compresses.
const benchMark = "~^b"

// MinMarkedSize is the size of the shortest text with a mark, in bytes. Shorter texts need their bytes to differ.
const MinMarkedSize = 8

const (
	benchWord    = "bench "
	numberDigits = 8
	benchPadding = "abcdefghijklmnopqrstuvwxyz0123456789"
)

// BenchText returns a text of size bytes. It consists of a head that ends in the message's number, and of padding. If
// the head is too long, the text has only the end of the head. tag is a word that identifies the run.
func BenchText(tag string, number, size int) string {
	head := fmt.Sprintf("%s%s %0*d ", benchWord, tag, numberDigits, number)
	if missing := size - len(head); missing >= 0 {
		padding := strings.Repeat(benchPadding, missing/len(benchPadding)+1)
		return head + padding[:missing]
	}

	head = strings.TrimSuffix(head, " ")
	return WithBenchMark(head[len(head)-size:])
}

// WithBenchMark replaces the beginning of a text by benchMark, unless the text is shorter than MinMarkedSize.
func WithBenchMark(text string) string {
	if len(text) < MinMarkedSize {
		return text
	}
	return benchMark + text[len(benchMark):]
}

// IsBench reports whether gossip bench has made a text.
func IsBench(text string) bool {
	rest, hasWord := strings.CutPrefix(text, benchWord)
	if !hasWord {
		return strings.HasPrefix(text, benchMark)
	}

	_, afterTag, _ := strings.Cut(rest, " ")
	number, padding, hasHead := strings.Cut(afterTag, " ")
	isNumber := len(number) == numberDigits && strings.Trim(number, "0123456789") == ""
	isPadding := strings.HasPrefix(padding, benchPadding) || strings.HasPrefix(benchPadding, padding)
	return hasHead && isNumber && isPadding
}
