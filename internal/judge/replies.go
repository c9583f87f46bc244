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
// that answers none is ignored.
func (h *host) receiveReply(in *instance, m *message) {
	c := h.clients.all[m.dest.index]
	id, err := strconv.Atoi(m.body.Get("in_reply_to").Raw)
	r := c.waiting
	switch {
	case err == nil && c.expired[id]:
		delete(c.expired, id)
		if in.unanswered != nil && in.unanswered.id == id && c == in.node.client {
			in.unanswered = nil
		}
		return
	case err != nil || r == nil || id != r.id:
		h.ignoreReply(in, m)
		return
	}
	if c == in.node.client {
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
		h.countRead(r.op.Values)
	}
	in.succeeded[r.call.name] = true
	h.complete(c, history.OK, "")
}

// receiveError handles an error reply. One without a code is a timeout, because Maelstrom's library for Go omits
// that code.
func (h *host) receiveError(in *instance, c *client, m *message) {
	const timeoutCode = 0
	code, err := int64(timeoutCode), error(nil)
	if field := m.body.Get("code"); field.Type != gjson.Null {
		code, err = strconv.ParseInt(field.Raw, 10, 64)
	}
	failure, outcome := fmt.Sprintf("error %d", code), history.Failed
	if words := m.body.Get("text").String(); words != "" {
		failure += ", " + quote(words)
	}
	if code == timeoutCode {
		outcome = history.TimedOut
	} else if slices.Contains(definiteErrors(), code) {
		outcome = history.Refused
	}
	switch r := c.waiting; {
	case err != nil:
		h.fail(in.lineError(m, &mistake{"is an error whose code is not an integer",
			`an error has the form {"type": "error", "in_reply_to": 1, "code": 11, "text": "..."}`}))
	case r.op == nil:
		h.fail(in.lineError(m, &mistake{"answers " + r.call.name + " with an error", h.setupHint(r, c.node)}))
	default:
		h.complete(c, outcome, failure)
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

// ignoreReply handles a message to a client that answers no request. If it looks like the reply that the client
// waits for, and the node has never got that reply right, it is a mistake: at once during the setup, and otherwise
// when the request times out.
func (h *host) ignoreReply(in *instance, m *message) {
	h.clients.ignored.add(in.node, in.lines, m.line)
	c := h.clients.all[m.dest.index]
	if c.node != in.node || c.waiting == nil {
		c = in.node.client
	}
	r := c.waiting
	if r == nil || r.nearMiss != nil || m.bodyType != r.call.name+"_ok" {
		return
	}
	form, id := "reply with "+r.form(in.node), m.body.Get("in_reply_to")
	var wrong *mistake
	switch {
	case m.dest.name != c.name:
		wrong = &mistake{"is a reply to " + m.dest.name + ", but the request came from " + c.name, form}
	case !id.Exists():
		wrong = missingField("its body", "in_reply_to", fieldsExcept(m.body, "type", "msg_id"), form)
	default:
		wrong = &mistake{fmt.Sprintf("has in_reply_to %s, but the msg_id of the request is the number %d",
			excerpt(id.Raw, 40), r.id), form}
	}
	if r.op == nil {
		h.fail(in.lineError(m, wrong))
	} else if !in.succeeded[r.call.name] {
		r.nearMiss = in.lineError(m, wrong)
	}
}

// isMisaddressedReply reports whether a message from a client to a node is the reply that the client waits for.
// Other such messages are requests that a node forwards.
func (h *host) isMisaddressedReply(in *instance, m *message) bool {
	r := h.clients.all[m.src.index].waiting
	return r != nil && m.dest.name == in.node.name && m.bodyType == r.call.name+"_ok"
}

// check returns the result in a reply, or what is wrong with the reply. Like Maelstrom, it allows other fields
// only in init_ok.
func (r *request) check(m *message, n *node) (gjson.Result, *mistake) {
	form := func() string { return "reply with " + r.form(n) }
	expected, result := []string{"type", "in_reply_to", "msg_id"}, gjson.Result{}
	if r.call.result != "" {
		expected, result = append(expected, r.call.result), m.body.Get(r.call.result)
	}
	others := fieldsExcept(m.body, expected...)
	_, notInteger := strconv.ParseInt(result.Raw[:min(len(result.Raw), 30)], 10, 64)
	switch {
	case !m.body.Get("type").Exists():
		return result, missingField("its body", "type", others, form())
	case m.bodyType != r.call.name+"_ok":
		return result, &mistake{fmt.Sprintf("answers %s with the type %s", r.call.name,
			excerpt(m.body.Get("type").Raw, 40)), form()}
	case r.call.result != "" && !result.Exists():
		return result, missingField("its body", r.call.result, others, form()+emptyResultHint(r.call, others))
	case len(others) > 0 && r.call.name != "init":
		return result, &mistake{fmt.Sprintf("has the field %s, which %s must not have", quote(others[0]),
			m.bodyType),
			"remove the field, which Maelstrom refuses too; " + form()}
	case r.call.shape == list && !result.IsArray() && result.Type != gjson.Null:
		return result, &mistake{fmt.Sprintf("has a field %q that is not a list", r.call.result), form()}
	case r.call.shape == integer && notInteger != nil:
		return result, &mistake{fmt.Sprintf("has a field %q that is not an integer", r.call.result), form()}
	}
	return result, nil
}

// omitsEmptyResult reports whether a reply to a read before the final ones has no result and nothing in its
// place. Go's omitempty does that while a node is empty, and Maelstrom passes such programs.
func (r *request) omitsEmptyResult(m *message) bool {
	return r.call.shape != anything && r.op.Purpose != history.FinalRead && m.bodyType == r.call.name+"_ok" &&
		len(fieldsExcept(m.body, "type", "in_reply_to", "msg_id")) == 0
}

func emptyResultHint(c *call, others []string) string {
	if c.shape == anything || len(others) > 0 {
		return ""
	}
	return "\nthe field is needed even if it is empty or 0, so do not mark it omitempty in Go"
}

// fieldsExcept returns the names of the first fields of an object that are not expected.
func fieldsExcept(object gjson.Result, expected ...string) (others []string) {
	object.ForEach(func(key, _ gjson.Result) bool {
		if !slices.Contains(expected, key.Str) {
			others = append(others, key.Str)
		}
		return len(others) < maxNamedFields
	})
	return others
}

// form returns the reply that the request needs.
func (r *request) form(n *node) string {
	result := ""
	if r.call.result != "" {
		result = fmt.Sprintf(`, %q: %s`, r.call.result, [...]string{"...", "[...]", "0"}[r.call.shape])
	}
	return fmt.Sprintf(`{"src": %q, "dest": %q, "body": {"type": "%s_ok", "in_reply_to": %d%s}}`,
		n.name, r.from, r.call.name, r.id, result)
}
