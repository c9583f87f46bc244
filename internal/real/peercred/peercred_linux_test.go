//go:build !portable

package peercred

import (
	"net"
	"net/netip"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// dial connects to a new listener, and returns both ends.
func dial(t testing.TB, addr string) (client *net.TCPConn, server net.Conn) {
	l, err := net.Listen("tcp", addr)
	require.NoError(t, err)
	t.Cleanup(func() { l.Close() })
	require.NoError(t, Check(l))
	// At 127.0.0.1 the client would share its port with connections of other tests, and none could bind it.
	client, err = net.DialTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 3)}, l.Addr().(*net.TCPAddr))
	require.NoError(t, err)
	server, err = l.Accept()
	require.NoError(t, err)
	t.Cleanup(func() { client.Close(); server.Close() })
	return client, server
}

func TestTheOwnerIsKnownUntilHangingUp(t *testing.T) {
	for _, linger := range []int{-1, 0} { // ends in good order, or with a reset
		client, server := dial(t, "127.0.0.2:0")
		assert.Equal(t, Owner, Of(server))
		assert.Equal(t, Owner, Of(client))
		require.NoError(t, client.CloseWrite())
		assert.Equal(t, Owner, Of(server), "it still waits for an answer")
		require.NoError(t, client.SetLinger(linger))
		require.NoError(t, client.Close())
		require.Eventually(t, func() bool { return Of(server) == HungUp }, time.Minute, time.Millisecond,
			"linger %d", linger)
	}
}

// The kernel keeps the user for some 40 ms, which a busy machine can miss.
func TestACallerThatHasJustHungUpIsKnown(t *testing.T) {
	if !keepsUserAfterClose() {
		t.Skip("this kernel forgets the user of a closed socket")
	}
	client, server := dial(t, "127.0.0.2:0")
	closedAt := time.Now()
	require.NoError(t, client.Close())
	if Of(server) != Owner {
		assert.Greater(t, time.Since(closedAt), 30*time.Millisecond, "the caller was not identified in time")
	}
}

func TestWhenTheUserOfASocketIsValid(t *testing.T) {
	const established, finWait2 = 1, 5
	for name, c := range map[string]struct {
		socket     response
		old, since bool // before Linux 6.17, and since
	}{
		"open":                        {response{State: established, Inode: 7}, true, true},
		"just closed":                 {response{State: finWait1}, false, true},
		"closed, and acknowledged":    {response{State: finWait2}, false, false},
		"not accepted yet":            {response{State: established}, false, false},
		"closed, in a user namespace": {response{State: finWait1, User: 65534}, false, true},
	} {
		assert.Equal(t, c.old, c.socket.hasUser(false), name)
		assert.Equal(t, c.since, c.socket.hasUser(true), name)
	}
	for release, keeps := range map[string]bool{
		"6.17.0-5-generic": true, "6.18": true, "7.3.0-fc": true, "10.0.1": true,
		"6.16.12": false, "6.2.0": false, "5.19.0": false, "4.4.0-19041-Microsoft": false, "": false, "7": false,
	} {
		assert.Equal(t, keeps, releaseKeepsUser(release), release)
	}
}

func TestWhoGetsThePortLaterVouchesForNobody(t *testing.T) {
	client, server := dial(t, "127.0.0.1:0")
	from, to := client.LocalAddr().(*net.TCPAddr), client.RemoteAddr().(*net.TCPAddr)
	require.NoError(t, client.SetLinger(0))
	require.NoError(t, client.Close())

	l, err := net.ListenTCP("tcp", from)
	require.NoError(t, err)
	_, err = userOf(addrPort(from), addrPort(to))
	assert.Equal(t, errNoSocket, err, "a listener")
	require.NoError(t, l.Close())

	again, err := net.DialTCP("tcp", from, to)
	require.NoError(t, err)
	defer again.Close()
	assert.Equal(t, HungUp, Of(server), "a connection with the same addresses")
}

func TestTheSamePortAtAnotherAddressIsAnotherSocket(t *testing.T) {
	client, _ := dial(t, "127.0.0.1:0")
	other := netip.AddrPortFrom(netip.MustParseAddr("127.0.0.2"), addrPort(client.LocalAddr()).Port())
	_, err := userOf(other, addrPort(client.RemoteAddr()))
	assert.Equal(t, errNoSocket, err)
}

func TestASocketThatIsBoundToAnInterfaceIsFound(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	dialer := net.Dialer{Control: func(_, _ string, socket syscall.RawConn) error {
		return socket.Control(func(fd uintptr) { assert.NoError(t, syscall.BindToDevice(int(fd), "lo")) })
	}}
	client, err := dialer.Dial("tcp", l.Addr().String())
	require.NoError(t, err)
	defer client.Close()
	server, err := l.Accept()
	require.NoError(t, err)
	defer server.Close()
	assert.Equal(t, Owner, Of(server))
}

func TestOnlyAFullMapLeavesTheOverflowUserUnambiguous(t *testing.T) {
	for mapping, all := range map[string]bool{
		"         0          0 4294967295\n": true,
		"0 0 1000\n1000 1000 4294966295\n":   true,
		"0 1000 1\n1 100000 65536\n":         false,
		"":                                   false,
	} {
		assert.Equal(t, all, mapsAllUsers(mapping), mapping)
	}
}

func BenchmarkOf(b *testing.B) {
	_, server := dial(b, "127.0.0.1:0")
	for b.Loop() {
		Of(server)
	}
}
