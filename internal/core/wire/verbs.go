package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"

	"gossip/internal/core/gossip"
)

// Verbs. The first five are those of the original Python program.
const (
	VerbNew      = "/NEW"
	VerbRelay    = "/RELAY"
	VerbGet      = "/GET"
	VerbPeers    = "/PEERS"
	VerbRemove   = "/REMOVE"
	VerbHelp     = "/HELP"
	VerbOpen     = "/OPEN"
	VerbStatus   = "/STATUS"
	VerbPost     = "/POST"
	VerbMessages = "/MESSAGES"
	VerbConnect  = "/CONNECT"
	VerbReplace  = "/REPLACE"
	VerbReady    = "/READY"
	VerbStop     = "/STOP"

	VerbAwait      = "/AWAIT"
	VerbTrace      = "/TRACE"
	VerbDeliveries = "/DELIVERIES"
	VerbWatch      = "/WATCH"
	VerbMembers    = "/MEMBERS"
	VerbSample     = "/SAMPLE"
	VerbWrite      = "/WRITE"
	VerbRead       = "/READ"
	VerbInput      = "/INPUT"

	VerbPublish     = "/PUBLISH"
	VerbUrgent      = "/URGENT"
	VerbSubscribe   = "/SUBSCRIBE"
	VerbUnsubscribe = "/UNSUBSCRIBE"

	VerbTag   = "/TAG"
	VerbUntag = "/UNTAG"

	VerbLocate = "/LOCATE"
	VerbRing   = "/RING"
	VerbEvict  = "/EVICT"

	VerbKeep = "/KEEP" // only on links
	VerbAt   = "/AT"   // only on links and in datagrams
	VerbFrom = "/FROM" // only in datagrams

	VerbDeflate = "/DEFLATE" // only on links that have agreed on it
)

// split splits a line of a link, without its newline. The verb and the payload alias the line.
func split(line []byte) (verb, payload []byte, err error) {
	if err := checkLine(line); err != nil {
		return nil, nil, err
	}
	cut := bytes.IndexByte(line, ':')
	if cut < 0 {
		return nil, nil, fmt.Errorf("missing colon after the verb in %s; expected /VERB:payload",
			excerpt(line))
	}
	return line[:cut], line[cut+1:], nil
}

// checkLine refuses a line that can be neither a request nor a packet. Both begin with a slash, so it also refuses the
// first line of an HTTP request.
func checkLine(line []byte) error {
	switch {
	case len(line) == 0:
		return errors.New("empty line")
	case !utf8.Valid(line):
		return errors.New("the line is not valid UTF-8")
	case line[0] != '/':
		return fmt.Errorf("%s is not a request: it must begin with a slash", excerpt(line))
	}
	return nil
}

// excerpt quotes the beginning of an input for an error.
func excerpt(b []byte) string {
	const maxBytes = 40
	if len(b) <= maxBytes {
		return strconv.QuoteToASCII(string(b))
	}
	return strconv.QuoteToASCII(strings.ToValidUTF8(string(b[:maxBytes]), "")) + "..."
}

// ParseNew parses the payload of /NEW: <relay limit>|<text>.
func ParseNew(payload []byte) (relays uint8, text string, err error) {
	limit, rest, ok := bytes.Cut(payload, []byte("|"))
	if !ok {
		return 0, "", fmt.Errorf(`missing "|" in %s; /NEW takes <relay limit>|<text>`, excerpt(payload))
	}
	if relays, err = parseRelays(limit); err != nil {
		return 0, "", err
	}
	return relays, string(rest), nil
}

// ParsePost parses the payload of /POST. The relay limit is 1 by default. ParsePost accepts any integer as the limit,
// so the caller must check it. A limit that does not fit into a uint8 is returned as 0, which is invalid too.
func ParsePost(payload []byte) (relays uint8, text string, err error) {
	if relays, text, ok := parsePlainPost(payload); ok {
		return relays, text, nil
	}

	post, err := parsePostRequest(payload)
	if err != nil {
		return 0, "", err
	}
	if post.Topic != "" {
		return 0, "", fmt.Errorf("%s takes no topic; use %s", VerbPost, VerbPublish)
	}
	return uint8(post.Relays), post.Text, nil
}

// Verb returns the verb that publishes the message.
func (p PostRequest) Verb() string {
	switch {
	case p.IsUrgent:
		return VerbUrgent
	case p.Topic != "":
		return VerbPublish
	}
	return VerbPost
}

// ParseUrgent parses the payload of /URGENT, which is the payload of /POST plus an optional topic. Urgent messages need
// their own verb because a node that does not support priorities would ignore an additional field.
func ParseUrgent(payload []byte) (PostRequest, error) {
	post, err := parsePostRequest(payload)
	if err != nil {
		return post, err
	}
	post.IsUrgent = true
	return post, gossip.CheckOptionalTopic(post.Topic)
}

func parsePostRequest(payload []byte) (PostRequest, error) {
	post := PostRequest{Relays: 1}
	if err := ParseJSON(payload, &post); err != nil {
		return PostRequest{}, err
	}
	if lostSurrogate(post.Text, payload) {
		return PostRequest{}, fmt.Errorf("the text is %w", errLoneSurrogate)
	}
	if post.Relays < 0 || post.Relays > 255 {
		// The limit is checked only after its conversion to uint8, which would turn 257 into a valid 1. Replace it with
		// 0, which fails that check.
		post.Relays = 0
	}
	return post, nil
}

// parsePlainPost parses only the form that AppendPost writes, but faster than ParseJSON.
func parsePlainPost(payload []byte) (relays uint8, text string, ok bool) {
	rest, ok := bytes.CutPrefix(payload, []byte(`{"text":`))
	if !ok {
		return 0, "", false
	}

	s := scanner{rest: rest}
	b, err := s.str()
	if err != nil {
		return 0, "", false
	}

	if s.rest, ok = bytes.CutPrefix(s.rest, []byte(`,"relays":`)); !ok {
		return 0, "", false
	}
	n, ok := s.number(gossip.MaxRelays)
	if !ok || string(s.rest) != "}" {
		return 0, "", false
	}
	return uint8(n), string(b), true
}

// parseRelays parses a relay limit, 1 to gossip.MaxRelays.
func parseRelays(digits []byte) (uint8, error) {
	n, err := strconv.Atoi(string(digits))
	if err != nil || n < 1 || n > gossip.MaxRelays {
		return 0, fmt.Errorf("relay limit %s is not a number between 1 and %d",
			excerpt(digits), gossip.MaxRelays)
	}
	return uint8(n), nil
}

// ParseNodeID parses a node ID: a decimal number without sign, 1 to gossip.MaxNodeID.
func ParseNodeID(digits []byte) (gossip.NodeID, error) {
	n, err := strconv.ParseUint(string(digits), 10, 32)
	if err != nil || n < 1 || n > gossip.MaxNodeID {
		return 0, fmt.Errorf("%s is not a node ID (1 to %d)",
			excerpt(digits), gossip.MaxNodeID)
	}
	return gossip.NodeID(n), nil
}

// Selections of /GET: which messages, and which of their paths.
const (
	All    = "all"
	Unread = "unread"
	Read   = "read"

	Shortest           = "shortest"
	Longest            = "longest"
	ShortestAndLongest = "shortest & longest"
)

// ParseGet parses the payload of /GET: <all|unread|read>|<all|shortest|longest|shortest & longest>.
func ParseGet(payload []byte) (which, paths string, err error) {
	which, paths, ok := strings.Cut(string(payload), "|")
	if !ok {
		const form = "<all|unread|read>|<all|shortest|longest|shortest & longest>"
		return "", "", fmt.Errorf(`missing "|" in %s; /GET takes `+form, excerpt(payload))
	}

	if _, err = ParseWhich([]byte(which)); err != nil {
		return "", "", err
	}
	if !isPathFilter(paths) {
		return "", "", fmt.Errorf("unknown path filter %s; expected all, shortest, longest or shortest & longest",
			excerpt([]byte(paths)))
	}
	return which, paths, nil
}

func isPathFilter(word string) bool {
	return word == All || word == Shortest || word == Longest || word == ShortestAndLongest
}

// ParseWhich parses a selection of messages: all, unread or read.
func ParseWhich(payload []byte) (string, error) {
	switch which := string(payload); which {
	case All, Unread, Read:
		return which, nil
	}
	return "", fmt.Errorf("unknown message filter %s; expected all, unread or read", excerpt(payload))
}

// ParseJSON parses a payload that is one JSON value into v. It ignores unknown fields, so that a later
// version can add some.
func ParseJSON(payload []byte, v any) error {
	if len(payload) == 0 {
		return errors.New("invalid JSON: the payload is missing")
	}
	if err := json.Unmarshal(payload, v); err != nil {
		return fmt.Errorf("invalid JSON in %s: %w", excerpt(payload), explainJSONError(err))
	}
	return nil
}

// The limits of a payload that ParseLists accepts. They are needed because a decoded element, even an invalid one,
// takes more memory than its text. The payloads of our own nodes reach at most half of these limits.
const (
	maxLists  = 1 << 17 // the number of lists and objects
	maxCommas = 2 * maxLists
)

// ParseLists is like ParseJSON, but limits the memory that long lists take; see maxLists. It also counts brackets and
// commas inside strings, so it is not suitable for payloads with the texts of messages.
func ParseLists(payload []byte, v any) error {
	count := func(c string) int { return bytes.Count(payload, []byte(c)) }
	if count("[")+count("{") > maxLists || count(",") > maxCommas {
		return fmt.Errorf("the line has more than %d lists and objects, or more than %d commas", maxLists, maxCommas)
	}
	return ParseJSON(payload, v)
}

// AppendJSON appends v as one line of pure ASCII JSON.
func AppendJSON(b []byte, v any) []byte {
	out, err := json.Marshal(v)
	if err != nil {
		panic("wire: " + err.Error()) // cannot happen: v is one of our own types
	}
	return append(appendASCII(b, out), '\n')
}

// AppendReply is like AppendJSON, for lines that a person may read: it does not escape <, > and &. Packets and journals
// use AppendJSON, which escapes them, because the traffic of a simulation counts the bytes of these escapes.
func AppendReply(b []byte, v any) []byte {
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(v); err != nil {
		panic("wire: " + err.Error()) // cannot happen: v is one of our own types
	}
	return appendASCII(b, line.Bytes())
}

// AppendRequest appends one request line whose payload is v as JSON.
func AppendRequest(b []byte, verb string, v any) []byte {
	b = append(b, verb...)
	b = append(b, ':')
	return AppendJSON(b, v)
}

// explainJSONError rewrites an error of the JSON decoder so that it names JSON types instead of Go types.
func explainJSONError(err error) error {
	wrong, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return err
	}

	subject := "the payload"
	if wrong.Field != "" {
		subject = wrong.Field
	}
	value, expected := describeValue(wrong.Value), describeType(wrong.Type)
	return fmt.Errorf("%s is %s, but must be %s", subject, value, expected)
}

// describeValue turns the Value of an UnmarshalTypeError, such as "array" or "number -5", into the words for an error:
// "a list" or "-5".
func describeValue(value string) string {
	if digits, ok := strings.CutPrefix(value, "number "); ok {
		return digits
	}
	switch value {
	case "array":
		return "a list"
	case "bool":
		return "a boolean"
	case "object":
		return "an object"
	}
	return "a " + value
}

// describeType describes the JSON values that can be decoded into a Go type.
func describeType(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "a string"
	case reflect.Slice, reflect.Array:
		return "a list"
	case reflect.Float64:
		return "a number"
	case reflect.Int, reflect.Int64:
		return "an integer"
	case reflect.Uint32:
		return "an integer from 0 to 4294967295"
	}
	return "an object"
}

// ReservedVerbs returns the verbs of this package, which no protocol or membership may use for a kind of packet.
// /HELP is not reserved: it never occurs on a link, and existing protocols of users may have that verb.
func ReservedVerbs() []string {
	return []string{
		VerbNew, VerbRelay, VerbGet, VerbPeers, VerbRemove, VerbOpen, VerbStatus, VerbPost, VerbMessages, VerbConnect,
		VerbReplace, VerbReady, VerbStop, VerbAwait, VerbTrace, VerbDeliveries, VerbWatch, VerbMembers, VerbSample,
		VerbWrite, VerbRead, VerbInput, VerbKeep, VerbAt, VerbFrom, VerbPublish, VerbSubscribe, VerbUnsubscribe,
		VerbTag, VerbUntag, VerbUrgent, VerbLocate, VerbRing, VerbEvict, VerbDeflate,
	}
}
