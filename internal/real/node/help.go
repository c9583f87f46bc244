package node

import (
	"bufio"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/wire"
)

// This file shows clients how to write requests: in the reply to /HELP, and in errors.

// invalidError is the error for a malformed request. The reply adds an example of a valid request. An error that is
// due to the state of the node, such as a full store, gets no example, because the example would fail too.
type invalidError struct{ error }

func (e invalidError) Unwrap() error { return e.error }

// invalid marks an error as an invalidError. It returns nil for nil.
func invalid(err error) error {
	if err == nil {
		return nil
	}
	return invalidError{err}
}

// withExample appends the handler's example to an invalidError. It returns other errors unchanged.
func (n *Node) withExample(h handler, err error) error {
	if _, isInvalid := errors.AsType[invalidError](err); !isInvalid {
		return err
	}
	return fmt.Errorf("%w%s%s", err, wire.BeforeExample, h.exampleRequest(n.placeholders()))
}

// notARequest returns the error for a line that does not begin with a known verb. If the line's first word is within
// one typo of a verb, the error shows an example of that verb. Otherwise it shows an example of /NEW.
func (n *Node) notARequest(line []byte, reason error) error {
	word := strings.TrimLeft(firstWord(line), "/")
	typed := "/" + strings.ToUpper(word)

	meant, _ := handlerOf(wire.VerbNew)
	for _, h := range verbs {
		if text.EditDistance(typed, h.verb) <= 1 {
			meant = h
			break
		}
	}
	return n.withExample(meant, invalid(reason))
}

func errUnknownVerb(line []byte) error {
	names := make([]string, len(verbs))
	for i, h := range verbs {
		names[i] = h.verb
	}
	return fmt.Errorf("unknown verb %q; the verbs are %s", firstWord(line), strings.Join(names, " "))
}

// firstWord returns the beginning of a line, up to a colon or a blank, as it was typed.
func firstWord(line []byte) string {
	const maxLength = 40 // longer than any verb
	start := line[:min(len(line), maxLength)]
	word := strings.TrimLeft(string(start), " \t")
	if end := strings.IndexAny(word, ": \t\r"); end >= 0 {
		return word[:end]
	}
	return word
}

// placeholders returns a replacer that puts one of this node's peers and its run token into the examples, so that a
// user can send them unchanged.
func (n *Node) placeholders() *strings.Replacer {
	peer := wire.Peer{ID: n.cfg.ID + 1, Addr: "127.0.0.1:7002"} // for a node without peers
	n.do(func(d *driver) {
		for _, m := range d.members() {
			if d.isPeer(m.ID) {
				peer = wire.Peer{ID: int(m.ID), Addr: d.addrOf(m.ID)}
				return
			}
		}
	})

	return strings.NewReplacer(
		"$PEER", strconv.Itoa(peer.ID),
		"$ADDR", peer.Addr,
		"$RUN", string(wire.AppendString(nil, n.cfg.StartID)))
}

// exampleRequest returns the whole line of the handler's example.
func (h handler) exampleRequest(placeholders *strings.Replacer) string {
	return strings.TrimSpace(h.verb + " " + placeholders.Replace(h.example))
}

// writeHelp replies to /HELP. A persistent connection gets JSON, because its client reads one line per request. Any
// other connection gets plain text, from which a person can copy the examples.
func (n *Node) writeHelp(out *bufio.Writer, isPersistent bool) error {
	var help wire.HelpReply
	placeholders := n.placeholders()
	for _, h := range verbs {
		entry := wire.VerbHelpEntry{Verb: h.verb, Example: h.exampleRequest(placeholders), Summary: h.summary}
		help.Verbs = append(help.Verbs, entry)
	}
	if isPersistent {
		return reply(out, help)
	}

	const exampleWidth = 34
	for _, entry := range help.Verbs {
		if entry.Verb == wire.VerbHelp { // the first verb after the main ones
			fmt.Fprint(out, "\nFurther verbs:\n")
		}
		if len(entry.Example) < exampleWidth {
			fmt.Fprintf(out, "%-*s%s\n", exampleWidth, entry.Example, entry.Summary)
		} else {
			fmt.Fprintf(out, "%s\n%*s%s\n", entry.Example, exampleWidth, "", entry.Summary)
		}
	}
	fmt.Fprint(out, "\nA connection carries one request. After /OPEN it stays until you close it.\n")
	return nil
}
