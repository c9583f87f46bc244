package gossip

import (
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
)

// TestANodeIsSmall: a simulation has millions of nodes, and each event uses a random one.
func TestANodeIsSmall(t *testing.T) {
	sizeByWord := map[uintptr]uintptr{8: 128, 4: 80}
	assert.Equal(t, sizeByWord[unsafe.Sizeof(0)], unsafe.Sizeof(Node{}))
}
