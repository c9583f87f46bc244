package agentlog

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// fields holds what a line in JSON or logfmt says. The message may be a line of another logger.
type fields struct {
	time, level, message              string
	module, caller, component, node   string
	host, container, program, service string
	details                           string // the fields that may have the reason of an error, each after a space
}

// set stores a field. The names are those of hclog, go-kit, slog, logrus, zap, journald, Docker and log shippers.
func (f *fields) set(key, value string) {
	switch key {
	case "@timestamp", "timestamp", "ts", "time", "t", "__REALTIME_TIMESTAMP":
		if !startsWithDate(f.time) { // Raft adds a duration with the name "time"
			f.time = value
		}
	case "@level", "level", "lvl":
		f.level = value
	case "@message", "message", "msg", "MESSAGE", "log", "line", "memberlist", "received":
		if f.message == "" { // further fields of a line may have any name
			f.message = unescape(value)
		}
	case "@module":
		f.module = value
	case "caller":
		f.caller = value
	case "node", "name":
		f.node = value
	case "component", "subsystem":
		f.component = value
	case "service":
		f.service = value
	case "err", "error", "reason", "addr", "addrs", "remote", "msgType", "now":
		if value != "" {
			f.details += " " + key + "=" + unescape(value)
		}
	case "_HOSTNAME", "hostname":
		f.host = value
	case "CONTAINER_NAME", "pod_name", "pod":
		f.container = value
	case "SYSLOG_IDENTIFIER":
		f.program = value
	}
}

// readJSON reads the fields of an object, and of the objects in it. It reads as much of a broken line as it can.
func (f *fields) readJSON(text string) {
	for {
		start := strings.IndexByte(text, '"')
		if start < 0 {
			return
		}

		var key, value string
		key, text = cutQuoted(text[start:])
		text = trimSpace(text)
		if !strings.HasPrefix(text, ":") {
			continue
		}

		value, text = cutJSONValue(trimSpace(text[1:]))
		f.set(key, value)
	}
}

// cutJSONValue reads a string or a number. It returns "" for other values.
func cutJSONValue(text string) (value, rest string) {
	switch {
	case strings.HasPrefix(text, `"`):
		return cutQuoted(text)
	case len(text) > 1 && text[0] == '[' && isDigit(text[1]):
		return cutBytes(text)
	}

	rest = strings.TrimLeft(text, "0123456789.")
	return text[:len(text)-len(rest)], rest
}

// cutBytes reads an array of numbers as text. In that form journald writes a message that has colors.
func cutBytes(text string) (value, rest string) {
	list, rest, _ := strings.Cut(text[1:], "]")

	var bytes []byte
	for item := range strings.SplitSeq(list, ",") {
		bytes = append(bytes, byte(number(trimSpace(item))))
	}
	return string(bytes), rest
}

// startsWithLogfmt reports whether text begins with a field with which loggers begin their lines.
func startsWithLogfmt(text string) bool {
	key, _, hasValue := strings.Cut(text[:min(len(text), len("timestamp="))], "=")
	switch key {
	case "ts", "time", "t", "timestamp", "level", "caller", "logger", "msg":
		return hasValue
	}
	return false
}

// readLogfmt reads fields of the forms key=value and key="value".
func (f *fields) readLogfmt(text string) {
	for {
		key, rest, ok := strings.Cut(text, "=")
		if !ok {
			return
		}

		var value string
		if strings.HasPrefix(rest, `"`) {
			value, text = cutQuoted(rest)
		} else {
			value, text, _ = strings.Cut(rest, " ")
		}

		// These two names are common among the details of a line, where they do not mean its writer.
		key = key[strings.LastIndexByte(key, ' ')+1:]
		if key != "pod" && key != "hostname" {
			f.set(key, value)
		}
	}
}

// cutQuoted returns the content of the string with which text begins, still escaped.
func cutQuoted(text string) (content, rest string) {
	text = text[1:]
	for end := 0; ; end++ {
		next := strings.IndexByte(text[end:], '"')
		if next < 0 {
			return text, ""
		}

		end += next
		backslashes := 0
		for backslashes < end && text[end-backslashes-1] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			return text[:end], text[end+1:]
		}
	}
}

// unescape replaces the escapes of JSON and of Go.
func unescape(text string) string {
	plain, _, hasEscape := strings.Cut(text, `\`)
	if !hasEscape {
		return text
	}

	result := make([]byte, 0, len(text))
	for hasEscape {
		result = append(result, plain...)
		text = text[len(plain):]

		char, _, rest, err := strconv.UnquoteChar(text, '"')
		if err == nil {
			result = utf8.AppendRune(result, char)
			text = rest
		} else {
			text = text[1:] // as in "\/", the character stands for itself
		}
		plain, _, hasEscape = strings.Cut(text, `\`)
	}
	return string(append(result, plain...))
}

// withoutColors removes the escape sequences of terminals.
func withoutColors(text string) string {
	const introducer = "\x1b["
	plain, rest, hasColor := strings.Cut(text, introducer)
	if !hasColor {
		return text
	}

	result := make([]byte, 0, len(text))
	for hasColor {
		result = append(result, plain...)
		rest = strings.TrimLeft(rest, "0123456789;?")
		plain, rest, hasColor = strings.Cut(rest[min(1, len(rest)):], introducer)
	}
	return string(append(result, plain...))
}

// trimSpace removes leading white space, and the zero bytes that a crash or a truncation leaves in a log.
func trimSpace(text string) string {
	for text != "" && text[0] <= ' ' {
		text = text[1:]
	}
	return text
}
