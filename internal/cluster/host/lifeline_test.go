package host

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestNodesInheritANonblockingLifeline(t *testing.T) {
	t.Parallel()
	l, err := NewLifeline()
	require.NoError(t, err)
	defer l.Close()
	flags, err := unix.FcntlInt(l.read.Fd(), unix.F_GETFL, 0) // os.StartProcess calls Fd too
	require.NoError(t, err)
	assert.NotZero(t, flags&unix.O_NONBLOCK)
}
