package service

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"unicode/utf8"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// SeqKV is the address of the sequentially consistent store.
const SeqKV = "seq-kv"

const (
	linKV  = "lin-kv"
	lwwKV  = "lww-kv"
	linTSO = "lin-tso"
)

// Names returns the addresses of the services.
func Names() []string { return []string{linKV, SeqKV, lwwKV, linTSO} }

// Services holds the state of all services. It is not safe for concurrent use.
type Services struct {
	stores    map[string]store
	timestamp int64 // the next timestamp of lin-tso
}

// New returns empty services. The seed decides which version or replica answers a request.
func New(seed uint64) *Services {
	space := new(quota)
	stores := map[string]store{
		linKV: newTable(space),
		SeqKV: newSequential(space, rand.New(rand.NewPCG(seed, 1))),
		lwwKV: newReplicated(space, rand.New(rand.NewPCG(seed, 2))),
	}
	return &Services{stores: stores}
}

// Caller is the node that makes a request.
type Caller struct {
	Name string

	// IsPinned makes seq-kv answer from the oldest version that the caller may see, instead of a random one. So the
	// caller stays at that version as long as its requests change nothing.
	IsPinned bool
}

// Reply is the result of a request.
type Reply struct {
	Body   []byte          // the JSON of the reply's body
	Access *history.Access // what the request did with its key; nil for lin-tso
}

// Handle answers the request of a caller. The argument body is the JSON of a message's body.
// Unknown fields are ignored, and a missing field counts as null, even msg_id.
//
// A missing key and a failed comparison result in a reply of the type error, not in an error of Handle. Handle fails
// with problem.Invalid if the service does not know the request. It fails with another error if the stores together
// would exceed 64 MiB.
func (s *Services) Handle(service string, caller Caller, body []byte) (Reply, error) {
	if !slices.Contains(Names(), service) {
		return Reply{}, &problem.Error{
			Text: fmt.Sprintf("there is no service %q", service),
			Hint: "the services are " + text.And(Names()),
		}
	}
	r, err := parseRequest(service, body)
	if err != nil {
		return Reply{}, err
	}

	var reply Reply
	var a answer
	if service == linTSO {
		a = answer{Type: "ts_ok", Timestamp: new(s.timestamp)}
		s.timestamp++
	} else {
		a, reply.Access, err = access(s.stores[service], caller, r)
		if err != nil {
			return Reply{}, problem.Wrap(err, "%s cannot store the key %s", service, excerpt(r.key))
		}
	}

	a.InReplyTo = json.RawMessage(r.id)
	reply.Body, err = encode(a)
	return reply, err
}

// access passes a request to a store, and describes what the request did with its key.
func access(s store, caller Caller, r request) (answer, *history.Access, error) {
	before := s.newestValue(r.key)
	a, err := s.handle(caller, r)
	if err != nil {
		return answer{}, nil, err
	}

	isCurrent := a.seen == before || (a.seen != absent && a.seen.equals(before))
	return a, &history.Access{
		Type:    r.kind,
		Key:     excerpt(r.key),
		From:    excerpt(string(r.from)),
		To:      excerpt(string(r.to)),
		Code:    a.Code,
		Seen:    excerpt(string(a.seen)),
		Before:  excerpt(string(before)),
		After:   excerpt(string(s.newestValue(r.key))),
		IsStale: !isCurrent,
	}, nil
}

// A request is the body of a message to a service.
type request struct {
	kind       string // the type field
	id         value  // the msg_id field
	key        string // the key, in canonical form
	from       value  // the value that a cas expects
	to         value  // the value that a cas or a write stores
	createsKey bool   // a cas creates the key if it is missing
}

// An answer is the body of a reply.
type answer struct {
	Type      string          `json:"type"`
	Value     json.RawMessage `json:"value,omitempty"`
	Timestamp *int64          `json:"ts,omitempty"`
	Code      int             `json:"code,omitempty"`
	Text      string          `json:"text,omitempty"`
	InReplyTo json.RawMessage `json:"in_reply_to"`

	seen value // the value of the key on which the answer is based
}

func parseRequest(service string, body []byte) (request, error) {
	kinds, hint := requestsOf(service)
	refuse := func(format string, args ...any) (request, error) {
		return request{}, problem.Usagef(format, args...).WithHint(hint)
	}

	var fields map[string]json.RawMessage // not a struct, because that would match field names case-insensitively
	if json.Unmarshal(body, &fields) != nil || fields == nil {
		return refuse("the body of a request to %s is not a JSON object", service)
	}

	field := func(name string) value { return cmp.Or(value(fields[name]), null) }
	r := request{id: field("msg_id"), key: field("key").canonical(), from: field("from"), to: field("to")}
	if field("type") == null {
		return refuse(`a request to %s has no "type"`, service)
	}
	if json.Unmarshal(fields["type"], &r.kind) != nil || !slices.Contains(kinds, r.kind) {
		return refuse("%s has no request of the type %s", service, excerpt(field("type").canonical()))
	}

	if r.kind == "write" {
		r.to = field("value")
	}
	creates := field("create_if_not_exists")
	r.createsKey = creates != null && creates != "false" // any other JSON value counts as true
	return r, nil
}

// requestsOf returns the types of the requests that a service answers, and a hint that describes them.
func requestsOf(service string) (kinds []string, hint string) {
	if service == linTSO {
		return []string{"ts"}, service + ` answers only {"type": "ts"}`
	}
	return []string{"read", "write", "cas"}, service + ` answers these requests:
{"type": "read", "key": KEY}
{"type": "write", "key": KEY, "value": VALUE}
{"type": "cas", "key": KEY, "from": VALUE, "to": VALUE}`
}

// excerpt shortens a key or a value for an error or a report. The result is a copy, so that keeping it does not keep a
// long value in memory.
func excerpt(s string) string {
	const length = 100
	start := s[:min(len(s), utf8.UTFMax*(length+1))]
	return strings.Clone(text.Excerpt(text.Printable(start), length))
}
