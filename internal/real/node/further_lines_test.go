package node

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/real/client"
)

func TestFurtherLinesGetAnErrorAndAreNotExecuted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		for _, request := range []string{"/NEW a\n/NEW b\n", "/PEERS\r\n\r\n/NEW c", "/REMOVE 9\n/NEW d\n"} {
			_, second, _ := strings.Cut(talk(t, nw.nodes[1].addr, request), "\n")
			assert.Equal(t, errFurtherLines.Error(), failure(t, second), request)
		}
		nw.holds(1)
	})
}

func TestOneRequestGetsOneReply(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		for _, end := range []string{"\n", "\r\n", "\n\n", "\r\n \t\r\n", "\r\n\r\x00"} {
			conn := connect(t, nw.nodes[1].addr) // stays open
			_, err := io.WriteString(conn, "/NEW a"+end)
			require.NoError(t, err)

			answer, err := io.ReadAll(conn)
			require.NoError(t, err)
			assert.Regexp(t, `^\{"id":"a_.*\n$`, string(answer))
		}
	})
}

// Clients recognize these errors by their texts.
func TestErrorsThatAskForANewConnection(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.IdleTimeout = 200 * time.Millisecond })
		began := time.Now()
		conn := connect(t, nw.nodes[1].addr)
		_, err := io.WriteString(conn, "/OPEN\n")
		require.NoError(t, err)
		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		assert.Equal(t, 200*ms, time.Since(began))
		_, idle, _ := strings.Cut(string(answer), "\n")

		for _, text := range []string{failure(t, idle), errStopping(1).Error(), errTooMany(4).Error()} {
			assert.True(t, client.NeedsNewConnection(&client.RemoteError{Text: text}), text)
		}
	})
}
