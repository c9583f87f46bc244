package node

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// count reads to the end and counts the lines that begin with a verb.
func (p *played) count(verb string) <-chan int {
	counted := make(chan int, 1)
	go func() {
		n := 0
		for {
			line, err := p.in.ReadString('\n')
			if err != nil {
				counted <- n
				return
			}
			if strings.HasPrefix(line, verb+":") {
				n++
			}
		}
	}()
	return counted
}

// stopWhenSent stops a node when its outboxes are empty. Peers that the test plays reply to nothing.
func (r *running) stopWhenSent() {
	r.node.drain(departure{wholeNetwork: true})
	r.stop()
}

// clientsWait waits until clients of a node must wait, or need not any more.
func (r *running) clientsWait(t *testing.T, want bool) {
	t.Helper()
	testenv.Until(t, func() error {
		var waits bool
		r.node.do(func(d *driver) { waits = len(d.waits) > 0 })
		if waits != want {
			return fmt.Errorf("do clients wait? %v", waits)
		}
		return nil
	})
}

// tenOutboxes messages of publishAll fill an outbox ten times. That is also far more than sockets hold.
const tenOutboxes = 100

func TestClientsWaitForPeersThatAreSlowAndLoseNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw, peers := launchWithPeers(t, time.Hour, 1, 2)
		done := nw.publishAll(9, tenOutboxes)
		nw.nodes[9].clientsWait(t, true)
		require.Empty(t, done)
		one, two := peers[0].count(wire.VerbRelay), peers[1].count(wire.VerbRelay) // from now on they read
		require.NoError(t, <-done)
		s, err := nw.client(9).Status(ctx(t))
		require.NoError(t, err)
		assert.Zero(t, s.Traffic.Overflows)
		assert.EqualValues(t, 2*tenOutboxes, s.Traffic.RelaysSent)
		nw.nodes[9].stopWhenSent()
		assert.Equal(t, []int{tenOutboxes, tenOutboxes}, []int{<-one, <-two})
	})
}

func TestClientsDoNotWaitForPeersThatStall(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const stall = 100 * time.Millisecond
		nw, peers := launchWithPeers(t, stall, 1, 2)
		began := time.Now()
		require.NoError(t, <-nw.publishAll(9, tenOutboxes))
		assert.Equal(t, stall, time.Since(began), "at first they wait")
		s, err := nw.client(9).Status(ctx(t))
		require.NoError(t, err)
		assert.GreaterOrEqual(t, s.Traffic.Overflows, int64(2), "each gets the rest later")
		var pokes []<-chan int
		for _, p := range peers { // now they read, and learn that messages were dropped
			pokes = append(pokes, p.count(gossip.Poke.Verb))
		}
		testenv.Until(t, func() (err error) {
			nw.nodes[9].node.do(func(d *driver) {
				for _, p := range d.peers {
					if p.link.dropping || p.link.stalled {
						err = fmt.Errorf("peer %d has taken everything, and counts as stalled", p.id)
					}
				}
			})
			return err
		})
		nw.nodes[9].stopWhenSent()
		for _, heard := range pokes {
			assert.Positive(t, <-heard)
		}
	})
}

func TestOneSlowLinkAmongOthersHoldsNobodyUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw, peers := launchWithPeers(t, time.Hour, 1, 2, 3)
		for _, p := range peers[:2] {
			go func() { _, _ = io.Copy(io.Discard, p.Conn) }()
		}
		require.NoError(t, <-nw.publishAll(9, tenOutboxes), "nobody waits for it")
		s, err := nw.client(9).Status(ctx(t))
		require.NoError(t, err)
		assert.EqualValues(t, 1, s.Traffic.Overflows)
	})
}

// A wait can end early because other links have room again. That says nothing about the rest.
func TestAPeerIsStalledOnlyAfterStallTime(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, links := threePeers(t, "flood")
		n := &Node{cfg: d.cfg, driver: d, ctx: t.Context()}
		for _, l := range links {
			l.out.append(make([]byte, 2*highWater), d.cfg.OutboxLimit)
		}
		done := make(chan struct{})
		go func() {
			n.waitForOutboxes(t.Context(), false)
			close(done)
		}()
		synctest.Wait()
		n.do(func(*driver) {
			takeAll(links[0])
			takeAll(links[1])
		})
		<-done
		assert.False(t, links[2].stalled)
	})
}

func TestClientsThatWaitGoOnWhenTheLinksEnd(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw, peers := launchWithPeers(t, time.Hour, 1, 2)
		done := nw.publishAll(9, tenOutboxes)
		nw.nodes[9].clientsWait(t, true)
		for _, p := range peers {
			require.NoError(t, p.Close())
		}
		require.NoError(t, <-done)
	})
}
