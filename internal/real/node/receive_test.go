package node

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The reader of a link may have read a line, and wait for the lock of the node, while the link ends.
func TestALineOfAnEndedLinkDoesNotReachTheCore(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		change       func(*network)
		wantMessages int
	}{
		"the link stays": {func(*network) {}, 1},
		"the link is replaced": {func(nw *network) {
			newer := nw.play(1, 9)
			nw.t.Cleanup(func() { _ = newer.Close() })
		}, 0},
		"the peer is removed": {func(nw *network) {
			n := nw.nodes[9].node
			n.do(func(d *driver) { n.dropPeer(d, 1) })
		}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := launch(t, map[int][]int{9: {1}})
				n := nw.nodes[9].node
				peer := nw.play(1, 9)
				defer peer.Close()

				var first *link
				n.do(func(d *driver) { first = d.peer(1).link })
				tt.change(nw)

				n.do(func(d *driver) {
					d.receive(first, []byte(`/RELAY:1|["late_7", [1]]`))
					assert.Equal(t, tt.wantMessages, d.core.Store().Len())
				})
			})
		})
	}
}
