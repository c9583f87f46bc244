package keytls

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"
	"syscall"
	"time"
)

const (
	// maxSilence is how long a connection survives while the other machine acknowledges nothing. Without this limit,
	// TCP retries for a quarter of an hour. The pauses between retries keep growing, so TCP would also be slow to
	// notice that the machine is back.
	maxSilence = 4 * time.Second

	// These limit the callers that have not yet proven the key: how long each may take, and how many there may be.
	handshakeTimeout = 10 * time.Second
	maxUnproven      = 256
)

// needsTLS is the reply to a caller that speaks plain text.
const needsTLS = `{"error":"this port needs TLS and the key of its network; ` +
	`if all nodes are on one machine, plain clients such as nc need start-network --open"}` + "\n"

// Dial opens a TLS connection to a server that has the same key. A nil Key makes a plain TCP connection.
func (k *Key) Dial(ctx context.Context, addr string) (net.Conn, error) {
	if k == nil {
		return new(net.Dialer).DialContext(ctx, "tcp", addr)
	}

	dialer := &net.Dialer{Timeout: maxSilence}
	plain, err := dialer.DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	return handshake(ctx, tls.Client(plain, k.config()))
}

// IsHangUp reports whether a connection has failed only because the other end has closed it.
func IsHangUp(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}

// Accept performs the handshake in which a caller proves the key, and closes the connection if that fails. If too many
// handshakes are in progress, Accept closes the oldest, so that silent callers cannot keep others out.
func (k *Key) Accept(ctx context.Context, plain net.Conn) (net.Conn, error) {
	k.mu.Lock()
	k.unproven = append(k.unproven, plain)
	if len(k.unproven) > maxUnproven {
		_ = k.unproven[0].Close()
		k.unproven = k.unproven[1:]
	}
	k.mu.Unlock()
	defer func() {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.unproven = slices.DeleteFunc(k.unproven, func(c net.Conn) bool { return c == plain })
	}()

	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()
	return handshake(ctx, tls.Server(plain, k.config()))
}

// handshake performs the TLS handshake at either end of a connection, and closes the connection if that fails.
func handshake(ctx context.Context, c *tls.Conn) (net.Conn, error) {
	limitSilence(c.NetConn())
	err := c.HandshakeContext(ctx)
	if err == nil {
		return conn{c}, nil
	}

	if noTLS, ok := errors.AsType[tls.RecordHeaderError](err); ok && noTLS.Conn != nil {
		_, _ = io.WriteString(noTLS.Conn, needsTLS)
	}
	_ = c.NetConn().Close()
	return nil, err
}

// limitSilence makes a connection break after maxSilence. It skips connections within one machine, where the limit
// would also break the link to a suspended node once that node's buffers are full.
func limitSilence(plain net.Conn) {
	tcp, ok := plain.(interface {
		syscall.Conn
		SetKeepAliveConfig(net.KeepAliveConfig) error
	})
	if !ok {
		return
	}

	localIP := plain.LocalAddr().(*net.TCPAddr).IP
	remoteIP := plain.RemoteAddr().(*net.TCPAddr).IP
	isSameMachine := remoteIP.IsLoopback() || remoteIP.Equal(localIP)
	socket, err := tcp.SyscallConn()
	if err != nil || isSameMachine {
		return
	}

	// On an idle connection, the keep-alive probes are one second apart, and the last one times out at maxSilence.
	const probes = 2
	_ = tcp.SetKeepAliveConfig(net.KeepAliveConfig{
		Enable:   true,
		Idle:     maxSilence - probes*time.Second,
		Interval: time.Second,
		Count:    probes,
	})
	_ = socket.Control(limitRetransmission)
}

// conn is a TLS connection whose Close never waits for the other end.
type conn struct{ *tls.Conn }

func (c conn) Close() error { return c.NetConn().Close() }
