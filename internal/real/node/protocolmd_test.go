package node

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// example is a request in doc/spec/wire-protocol.md with its replies.
type example struct {
	request string
	answers []string
}

// examples returns the lines after "C:" and "N:" in doc/spec/wire-protocol.md.
func examples(t *testing.T) []example {
	text, err := os.ReadFile("../../../doc/spec/wire-protocol.md")
	require.NoError(t, err)
	var all []example
	open := false // the last line belongs to a reply
	for line := range strings.Lines(string(text)) {
		request, isRequest := strings.CutPrefix(line, "    C: ")
		answer, isAnswer := strings.CutPrefix(line, "    N: ")
		switch more, goesOn := strings.CutPrefix(line, "        "); {
		case isRequest:
			all = append(all, example{request: strings.TrimSuffix(request, "\n")})
		case isAnswer && len(all) > 0:
			last := &all[len(all)-1]
			last.answers = append(last.answers, answer)
		case goesOn && open:
			answers := all[len(all)-1].answers
			answers[len(answers)-1] += more
		}
		open = isAnswer || open && strings.HasPrefix(line, "        ")
	}
	return all
}

// endOfID matches the time with which a message ID ends.
var endOfID = regexp.MustCompile(`_\d{18,19}$`)

// shape returns the names and types in a JSON value. It describes a list by its first element.
func shape(v any) string {
	switch v := v.(type) {
	case map[string]any:
		var fields []string
		for _, name := range slices.Sorted(maps.Keys(v)) {
			field := name
			if endOfID.MatchString(name) {
				field = "an id"
			}
			fields = append(fields, field+" "+shape(v[name]))
		}
		return "{" + strings.Join(fields, ", ") + "}"
	case []any:
		if len(v) == 0 {
			return "[]"
		}
		return "[" + shape(v[0]) + "]"
	}
	return fmt.Sprintf("%T", v)
}

func shapeOf(t *testing.T, line string) string {
	t.Helper()
	var v any
	require.NoError(t, json.Unmarshal([]byte(line), &v), "%s", line)
	return shape(v)
}

// Nodes reply to clients as doc/spec/wire-protocol.md shows it.
func TestTheExamplesInTheProtocol(t *testing.T) {
	t.Parallel()
	all := examples(t)
	tried := map[string]bool{}
	for _, e := range all {
		verb, _, err := wire.ParseRequest([]byte(e.request))
		require.NoError(t, err)
		if verb == "/OPEN" { // its examples are shortened
			continue
		}
		tried[verb] = true
		t.Run(e.request, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := launch(t, map[int][]int{4: {9, 12}, 9: {4}}, func(c *Config) {
					c.Protocol, c.StartID, c.StopTimeout = protocolOf("rumor", nil), "5e0c", 20*time.Millisecond
					c.Founder = true
					if verb == "/STATUS" { // the example has the field "spreading", so the node must not lose interest
						c.Protocol = protocolOf("rumor", map[string]string{"stop": "never"})
					}
					if verb == "/LOCATE" || verb == "/RING" || verb == "/EVICT" {
						asMember(t, "phi", "1h")(c)
					}
				})
				_, err := nw.client(9).Publish(ctx(t), "Hello World", 1)
				require.NoError(t, err)
				nw.holds(1)
				conn := connect(t, nw.nodes[4].addr)
				_, err = io.WriteString(conn, "/OPEN:{}\n"+e.request+"\n")
				require.NoError(t, err)
				in := bufio.NewReader(conn)
				_, err = in.ReadString('\n')
				require.NoError(t, err)
				for i, want := range e.answers {
					if verb == "/WATCH" && i == 1 {
						_, err := nw.client(9).Publish(ctx(t), "again", 1)
						require.NoError(t, err)
					}
					if verb == "/WATCH" && i == 2 {
						nw.nodes[9].stop()
					}
					have, err := in.ReadString('\n')
					require.NoError(t, err)
					require.Equal(t, shapeOf(t, want), shapeOf(t, have), "%s", have)
				}
			})
		})
	}
	for _, h := range verbs {
		if h.verb != "/OPEN" && h.verb != "/RELAY" && h.verb != "/REPLACE" {
			assert.True(t, tried[h.verb], "no example of %s", h.verb)
		}
	}
}
