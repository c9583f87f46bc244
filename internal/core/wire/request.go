package wire

import (
	"bytes"
	"slices"
	"strings"
)

// blanks are the characters that may surround the payload of a request.
const blanks = " \t"

// defaultRelayLimit is prepended to the payload of a /NEW or /RELAY that has no relay limit.
const defaultRelayLimit = "1|"

// ParseRequest splits the line of a client, without its newline. Unlike a peer, a client may be a person. So the
// line may end in CR, the verb may have any letter case, a blank may replace the colon, and whatever has a default
// may be omitted.
//
// The result is the full form of the request: "/get unread" has the verb "/GET" and the payload "unread|all". The
// payload may alias the line.
func ParseRequest(line []byte) (verb string, payload []byte, err error) {
	line = bytes.TrimSuffix(line, []byte("\r"))
	if err := checkLine(line); err != nil {
		return "", nil, err
	}

	end := bytes.IndexAny(line, ":"+blanks)
	if end < 0 {
		end = len(line)
	}
	verb = strings.ToUpper(string(line[:end]))
	payload, hasColon := bytes.CutPrefix(line[end:], []byte(":"))
	payload = bytes.TrimLeft(payload, blanks)

	if verb == VerbNew {
		return verb, completeNew(payload, hasColon), nil // blanks at the end belong to the text
	}
	return verb, complete(verb, bytes.TrimRight(payload, blanks)), nil
}

// completeNew adds the default relay limit to a payload of /NEW that has none.
//
// If a colon follows the verb, the text before the first "|" always counts as the relay limit, so that a program that
// sends an invalid limit gets an error. If a blank follows the verb, that text counts as the limit only if it is a
// number, so that a person can type "/NEW this|that".
func completeNew(payload []byte, hasColon bool) []byte {
	before, _, hasBar := bytes.Cut(payload, []byte("|"))
	if hasBar && (hasColon || isDigits(before)) {
		return payload
	}
	return slices.Concat([]byte(defaultRelayLimit), payload)
}

func isDigits(b []byte) bool {
	return len(b) > 0 && len(bytes.TrimLeft(b, "0123456789")) == 0
}

// complete fills in the defaults in the payload of any verb except /NEW.
func complete(verb string, payload []byte) []byte {
	switch {
	case verb == VerbGet:
		return completeGet(payload)
	case verb == VerbRelay && bytes.HasPrefix(payload, []byte("[")):
		return slices.Concat([]byte(defaultRelayLimit), payload)
	case verb == VerbMessages && len(payload) > 0:
		return completeMessages(string(payload))
	case len(payload) == 0:
		return []byte(defaultPayload(verb))
	}
	return payload
}

// completeGet returns the message filter and the path filter of /GET in lower case, separated by "|". In the payload,
// either filter may be omitted, and a blank may separate them.
func completeGet(payload []byte) []byte {
	filters := strings.ToLower(string(payload))
	if filters == "" || isPathFilter(filters) {
		filters = strings.TrimRight(All+" "+filters, blanks) // the message filter is omitted
	}

	which, paths, hasPaths := cutFilter(filters)
	if !hasPaths {
		paths = All
	}
	return []byte(which + "|" + paths)
}

// completeMessages returns the payload of /MESSAGES with its filter in lower case. A topic keeps its letter case.
func completeMessages(payload string) []byte {
	which, topic, hasTopic := cutFilter(payload)
	if !hasTopic {
		return []byte(strings.ToLower(which))
	}
	return []byte(strings.ToLower(which) + "|" + topic)
}

// cutFilter splits a payload after its first word. The separator consists of blanks, one "|", or both.
func cutFilter(payload string) (first, rest string, hasRest bool) {
	end := strings.IndexAny(payload, "|"+blanks)
	if end < 0 {
		return payload, "", false
	}
	rest = strings.TrimLeft(payload[end:], blanks)
	rest = strings.TrimPrefix(rest, "|")
	return payload[:end], strings.TrimLeft(rest, blanks), true
}

// defaultPayload returns the payload that a verb has if the client omits it. The result is "" if the verb takes no
// payload or has no default.
func defaultPayload(verb string) string {
	switch verb {
	case VerbMessages:
		return All
	case VerbWatch:
		return `{"deliveries":true}`
	case VerbOpen, VerbReady, VerbTrace, VerbDeliveries, VerbRead, VerbRing:
		return "{}"
	}
	return ""
}
