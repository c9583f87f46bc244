package keytls

import (
	"crypto/tls"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func writeKey(t *testing.T, secret string, mode os.FileMode) string {
	path := filepath.Join(t.TempDir(), "key")
	require.NoError(t, os.WriteFile(path, []byte(secret), mode))
	require.NoError(t, os.Chmod(path, mode))
	return path
}

func keyOf(t *testing.T, secret string) *Key {
	key, err := ReadKey(writeKey(t, secret, 0o600))
	require.NoError(t, err)
	return key
}

const ours, theirs = "the key of our network", "the key of their network"

// serve greets the callers that prove the key. The channel has the result of each handshake.
func serve(t *testing.T, key *Key) (addr string, results <-chan error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	errs := make(chan error, 2*maxUnproven)
	var tasks sync.WaitGroup
	tasks.Go(func() {
		for {
			plain, err := listener.Accept()
			if err != nil {
				return
			}
			tasks.Go(func() {
				conn, err := key.Accept(t.Context(), plain)
				if errs <- err; err == nil {
					_, _ = io.WriteString(conn, "hello")
					conn.Close()
				}
			})
		}
	})
	t.Cleanup(func() {
		listener.Close()
		tasks.Wait()
	})
	return listener.Addr().String(), errs
}

func TestBothEndsProveTheKey(t *testing.T) {
	addr, results := serve(t, keyOf(t, ours))
	c, err := keyOf(t, ours+"\n").Dial(t.Context(), addr)
	require.NoError(t, err)
	defer c.Close()
	greeting, _ := io.ReadAll(c)
	assert.Equal(t, "hello", string(greeting))
	assert.EqualValues(t, tls.VersionTLS13, c.(conn).ConnectionState().Version)
	require.NoError(t, <-results)

	_, err = keyOf(t, theirs).Dial(t.Context(), addr)
	assert.ErrorIs(t, err, ErrOtherKey)
}

// These callers do not check the server, so that it is the server that has to refuse.
func TestCallersAreRefused(t *testing.T) {
	own, other := keyOf(t, ours).config().Certificates[0], keyOf(t, theirs).config().Certificates[0]
	stolen := tls.Certificate{Certificate: own.Certificate, PrivateKey: other.PrivateKey}
	for name, config := range map[string]*tls.Config{
		"no certificate":              {},
		"another certificate":         {Certificates: []tls.Certificate{other}},
		"our certificate without key": {Certificates: []tls.Certificate{stolen}},
		"TLS 1.2":                     {Certificates: []tls.Certificate{own}, MaxVersion: tls.VersionTLS12},
	} {
		t.Run(name, func(t *testing.T) {
			addr, results := serve(t, keyOf(t, ours))
			config.InsecureSkipVerify = true
			if c, err := tls.Dial("tcp", addr, config); err == nil {
				defer c.Close()
			}
			assert.Error(t, <-results)
		})
	}
}

func TestSilentCallersKeepNobodyOut(t *testing.T) {
	key := keyOf(t, ours)
	addr, results := serve(t, key)
	for range maxUnproven + 1 {
		c, err := net.Dial("tcp", addr)
		require.NoError(t, err)
		defer c.Close()
	}
	assert.ErrorIs(t, <-results, net.ErrClosed, "one has to go")
	c, err := key.Dial(t.Context(), addr)
	require.NoError(t, err)
	defer c.Close()
	greeting, _ := io.ReadAll(c)
	assert.Equal(t, "hello", string(greeting))
}

func TestBadKeyFiles(t *testing.T) {
	for want, path := range map[string]string{
		"mode 0600":    writeKey(t, ours, 0o640),
		"has mode d":   t.TempDir(),
		"16 to 4096":   writeKey(t, "short", 0o600),
		"4096 bytes":   writeKey(t, strings.Repeat("x", maxSecret+1), 0o600),
		"no such file": filepath.Join(t.TempDir(), "key"),
	} {
		_, err := ReadKey(path)
		assert.ErrorContains(t, err, want)
	}
}

func TestHostsThatShareADirectoryGetOneKey(t *testing.T) {
	path := filepath.Join(t.TempDir(), "keys", "key")
	secrets := make([]string, 8)
	var hosts sync.WaitGroup
	for i := range secrets {
		hosts.Go(func() {
			_, err := CreateKey(path)
			assert.NoError(t, err)
			if key, err := ReadKey(path); assert.NoError(t, err) {
				secrets[i] = string(key.Secret)
			}
		})
	}
	hosts.Wait()
	for _, secret := range secrets {
		assert.Equal(t, secrets[0], secret)
	}
}
