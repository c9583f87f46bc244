package caller

import (
	"net"
	"net/netip"
	"testing"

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
		assert.Equal(t, HungUp, Of(server), "linger %d", linger)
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

func BenchmarkOf(b *testing.B) {
	_, server := dial(b, "127.0.0.1:0")
	for b.Loop() {
		Of(server)
	}
}
