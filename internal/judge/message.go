package judge

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/tidwall/gjson"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
	"gossip/internal/judge/service"
)

// message is one line that a node wrote.
type message struct {
	line        string // the line without surrounding white space; "" if it is blank
	src, dest   address
	body        gjson.Result
	bodyType    string
	namedValues history.Set // the values that occur in the body (history.Named); empty in a message to a client
	mistake     *mistake    // why the line is not a valid message; nil if it is valid
}

const (
	messageForm = `a message has the form {"src": "n0", "dest": "c0", "body": {"type": ...}}`
	logHint     = "standard output is only for messages, one JSON object per line; write logs to standard error"
)

// parse parses a line of a process. It does not need the mutex.
func (h *host) parse(line string) message {
	m := message{line: strings.ToValidUTF8(strings.TrimSpace(line), "\uFFFD")}
	if m.line == "" {
		return m
	}
	if !json.Valid([]byte(m.line)) { // not gjson.Valid, which puts no limit on the depth of nesting
		m.mistake = explainSyntax(m.line)
		return m
	}

	m.mistake = h.parseEnvelope(&m)
	if m.mistake == nil {
		h.parseBody(&m)
	}
	return m
}

// newMessage returns a message that the host itself sends, such as the reply of a service.
func (h *host) newMessage(src, dest address, body string) message {
	m := message{line: body, src: src, dest: dest, body: gjson.Parse(body)}
	h.parseBody(&m)
	return m
}

// parseBody sets the fields of a message that are derived from its body.
func (h *host) parseBody(m *message) {
	m.bodyType = m.body.Get("type").Str
	if count := h.submitted.Load(); count > 0 && m.dest.kind != clientAddress {
		m.namedValues = history.Named(m.body.Raw, h.cfg.FirstValue, int(count))
	}
}

// parseEnvelope sets the src, dest and body of a message from its line, which must be valid JSON.
func (h *host) parseEnvelope(m *message) (wrong *mistake) {
	envelope := gjson.Parse(m.line)
	if !envelope.IsObject() {
		return &mistake{"is not a JSON object", logHint + "\n" + messageForm}
	}

	var src, dest gjson.Result
	var others []string // the names of unexpected fields
	envelope.ForEach(func(key, value gjson.Result) bool {
		switch key.Str {
		case "src":
			src = value
		case "dest":
			dest = value
		case "body":
			m.body = value
		case "id": // allowed, but not used
		default:
			others = append(others, key.Str)
		}
		return len(others) < maxNamedFields
	})

	switch {
	case !src.Exists():
		return missingField("the message", "src", others, messageForm)
	case !dest.Exists():
		return missingField("the message", "dest", others, messageForm)
	case !m.body.Exists():
		return missingField("the message", "body", others, messageForm)
	case len(others) > 0:
		return &mistake{
			what: fmt.Sprintf("has the field %s outside of the body", quote(others[0])),
			hint: "move the field into the body, or remove it; " + messageForm,
		}
	case !m.body.IsObject():
		return &mistake{"has a body that is not a JSON object", "encode the whole message once; " + messageForm}
	}

	if m.src, wrong = h.lookUp("src", src); wrong != nil {
		return wrong
	}
	m.dest, wrong = h.lookUp("dest", dest)
	return wrong
}

// lookUp returns the address in the src or dest of a message.
func (h *host) lookUp(field string, value gjson.Result) (address, *mistake) {
	if a, ok := h.addresses[value.Str]; ok {
		return a, nil
	}

	hint := "src must be the node_id that the node got with init; store it before you reply"
	if field == "dest" {
		hint = fmt.Sprintf("dest must be one of the node_ids (%s to %s), the src of a request, or a service (%s)",
			h.nodes[0].name, h.nodes[len(h.nodes)-1].name, text.Or(service.Names()))
	}
	what := fmt.Sprintf("has the unknown %s %s", field, excerpt(value.Raw, shortExcerptLength))
	return address{}, &mistake{what, hint}
}

// explainSyntax says why a line is not valid JSON.
func explainSyntax(line string) *mistake {
	decoder := json.NewDecoder(strings.NewReader(line))
	err := decoder.Decode(new(json.RawMessage)) // decodes only the first JSON value of the line
	rest := strings.TrimSpace(line[decoder.InputOffset():])
	hasTrailingText := err == nil // the first value is valid, so the rest of the line is at fault
	syntax, isSyntax := errors.AsType[*json.SyntaxError](err)

	switch {
	case strings.HasPrefix(line, "\uFEFF"):
		return &mistake{"begins with a byte order mark", "write UTF-8 without a byte order mark"}
	case strings.HasPrefix(line, "{'") || strings.HasPrefix(line, "{ src") || strings.HasPrefix(line, "b'"):
		// This is how a Python dict, a JavaScript object and Python bytes are printed.
		return &mistake{
			what: "is not JSON, but an object in the notation of a programming language",
			hint: "encode the message first, with json.dumps in Python or JSON.stringify in JavaScript",
		}
	case line[0] != '{':
		return &mistake{"is not JSON", logHint}
	case hasTrailingText && rest[0] == '{':
		return &mistake{
			what: "has several messages without a newline between them",
			hint: "write each message and its newline with one call, and hold a lock if several threads write",
		}
	case hasTrailingText:
		return &mistake{"has other text after the message", logHint}
	case isSyntax:
		return &mistake{
			what: fmt.Sprintf("is not valid JSON (%s at byte %d)", text.Printable(err.Error()), syntax.Offset),
			hint: "encode messages with a JSON library, and hold a lock if several threads write",
		}
	}
	return &mistake{"ends before its JSON is complete", "write each message on one line, without indentation"}
}

// tooLongMessage returns the message for a line that is longer than limit. It keeps enough of the line for an excerpt.
func tooLongMessage(start []byte, limit int) message {
	return message{
		line: string(start[:utf8.UTFMax*excerptLength]),
		mistake: &mistake{
			what: "is longer than " + text.FormatSize(int64(limit)),
			hint: "end each message with a newline, and split large ones",
		},
	}
}

// receive handles a line of a process.
func (h *host) receive(in *instance, m *message) {
	in.lines++
	if m.line == "" {
		return
	}

	in.lastLine = m.line
	if m.mistake == nil {
		in.last.noteOutput(exchangedLine{at: h.now, peer: m.dest.name, body: []string{m.body.Raw}})
		h.observe(MessageEvent{Event: Sent, Src: m.src.name, Dest: m.dest.name}, m.body.Raw)
	}

	switch {
	case m.mistake != nil:
		h.fail(in.lineError(m, m.mistake))
	case m.dest.kind == clientAddress:
		h.receiveReply(in, m)
	case m.src.kind == clientAddress && h.isMisaddressedReply(in, m):
		h.fail(in.lineError(m, &mistake{
			what: "is a reply, but has the src and dest of the request",
			hint: "swap them: the src of a reply is the node, and its dest is the src of the request",
		}))
	case m.dest.kind == serviceAddress:
		h.callService(in, m)
	default:
		// Packets to a node are held back during its setup. But a node that calls its peers needs their replies, so
		// let the packets through from now on.
		h.open(in)
		h.transmit(in.node, m)
	}
}
