package node

import (
	"bufio"
	"encoding/json"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// This is the basic exchange between clients and nodes over real TCP.
func TestTheMainVerbsAsAPersonTypesThem(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t, patient)
		first, second := nw.nodes[1].addr, nw.nodes[2].addr

		assert.Regexp(t, `^\{"id":"<b> & c_\d+","node":1,"holders":2\}\n$`, talk(t, first, "/new <b> & c\r\n"))
		nw.holds(1)
		assert.Regexp(t, `^\{"<b> & c_\d+": \[\[1, 2\]\]\}\n$`, talk(t, second, "/GET unread\r\n"))
		assert.Equal(t, "{}\n", talk(t, second, "/GET unread\n"))
		assert.Contains(t, talk(t, second, "/get\n"), "<b> & c_")

		assert.Empty(t, talk(t, first, `/RELAY ["old_1", [2]]`+"\n"))
		assert.Contains(t, talk(t, first, "/GET\n"), `"old_1": [[2, 1]]`)

		assert.Contains(t, talk(t, first, "/Peers\r\n"), "Gossip-Node-2")
		assert.Equal(t, `{"node":1,"changed":true}`+"\n", talk(t, first, "/REMOVE 2\r\n"))
		assert.Equal(t, "[]\n", talk(t, first, "/PEERS\n"))
	})
}

func TestAnHTTPRequestChangesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		addr := pair(t).nodes[1].addr
		for _, request := range []string{
			"GET /NEW HTTP/1.1\r\n\r\n",
			"POST / HTTP/1.1\r\nHost: x\r\n\r\n/NEW hello\r\n",
		} {
			assert.Contains(t, failure(t, talk(t, addr, request)), "not a request")
		}
		assert.Equal(t, "{}\n", talk(t, addr, "/GET\n"))
	})
}

// helpOf returns the entries of /HELP, which a persistent connection gets as JSON.
func helpOf(t *testing.T, addr string) []wire.VerbHelpEntry {
	_, line, _ := strings.Cut(talk(t, addr, "/OPEN\n/HELP\n"), "\n")
	var help wire.HelpReply
	require.NoError(t, json.Unmarshal([]byte(line), &help))
	return help.Verbs
}

func TestHelpListsEveryVerbAndTheMainOnesFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		addr := pair(t).nodes[1].addr
		help := talk(t, addr, "/help\n")

		assert.Regexp(t, `^/NEW hello .*\n/GET unread .*\n/PEERS .*\n/REMOVE 2 .*\n/RELAY .*\n\n`, help)
		entries := helpOf(t, addr)
		assert.Len(t, entries, len(verbs))
		for _, entry := range entries {
			assert.Contains(t, help, entry.Example)
			assert.NotEmpty(t, entry.Summary, entry.Verb)
		}
		for line := range strings.Lines(help) {
			assert.LessOrEqual(t, len(line), 80, line)
		}
	})
}

// startFor starts the linked nodes 4 and 9, which support a verb, and returns the address of node 4.
func startFor(t *testing.T, verb string) string {
	nw := start(t, map[int][]int{4: {9}, 9: {4}}, func(c *Config) {
		c.Founder = true
		switch verb {
		case wire.VerbLocate, wire.VerbRing, wire.VerbEvict:
			asMember(t, "phi", "1h")(c)
		case wire.VerbInput:
			c.Protocol = protocolOf("pushsum", nil)
		}
	})
	return nw.nodes[4].addr
}

// assertWorks sends a request, and checks that no error comes back.
func assertWorks(t *testing.T, addr, request string) {
	t.Helper()
	if strings.HasPrefix(request, wire.VerbWatch) {
		request = "/OPEN\n" + request
	}
	assert.NotContains(t, talk(t, addr, request+"\n"), `{"error"`, request)
}

func TestEveryExampleOfHelpWorks(t *testing.T) {
	t.Parallel()
	for i, h := range verbs {
		t.Run(h.verb, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				addr := startFor(t, h.verb)
				assertWorks(t, addr, helpOf(t, addr)[i].Example)
			})
		})
	}
}

func TestAnErrorShowsARequestThatWorks(t *testing.T) {
	t.Parallel()
	cases := map[string]string{ // the verb of the example, by line
		"":              "/NEW",
		"hello":         "/NEW",
		"/SEND hello":   "/NEW",
		"peers":         "/PEERS",
		"/PEER":         "/PEERS",
		"help":          "/HELP",
		"/NEW:x|hello":  "/NEW",
		"/NEW 0|hello":  "/NEW",
		"/GET new":      "/GET",
		"/REMOVE 2":     "/REMOVE",
		"/OPEN please":  "/OPEN",
		"/POST {}":      "/POST",
		"/TAG {}":       "/TAG",
		"/WRITE {}":     "/WRITE",
		"/SUBSCRIBE {}": "/SUBSCRIBE",
		"/CONNECT {}":   "/CONNECT",

		`/RELAY ["a_1", [7]]`:      "/RELAY",
		`/READY {"timeout_ms":-1}`: "/READY",
	}
	for _, h := range verbs {
		if h.example != "" && h.verb != wire.VerbNew && h.verb != wire.VerbWatch {
			cases[h.verb+" ?"] = h.verb
		}
	}
	cases["/NEW"] = "/NEW"

	for line, verb := range cases {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				addr := startFor(t, verb)
				_, example, _ := strings.Cut(failure(t, talk(t, addr, line+"\n")), wire.BeforeExample)
				require.Equal(t, verb, strings.Split(example, " ")[0])
				assertWorks(t, addr, example)
			})
		})
	}
}

func TestAnErrorOfRelayAsksForTheFormOfItsExample(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		addr := startFor(t, wire.VerbRelay)
		for _, line := range []string{"/RELAY", "/RELAY hello", "/RELAY [1]", `/RELAY ["a_1"]`} {
			refusal := failure(t, talk(t, addr, line+"\n"))
			assert.Contains(t, refusal, `/RELAY takes ["<id>", [<path>]]`)
			assert.NotContains(t, refusal, "|")
		}
	})
}

func TestErrorsWithoutAnExample(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		refusal := failure(t, talk(t, nw.nodes[1].addr, `/INPUT {"input":1}`))
		assert.Equal(t, "the protocol does not aggregate values, so it takes no input", refusal,
			"no request would work")

		_, err := nw.client(1).Publish(ctx(t), "", 1)
		assert.EqualError(t, err, "the text is empty", "the user of a command has typed no request")
	})
}

func TestAPersonHasTimeToType(t *testing.T) {
	t.Parallel()

	for pause, want := range map[time.Duration]string{
		time.Minute: "[]\n",
		time.Hour:   `{"error":"timeout: no complete line within 5m0s"}` + "\n",
	} {
		inVirtualTime(t, func(t *testing.T) {
			cfg := nodeConfig(t, 1, listen(t))
			n, err := New(cfg)
			require.NoError(t, err)
			near, conn := net.Pipe()
			var both sync.WaitGroup
			defer both.Wait()
			both.Go(func() { n.serve(newConnection(near)) })
			both.Go(func() {
				<-time.After(pause)
				_, _ = io.WriteString(conn, "/PEERS\r\n")
			})

			answer, err := bufio.NewReader(conn).ReadString('\n')
			require.NoError(t, err)
			assert.Equal(t, want, answer)
		})
	}
}
