package agentlog

import "strings"

// A line is what a line of a log says.
type line struct {
	stamp
	level level

	// origin has all that the envelopes say about the source: prefixes, hosts and programs.
	origin []byte

	software    software
	isOfLibrary bool // the line is from memberlist or Serf
	hasPool     bool // the line tells its pool, which the lines of Serf and of Consul before 1.7 do not
	isWAN       bool
	isServer    bool

	kind    Kind   // 0 if the line has no phrase
	name    string // the name in the phrase
	address string // the address after that name, in the events of Serf
	node    string // the field "node" or "name"
	details string // the fields that may have the reason of an error, each after a space

	complaint Complaint // the meaning of an error line; it has no hint for other lines
	quote     string    // the part of the line that has the complaint
}

type level uint8

const (
	noLevel level = iota
	debugLevel
	infoLevel
	aboveInfo
)

const (
	maxEnvelopes = 12  // the number of prefixes, times and records around a message
	maxPrefix    = 256 // in bytes
)

// parse sets l to the meaning of a line. A line is a message in envelopes, which are removed from the left.
func (l *line) parse(text string) {
	*l = line{origin: l.origin[:0]}

	whole := withoutColors(text)
	text = whole
	for range maxEnvelopes {
		text = trimSpace(text)
		inner, ok := l.open(text)
		if !ok {
			break
		}
		text = inner
	}

	message := l.readMessage(text)
	l.readComplaint(whole, message)
}

// open removes the outermost envelope of text. It reports false if text is the message.
func (l *line) open(text string) (inner string, ok bool) {
	if s, rest, ok := cutDate(text); ok {
		return l.openTime(s, rest), true
	}
	if level, rest := cutLevel(text); level != noLevel {
		l.level = level
		return rest, true
	}
	if startsWithJSON(text) || startsWithLogfmt(text) {
		return l.openRecord(text)
	}
	if l.level != noLevel {
		return "", false
	}

	if rest, ok := cutPriority(text); ok {
		return l.openRFC5424(rest), true
	}
	if s, rest, ok := cutYearless(text); ok {
		return l.openTime(s, rest), true
	}
	return l.openPrefix(text)
}

// openTime takes a time, and the header of a container runtime or of syslog that may follow it.
func (l *line) openTime(s stamp, rest string) string {
	l.stamp = s.within(l.stamp)

	rest = trimSpace(rest)
	if rest == "" || rest[0] == '[' || rest[0] == '{' || l.level != noLevel || startsBanner(rest) {
		return rest
	}

	first, afterFirst, _ := strings.Cut(rest, " ")
	second, afterSecond, _ := strings.Cut(afterFirst, " ")
	isRuntime := (first == "stdout" || first == "stderr") && len(second) == 1
	isSyslog := strings.HasSuffix(second, ":") && !strings.HasSuffix(first, ":") && levelOf(first) == noLevel
	switch {
	case isRuntime:
		return afterSecond
	case isSyslog:
		program, _, _ := strings.Cut(second, "[")
		l.addOrigin(first)
		l.addOrigin(program)
		return afterSecond
	}
	return rest
}

// cutPriority removes the "<30>" with which a packet of syslog begins.
func cutPriority(text string) (rest string, ok bool) {
	if !strings.HasPrefix(text, "<") {
		return text, false
	}
	return strings.CutPrefix(strings.TrimLeft(text[1:], "0123456789"), ">")
}

// openRFC5424 removes the header "1 TIME HOST PROGRAM PID TYPE DATA". It returns any other text unchanged.
func (l *line) openRFC5424(text string) string {
	header := strings.SplitN(text, " ", 7)
	if len(header) < 7 || header[0] != "1" {
		return text
	}

	l.stamp = stampOfField(header[1]).within(l.stamp)
	l.addOrigin(header[2])
	l.addOrigin(header[3])

	message, hasNoData := strings.CutPrefix(header[6], "-")
	if !hasNoData {
		_, message, _ = strings.Cut(message, "] ")
	}
	return strings.TrimPrefix(trimSpace(message), "\ufeff")
}

// openRecord takes the fields of a line in JSON or logfmt, and returns its message.
func (l *line) openRecord(text string) (message string, ok bool) {
	var f fields
	if startsWithJSON(text) {
		f.readJSON(text)
	} else {
		f.readLogfmt(text)
	}

	l.stamp = stampOfField(f.time).within(l.stamp)
	if level := levelOf(f.level); level != noLevel {
		l.level = level
	}
	l.readFields(&f)

	l.node = f.node
	if f.message != "" { // otherwise the whole record is the message
		l.details = f.details
	}
	l.addOrigin(f.container)
	l.addOrigin(f.host)
	l.addOrigin(f.program)
	return withoutColors(strings.TrimRight(f.message, "\r\n")), f.message != ""
}

// openPrefix takes the text before the next envelope or banner as a part of the origin. That covers the prefixes of
// kubectl, stern, Compose, grep and other tools, whatever their form.
func (l *line) openPrefix(text string) (rest string, ok bool) {
	if startsMessage(text) {
		return "", false
	}

	for i := 1; i < min(len(text), maxPrefix); i++ {
		if !isSeparator(text[i-1]) || text[i] == ' ' {
			continue
		}

		// A module such as "agent.client.serf.lan: " belongs to the message, and a file name such as "a.log:" does not.
		isAfterModule := strings.HasSuffix(text[:i], ": ")
		isMessage := !isAfterModule && startsMessage(text[i:])
		if isMessage || startsEnvelope(text[i:]) || startsBanner(text[i:]) {
			l.addOrigin(text[:i])
			return text[i:], true
		}
	}
	return "", false
}

func (l *line) addOrigin(text string) {
	if text != "" {
		l.origin = append(l.origin, text...)
		l.origin = append(l.origin, ' ')
	}
}

func isSeparator(c byte) bool {
	return c == ' ' || c == '\t' || c == ':' || c == '|' || c == '[' || c == '"' || c == ','
}

func startsEnvelope(text string) bool {
	if startsWithDate(text) || startsWithJSON(text) || startsWithLogfmt(text) {
		return true
	}
	if text[0] == '[' {
		level, _ := cutLevel(text)
		return level != noLevel
	}

	month, _, _, _, ok := cutSyslogDate(text)
	return ok && !strings.ContainsAny(month, ":|")
}

func startsBanner(text string) bool {
	return strings.HasPrefix(text, "==> ") || strings.HasPrefix(text, "Node name: ") ||
		strings.HasPrefix(text, "Datacenter: ")
}

func startsMessage(text string) bool {
	return startsBanner(text) || strings.HasPrefix(text, "memberlist: ") || strings.HasPrefix(text, "serf: ")
}

func startsWithJSON(text string) bool {
	return strings.HasPrefix(text, "{") && strings.HasPrefix(trimSpace(text[1:]), `"`)
}

// cutLevel reads a level such as "[INFO]", "[INFO ]" or "INFO" from the start of text.
func cutLevel(text string) (level, string) {
	head := text[:min(len(text), len("[WARNING] "))]
	if strings.HasPrefix(head, "[") {
		end := strings.IndexByte(head, ']')
		if end < 0 {
			return noLevel, text
		}
		return levelOf(strings.TrimSuffix(head[1:end], " ")), text[end+1:]
	}

	// Only capitals count here, because a message or a prefix may begin with "error" or "Info".
	end := 0
	for end < len(head) && 'A' <= head[end] && head[end] <= 'Z' {
		end++
	}
	if end == len(head) || head[end] > ' ' {
		return noLevel, text
	}
	return levelOf(head[:end]), text[end:]
}

func levelOf(word string) level {
	switch word {
	case "TRACE", "trace", "DEBUG", "debug", "Debug":
		return debugLevel
	case "INFO", "info", "Info":
		return infoLevel
	case "WARN", "warn", "WARNING", "warning", "Warning", "ERR", "ERROR", "error", "Error":
		return aboveInfo
	}
	return noLevel
}
