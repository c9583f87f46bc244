package e2e

import (
	"io"
	"net"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// TestByHand types requests into the real clients.
func TestByHand(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"nc.openbsd", "nc.traditional", "telnet"} {
		sub(t, program, func(l *lab) {
			if _, err := exec.LookPath(program); err != nil {
				l.Skip(program, "is not installed")
			}
			l.start("line -n 3")

			assert.Regexp(l, `\{"id":"<hello>_\d+","node":1,"holders":2\}`, l.typeInto(program, 1, "/new <hello>"))
			l.await("get-messages 3", "hello")
			assert.Regexp(l, `\{"<hello>_\d+": \[\[1, 2, 3\]\]\}`, l.typeInto(program, 3, "/GET"))
			assert.Contains(l, l.typeInto(program, 1, "/HELP"), "/REMOVE 2 ")
			assert.Contains(l, l.typeInto(program, 1, "/REMOVE 2"), `"changed":true`)

			assert.Contains(l, l.fails(exitGoal, "send-message 1 alone --wait --timeout 10m"),
				"nodes 2, 3 have no path from node 1", "the command sees what a client has changed")
		})
	}
}

func TestASecondLineEndsAnInteractiveNetcat(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"/PEERS", "/HELP", "/REMOVE 9", "hello"} {
		sub(t, first, func(l *lab) {
			if _, err := exec.LookPath("nc.openbsd"); err != nil {
				l.Skip("nc.openbsd is not installed")
			}
			l.start("line -n 1")
			reply := make([]byte, len(l.say(1, first+"\n")))

			patience := testenv.Patience(l.T)
			host, port, _ := net.SplitHostPort(l.node(1).Addr)
			nc := exec.CommandContext(patience, "nc.openbsd", host, port)
			keyboard, err := nc.StdinPipe()
			require.NoError(l, err)
			screen, err := nc.StdoutPipe()
			require.NoError(l, err)
			require.NoError(l, nc.Start())

			_, err = io.WriteString(keyboard, first+"\n")
			require.NoError(l, err)
			_, err = io.ReadFull(screen, reply)
			require.NoError(l, err)
			_, err = io.WriteString(keyboard, "/NEW two\n")
			require.NoError(l, err)

			_ = nc.Wait()
			assert.NoError(l, patience.Err(), "nc ends by itself")
			assert.Zero(l, l.status(1).Messages)
		})
	}
}

// typeInto runs a client with one line of input, and returns its output.
func (l *lab) typeInto(program string, id int, line string) string {
	_, port, _ := net.SplitHostPort(l.node(id).Addr)
	cmd := exec.CommandContext(testenv.Patience(l.T), program, "localhost", port)
	if program != "telnet" {
		cmd.Stdin = strings.NewReader(line + "\n")
	} else { // it quits at the end of its input, which a terminal does not have
		keyboard, err := cmd.StdinPipe()
		require.NoError(l, err)
		_, err = io.WriteString(keyboard, line+"\n")
		require.NoError(l, err)
	}

	out, _ := cmd.Output() // some versions of telnet fail when the node closes the connection
	return string(out)
}

func TestSendMessageKnowsOfAClientsSubscription(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 2")
	assert.Contains(l, l.say(2, `/SUBSCRIBE {"topics":["news"]}`), `"changed":true`)

	assert.NotContains(l, l.do("send-message 1 hello --topic news"), "no live node subscribes")
	l.await("get-messages 2", "hello")
	assert.Contains(l, l.do("send-message 1 again --topic news --wait"), "Reached 1 of 1 subscriber")
	assert.Contains(l, l.do("send-message 1 hello --topic other"), "no live node subscribes")
}
