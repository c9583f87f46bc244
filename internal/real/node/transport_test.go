package node

import (
	"encoding/json"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// talk sends a request, closes its side of the connection, and returns all that the node replies.
func talk(t *testing.T, addr, request string) string {
	t.Helper()
	conn := connect(t, addr)
	_, _ = io.WriteString(conn, request) // the node may hang up in the middle
	_ = conn.CloseWrite()
	answer, _ := io.ReadAll(conn)
	return string(answer)
}

func connect(t *testing.T, addr string) *net.TCPConn {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(testTimeout)))
	return conn.(*net.TCPConn)
}

// failure returns the text of an error reply. It fails if the answer is none.
func failure(t *testing.T, answer string) string {
	t.Helper()
	var f wire.ErrorReply
	require.NoError(t, json.Unmarshal([]byte(answer), &f), "%q", answer)
	require.NotEmpty(t, f.Error, "%q", answer)
	return f.Error
}
