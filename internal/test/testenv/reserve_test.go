//go:build unix

package testenv

import (
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAReservedBlockIsFreeOnlyForItsTest(t *testing.T) {
	origin := ReservePorts(t)
	for id := 1; id <= ReservedPorts; id++ {
		assert.NoError(t, TryBind(loopback(origin+id).String()))
	}

	_, err := lockBlock(origin)
	assert.ErrorIs(t, err, syscall.EADDRINUSE)
}

func TestABlockWithAPortInUseIsRefused(t *testing.T) {
	// The ports that this test binds are within a reserved block, so that no other test has them.
	origin := ReservePorts(t) + 1
	addr := loopback(origin + 1).String()

	listener := Listen(t, addr)
	_, err := lockBlock(origin)
	assert.ErrorContains(t, err, addr, "TCP")
	require.NoError(t, listener.Close())

	datagrams, err := net.ListenPacket("udp4", addr)
	require.NoError(t, err)
	defer datagrams.Close()
	_, err = lockBlock(origin)
	assert.ErrorContains(t, err, addr, "UDP")
}
