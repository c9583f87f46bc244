package node

import (
	"bytes"
	"fmt"
	"log/slog"
	"regexp"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// logText is what nodes have logged at the usual level.
type logText struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *logText) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

func (l *logText) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func (l *logText) config(c *Config) { c.Log = slog.New(slog.NewTextHandler(l, nil)) }

func (l *logText) await(t *testing.T, pattern string) {
	t.Helper()
	wanted := regexp.MustCompile(pattern)
	testenv.Until(t, func() error {
		if !wanted.MatchString(l.String()) {
			return fmt.Errorf("the log lacks %s: %s", pattern, l)
		}
		return nil
	})
}

// A node that leaves says goodbye. So its peers log nothing.
func TestALinkThatEndsOnPurposeIsNoNews(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var log logText
		nw := launch(t, map[int][]int{1: {2, 3}, 2: {1, 3}, 3: {1, 2}}, log.config)
		nw.linked()
		nw.nodes[3].end(t)
		delete(nw.nodes, 3)
		one := nw.client(1)
		testenv.Until(t, func() error {
			s, err := one.Status(ctx(t))
			if err == nil && s.Peers[1].Link == wire.LinkUp {
				err = fmt.Errorf("the link is still up")
			}
			return err
		})
		_, err := one.SetPeers(ctx(t), nil)
		require.NoError(t, err)
		nw.nodes[2].end(t)
		delete(nw.nodes, 2)
		assert.NotContains(t, log.String(), "link")
	})
}

// A link that fails is lost. One line tells how many messages came by reconciliation when it was up again.
func TestTheLogTellsOfALostLinkAndItsRepair(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var log logText
		nw := launch(t, map[int][]int{1: {2}, 2: {1}}, log.config)
		nw.linked()
		nw.nodes[1].node.do(func(d *driver) {
			d.peers[0].link.abort()
			for i := range 5 {
				_, err := d.publish(wire.PostRequest{Text: fmt.Sprint(i), Relays: 1})
				assert.NoError(t, err)
			}
		})
		log.await(t, `level=WARN msg="link lost" peer=1 err=`)
		log.await(t, `msg="reconciliation brought missing messages" messages=5`)
		s, err := nw.client(2).Status(ctx(t))
		require.NoError(t, err)
		assert.EqualValues(t, 5, s.Traffic.Repaired)
	})
}

// A link that a fault takes down is not lost: the log of both nodes says who did it.
func TestTheLogTellsOfFaults(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var log logText
		nw := launch(t, map[int][]int{1: {2}, 2: {1}}, log.config)
		nw.linked()
		for _, c := range []wire.Conditions{{Separated: true}, {}, {Loss: 1}, {}} {
			nw.setConditions(2, 1, c)
			nw.setConditions(1, 2, c)
			for _, peer := range []int{1, 2} {
				assert.Contains(t, log.String(), fmt.Sprintf(
					`level=WARN msg="a fault changes the link" peer=%d cut=%v separated=%v`,
					peer, c.Loss == 1, c.Separated))
			}
			nw.linked()
		}
		assert.NotContains(t, log.String(), "lost")
	})
}

// The goodbye comes last, also if packets were held by a latency.
func TestAGoodbyeIsTheLastLine(t *testing.T) {
	t.Parallel()
	d, put, taken := carried(t)
	one := d.peers[0]
	one.set(wire.Peer{Conditions: wire.Conditions{Latency: "1h"}})
	put(0, "a\n")
	one.link.closeWhenSent(time.Second)
	assert.Equal(t, "a\n"+leaving+"\n", taken(0))
}

func TestDelays(t *testing.T) {
	t.Parallel()
	d, _ := threePeers(t, "flood")
	for _, delay := range []time.Duration{-time.Hour, 0, ms, ms + 1, time.Hour} {
		d.clock.now = 2 * time.Hour
		message := &gossip.Message{Key: gossip.Key{Origin: 1, Time: int64(d.clock.now - delay)}}
		d.deliver(&gossip.Action{Peer: 1, Packet: gossip.Packet{Message: message}})
	}
	last := len(d.traffic.Delays) - 1
	assert.Equal(t, []int64{3, 1, 1}, []int64{d.traffic.Delays[0], d.traffic.Delays[1], d.traffic.Delays[last]})
	assert.Equal(t, time.Hour+2*ms+1, d.traffic.DelaySum, "a negative delay counts as 0")
}
