package agentlog

import (
	"net"
	"regexp"
	"strings"
	"sync"

	"gossip/internal/base/text"
)

// This file finds the hint of a line, and what the line is about.

// A Complaint is what similar error lines have in common.
type Complaint struct {
	Hint   *Hint
	Phrase string // the words to search the logs for, such as "handler queue full"

	// Each of these three is empty if the lines do not have it.
	Member string // the name of the member that the lines are about
	Target string // the address that the writer has tried to reach, or that a member claims
	Sender string // the host from which a packet or a connection has come

	// IsOfStart says that the agent could not start or join. The error is over once the agent is in the pool.
	IsOfStart bool
}

// A pattern is a compiled phrase of a hint. It matches only at the start of a text.
type pattern struct {
	*regexp.Regexp
	hint  *Hint
	rank  int    // the position of the phrase in the table
	words string // the text with which each match begins
}

// patternsByInitial has the patterns for each first byte.
var patternsByInitial = sync.OnceValue(func() *[256][]*pattern {
	var index [256][]*pattern
	rank := 0
	for _, hint := range hints {
		for _, phrase := range hint.phrases {
			words, _ := regexp.MustCompile(phrase).LiteralPrefix()
			p := &pattern{regexp.MustCompile("^" + phrase), hint, rank, words}
			index[words[0]] = append(index[words[0]], p)
			rank++
		}
	}
	return &index
})

// A slot is the place of a name in a line in lower case: between two texts, or from one text to the end of the word.
type slot struct{ before, after string }

var (
	memberSlots = []slot{
		{"push/pull with ", " failed"}, {"unexpected node '", "' from="}, {"unexpected node ", " from="},
		{"conflicting address for ", ". mine"}, {"name conflict for '", "' both"}, {"member '", "' "},
		{"able to connect to ", " over tcp"}, {"able to connect to ", " but other"}, {"able to reach ", " via tcp"},
		{"unexpected node '", "'"}, {"unexpected node ", ""}, {"conflicting address for ", ""}, // in shorter lines
	}
	targetSlots = []slot{
		{"theirs: ", ""}, {"another node at ", ""}, {"addrs=", ""}, {"failed to resolve ", ": "}, {"dial tcp ", ""},
		{"join failed: lookup ", ""}, {"failed to join ", ": "}, {"failed to send gossip to ", ": "}, {"addr=", ""},
	}
	senderSlots = []slot{{"from=", ""}, {"remote=", ""}}
)

// readComplaint sets the complaint and the quote of a line that reports an error, or a successful join.
func (l *line) readComplaint(whole, message string) {
	hasOtherMeaning := l.kind != 0 && l.kind != OnlyTCP && l.kind != mentioned

	// Below the level WARN, other parts of a program log what users have typed, such as a query for these phrases.
	isMinor := l.level == debugLevel || l.level == infoLevel
	mayBeOfJoin := l.level == infoLevel && mentionsJoin(message)
	if hasOtherMeaning || (isMinor && !l.isFromLibrary() && !mayBeOfJoin) {
		return
	}

	message += l.details
	if l.matchHint(message) {
		return
	}

	// The envelope may be unknown, so that a part of the message was taken for a prefix.
	if l.level == noLevel && len(l.origin) > 0 && l.matchHint(whole) {
		return
	}
	if l.isLibraryError(message) {
		l.quote = quoteOf(message, 0)
		l.complaint = complaintOf(UnknownError, l.quote)
		l.complaint.Phrase = leadingWords(l.quote, l.complaint.Member)
	}
}

// mentionsJoin reports whether a message of the agent itself may say that its join has succeeded.
func mentionsJoin(message string) bool {
	return strings.Contains(message, "oin ") || strings.Contains(message, "memberlist") ||
		strings.HasPrefix(message, "gossip ")
}

// isFromLibrary reports whether a line is from memberlist, Serf, or the part of a product that uses memberlist.
func (l *line) isFromLibrary() bool {
	return l.isOfLibrary || l.software == dskit || l.software == alertmanager
}

func (l *line) isLibraryError(message string) bool {
	if l.level != noLevel {
		return l.level == aboveInfo && l.isFromLibrary()
	}

	message = lowerASCII(message)
	return l.isFromLibrary() && (strings.Contains(message, "fail") || strings.Contains(message, "error"))
}

// matchHint reports whether a text has a phrase of a hint, and stores its meaning.
func (l *line) matchHint(message string) bool {
	p, start := firstPattern(lowerASCII(message))
	if p == nil {
		return false
	}

	l.quote = quoteOf(message, start)
	l.complaint = complaintOf(p.hint, l.quote)
	l.complaint.Phrase = phraseOf(message[start : start+len(p.words)])
	return true
}

// firstPattern returns the first pattern of the table that matches at the start of a word, or nil.
func firstPattern(lower string) (first *pattern, start int) {
	index := patternsByInitial()
	for i := range len(lower) {
		if i > 0 && 'a' <= lower[i-1] && lower[i-1] <= 'z' {
			continue
		}

		for _, p := range index[lower[i]] {
			isEarlier := first == nil || p.rank < first.rank
			if isEarlier && strings.HasPrefix(lower[i:], p.words) && p.MatchString(lower[i:]) {
				first, start = p, i
			}
		}
	}
	return first, start
}

// phraseOf removes what follows the words of a phrase.
func phraseOf(words string) string {
	words, _, _ = strings.Cut(words, ":")
	return strings.TrimRight(words, " ('")
}

// quoteOf returns the part of a message around a position. A message may be a list with one error on each line.
func quoteOf(message string, position int) string {
	const maxBefore, maxLength = 150, 300

	start := strings.LastIndexByte(message[:position], '\n') + 1
	if item := strings.LastIndex(message[start:position], "* "); item >= 0 {
		start += item
	}
	if position-start > maxBefore {
		start = position
	}

	quote, _, _ := strings.Cut(message[start:], "\n")
	return text.Excerpt(strings.Trim(quote, " \t\r|*"), maxLength)
}

func complaintOf(hint *Hint, quote string) Complaint {
	lower := lowerASCII(quote)
	c := Complaint{Hint: hint, Member: find(memberSlots, quote, lower)}
	isOfJoin := strings.Contains(lower, "failed to join ")
	c.IsOfStart = hint.Class == OfStart || hint.isFatal || (isOfJoin && hint.Class == OfSetup)

	c.Sender = HostOf(find(senderSlots, quote, lower))
	c.Target = find(targetSlots, quote, lower)

	isWordOfSentence := !strings.ContainsAny(c.Target, ".:") && hint != joinNotResolved
	isOnlySeed := isOfJoin && c.Member != "" // the address has refused the join, and need not be that of the member
	if isWordOfSentence || isOnlySeed || strings.Contains(c.Target, " ") {
		c.Target = ""
	}
	return c
}

// find returns the text in the first slot that a quote has. lower is the quote in lower case.
func find(slots []slot, quote, lower string) string {
	for _, s := range slots {
		start := strings.Index(lower, s.before)
		if start < 0 {
			continue
		}
		start += len(s.before)

		if s.after == "" {
			word, _, _ := strings.Cut(quote[start:], " ")
			return strings.TrimLeft(strings.TrimRight(word, `.:,"`), `"`)
		}
		if length := strings.Index(lower[start:], s.after); length >= 0 {
			return quote[start : start+length]
		}
	}
	return ""
}

// HostOf returns an address without its port.
func HostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return address
}

// leadingWords returns the start of an unknown error, up to the first part that may differ between its lines.
func leadingWords(quote, member string) string {
	for _, module := range [...]string{"memberlist: ", "serf: "} {
		if start := strings.LastIndex(quote, module); start >= 0 {
			quote = quote[start+len(module):]
		}
	}

	var words []string
	for word := range strings.FieldsSeq(quote) {
		if word == member || strings.ContainsAny(word, `0123456789="'`) {
			break
		}
		words = append(words, word)
	}
	return strings.TrimRight(strings.Join(words, " "), ":,")
}

// lowerASCII changes only ASCII letters, so that positions in the result are those in text.
func lowerASCII(text string) string {
	lower := []byte(text)
	for i, c := range lower {
		if 'A' <= c && c <= 'Z' {
			lower[i] = c + ('a' - 'A')
		}
	}
	return string(lower)
}
