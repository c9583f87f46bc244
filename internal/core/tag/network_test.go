package tag_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/tag"
	"gossip/internal/plugin/membership/phi"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/test/gossiptest"
)

const (
	server = 1
	ttl    = time.Minute // longer than any membership takes to detect a crash
)

// cluster is a network in virtual time in which one node offers a service.
type cluster struct {
	*gossiptest.Network
	t *testing.T
}

// forEachMembership runs a test in a network in which all nodes see the server's tag, which expires at a time.
func forEachMembership(t *testing.T, test func(c cluster, expires time.Duration)) {
	for name, protocol := range map[string]*gossip.Protocol{
		"static": gossiptest.NewProtocol(t, gossiptest.Row(dedup.Protocol), ""),
		"swim":   gossiptest.NewProtocolOver(t, swim.Membership, gossiptest.Row(dedup.Protocol), "swim_verify=false"),
		"phi":    gossiptest.NewProtocolOver(t, phi.Membership, gossiptest.Row(dedup.Protocol), ""),
	} {
		t.Run(name, func(t *testing.T) {
			c := cluster{gossiptest.NewNetworkOf(t, protocol, 1, gossiptest.RandomRegular(12, 3, 1)), t}
			c.Elapse(10 * time.Second)
			expires := c.Now + ttl
			c.change(tag.Change{Set: []string{"up=yes"}, TTL: ttl})
			require.True(t, c.ElapseUntil(func() bool { return c.answers() == 12 }))
			test(c, expires)
		})
	}
}

func (c cluster) change(change tag.Change) {
	_, writes, err := tag.Owner{Node: server}.Prepare(c.Node(server).State(), c.Now, change, true)
	require.NoError(c.t, err)
	for i := range writes {
		c.Step(server, gossip.Event{Kind: gossip.Write, Write: &writes[i]})
	}
}

func (c cluster) count(holds func(n *gossip.Node) bool) int {
	return len(slices.DeleteFunc(c.IDs(), func(id gossip.NodeID) bool { return !holds(c.Node(id)) }))
}

func (c cluster) believesAlive(n *gossip.Node) bool {
	if !c.Protocol().HasMembership() || n.ID() == server {
		return true
	}
	m, isKnown := n.Member(server)
	return isKnown && m.State == gossip.Alive
}

// answers counts the nodes that would name the server.
func (c cluster) answers() int {
	return c.count(func(n *gossip.Node) bool {
		return c.believesAlive(n) && tag.Filter{"up"}.Matches(tag.Texts(tag.Of(n.State(), server, c.Now)))
	})
}

func TestAnswersAfterACrashEndWithItsDetectionOrTheTTL(t *testing.T) {
	forEachMembership(t, func(c cluster, expires time.Duration) {
		c.Crash(server)
		for c.Now < expires-time.Second {
			require.Equal(c.t, c.count(c.believesAlive), c.answers())
			c.Elapse(500 * time.Millisecond)
		}
		assert.Equal(c.t, c.Protocol().HasMembership(), c.answers() == 0)
		c.Elapse(expires - c.Now)
		assert.Zero(c.t, c.answers())
	})
}

func TestAnswersAfterARemovalEndWhenTheNodesAgree(t *testing.T) {
	forEachMembership(t, func(c cluster, _ time.Duration) {
		c.change(tag.Change{Remove: []string{"up"}})
		isBehind := func(n *gossip.Node) bool { return n.State().Hash() != c.Node(server).State().Hash() }
		require.Equal(c.t, 11, c.answers())
		require.True(c.t, c.ElapseUntil(func() bool {
			require.Equal(c.t, c.count(isBehind), c.answers())
			return c.answers() == 0
		}))
	})
}

func TestAnswersWithoutARenewalEndWithTheTTL(t *testing.T) {
	forEachMembership(t, func(c cluster, expires time.Duration) {
		c.Elapse(expires - c.Now - 10*time.Millisecond)
		assert.Equal(c.t, 12, c.answers())
		c.Elapse(10 * time.Millisecond)
		assert.Zero(c.t, c.answers())

		if c.Protocol().HasMembership() {
			c.JoinLate(13, 2)
		} else {
			c.Connect(13, 2)
		}
		require.True(c.t, c.ElapseUntil(c.Node(13).HasState))
		assert.Empty(c.t, tag.Of(c.Node(13).State(), server, c.Now), "a late joiner does not revive it")

		c.change(tag.Change{Set: []string{"up=yes"}, TTL: ttl})
		assert.True(c.t, c.ElapseUntil(func() bool { return c.answers() == 13 }))
	})
}
