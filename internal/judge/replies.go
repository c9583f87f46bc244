package judge

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/tidwall/gjson"

	"gossip/internal/judge/history"
)

// definiteErrors are the codes with which a node says that a request had no effect.
func definiteErrors() []int64 { return []int64{1, 10, 11, 12, 14, 20, 21, 22, 30} }

// receiveReply handles a message to a client. As in Maelstrom, any node may answer a request, and a message
// that answers no request is ignored.
func (h *host) receiveReply(in *instance, m *message) {
	c := h.clients.all[m.dest.index]
	isMainClient := c == in.node.client
	id, err := strconv.Atoi(m.body.Get("in_reply_to").Raw)
	hasID := err == nil

	if hasID && c.expired[id] { // the request has timed out, so the reply only shows that the process is not silent
		delete(c.expired, id)
		if isMainClient && in.unanswered != nil && in.unanswered.id == id {
			in.unanswered = nil
		}
		return
	}

	r := c.waiting
	if !hasID || r == nil || id != r.id {
		h.ignoreReply(in, m)
		return
	}

	if isMainClient {
		in.unanswered = nil
	}
	if m.bodyType == "error" {
		h.receiveError(in, c, m)
		return
	}

	result, wrong := r.check(m, c.node)
	if wrong != nil && r.omitsEmptyResult(m) {
		h.clients.incomplete.add(in.node, in.lines, m.line)
		h.complete(c, history.Failed, "a reply without its result")
		return
	}
	if wrong != nil {
		h.fail(in.lineError(m, wrong))
		return
	}

	if r.call.record != nil {
		r.call.record(&h.history, r.op, result)
		h.countRead(r.op)
	}
	in.succeeded[r.call.name] = true
	h.complete(c, history.OK, "")
}

// receiveError handles an error reply. An error without a code counts as a timeout, because Maelstrom's library for
// Go omits the timeout code, which is 0.
func (h *host) receiveError(in *instance, c *client, m *message) {
	const timeoutCode = 0
	code := int64(timeoutCode)
	if field := m.body.Get("code"); field.Type != gjson.Null {
		parsed, err := strconv.ParseInt(field.Raw, 10, 64)
		if err != nil {
			h.fail(in.lineError(m, &mistake{
				what: "is an error whose code is not an integer",
				hint: `an error has the form {"type": "error", "in_reply_to": 1, "code": 11, "text": "..."}`,
			}))
			return
		}
		code = parsed
	}

	r := c.waiting
	if r.isSetup() {
		h.fail(in.lineError(m, &mistake{"answers " + r.call.name + " with an error", h.setupHint(r, c.node)}))
		return
	}

	failure := fmt.Sprintf("error %d", code)
	if words := m.body.Get("text").String(); words != "" {
		failure += ", " + quote(words)
	}

	switch {
	case code == timeoutCode:
		h.complete(c, history.TimedOut, failure)
	case slices.Contains(definiteErrors(), code):
		h.complete(c, history.Refused, failure)
	default:
		h.complete(c, history.Failed, failure)
	}
}

func (h *host) setupHint(r *request, n *node) string {
	hint := "reply with " + r.form(n)
	if r.call == h.setup.topology {
		hint += "\n" + otherWorkloadHint
	}
	return hint
}

const otherWorkloadHint = "if the program is for another workload than broadcast, select it with --workload"

// ignoreReply handles a message to a client that answers no request. The message may be a malformed attempt at the
// reply that a client waits for. During the setup, such an attempt ends the run at once. Later, it ends the run only
// if the request then times out, and the process has never answered a request of that type correctly.
func (h *host) ignoreReply(in *instance, m *message) {
	h.clients.ignored.add(in.node, in.lines, m.line)

	// Find the client that the message may be meant for. This is the addressed client if it waits for a reply from this
	// node, and otherwise the node's main client.
	c := h.clients.all[m.dest.index]
	if c.node != in.node || c.waiting == nil {
		c = in.node.client
	}
	r := c.waiting
	if r == nil || r.nearMiss != nil || m.bodyType != r.call.name+"_ok" {
		return
	}

	form := "reply with " + r.form(in.node)
	id := m.body.Get("in_reply_to")
	var wrong *mistake
	switch {
	case m.dest.name != c.name:
		wrong = &mistake{"is a reply to " + m.dest.name + ", but the request came from " + c.name, form}
	case !id.Exists():
		wrong = missingField("its body", "in_reply_to", fieldsExcept(m.body, "type", "msg_id"), form)
	default:
		what := fmt.Sprintf("has in_reply_to %s, but the msg_id of the request is the number %d",
			excerpt(id.Raw, shortExcerptLength), r.id)
		wrong = &mistake{what, form}
	}

	if r.isSetup() {
		h.fail(in.lineError(m, wrong))
	} else if !in.succeeded[r.call.name] {
		r.nearMiss = in.lineError(m, wrong)
	}
}

// isMisaddressedReply reports whether a message whose src is a client is really the reply that this client waits for.
// Any other message with a client as its src is a request that the node forwards.
func (h *host) isMisaddressedReply(in *instance, m *message) bool {
	r := h.clients.all[m.src.index].waiting
	return r != nil && m.dest.name == in.node.name && m.bodyType == r.call.name+"_ok"
}

// check returns the result in a reply, or what is wrong with the reply. Like Maelstrom, it allows additional fields
// only in init_ok.
func (r *request) check(m *message, n *node) (gjson.Result, *mistake) {
	form := func() string { return "reply with " + r.form(n) }
	expected := []string{"type", "in_reply_to", "msg_id"}
	var result gjson.Result
	if r.call.result != "" {
		expected = append(expected, r.call.result)
		result = m.body.Get(r.call.result)
	}
	others := fieldsExcept(m.body, expected...)

	switch {
	case !m.body.Get("type").Exists():
		return result, missingField("its body", "type", others, form())
	case m.bodyType != r.call.name+"_ok":
		wrongType := excerpt(m.body.Get("type").Raw, shortExcerptLength)
		return result, &mistake{fmt.Sprintf("answers %s with the type %s", r.call.name, wrongType), form()}
	case r.call.result != "" && !result.Exists():
		return result, missingField("its body", r.call.result, others, form()+emptyResultHint(r.call, others))
	case len(others) > 0 && r.call.name != "init":
		return result, &mistake{
			what: fmt.Sprintf("has the field %s, which %s must not have", quote(others[0]), m.bodyType),
			hint: "remove the field, which Maelstrom refuses too; " + form(),
		}
	case r.call.shape == list && !result.IsArray() && result.Type != gjson.Null:
		return result, &mistake{fmt.Sprintf("has a field %q that is not a list", r.call.result), form()}
	case r.call.shape == integer && !isInteger(result):
		return result, &mistake{fmt.Sprintf("has a field %q that is not an integer", r.call.result), form()}
	}
	return result, nil
}

func isInteger(value gjson.Result) bool {
	const maxLength = 30 // longer than any int64
	_, err := strconv.ParseInt(value.Raw[:min(len(value.Raw), maxLength)], 10, 64)
	return err == nil
}

// omitsEmptyResult reports whether a message is a reply to a non-final read that has neither its result field nor
// another field in its place. Go's omitempty produces such replies while a node is empty, and Maelstrom passes such
// programs.
func (r *request) omitsEmptyResult(m *message) bool {
	isRead := r.call.shape != anything // only the results of reads have a fixed shape
	if !isRead || r.op.Purpose == history.FinalRead || m.bodyType != r.call.name+"_ok" {
		return false
	}
	return len(fieldsExcept(m.body, "type", "in_reply_to", "msg_id")) == 0
}

// emptyResultHint returns an extra line for the hint about a missing result, if omitempty may be the cause: the call
// is a read, and the reply has no other field in place of the result. Otherwise it returns "".
func emptyResultHint(c *call, others []string) string {
	isRead := c.shape != anything
	if !isRead || len(others) > 0 {
		return ""
	}
	return "\nthe field is needed even if it is empty or 0, so do not mark it omitempty in Go"
}

// fieldsExcept returns the names of the unexpected fields of an object, at most maxNamedFields of them.
func fieldsExcept(object gjson.Result, expected ...string) (others []string) {
	object.ForEach(func(key, _ gjson.Result) bool {
		if !slices.Contains(expected, key.Str) {
			others = append(others, key.Str)
		}
		return len(others) < maxNamedFields
	})
	return others
}

// form returns an example of a correct reply to the request, for hints.
func (r *request) form(n *node) string {
	result := ""
	if r.call.result != "" {
		placeholders := [...]string{anything: "...", list: "[...]", integer: "0"}
		result = fmt.Sprintf(`, %q: %s`, r.call.result, placeholders[r.call.shape])
	}
	return fmt.Sprintf(`{"src": %q, "dest": %q, "body": {"type": "%s_ok", "in_reply_to": %d%s}}`,
		n.name, r.from, r.call.name, r.id, result)
}
