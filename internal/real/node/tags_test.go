package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

func (d *driver) read(key string) crdt.Value {
	if d.core.State() == nil {
		return crdt.Value{Key: key}
	}
	return d.core.State().Read(key)
}

func (nw *network) setTags(node int, ttl time.Duration, tags ...string) wire.TagsReply {
	nw.t.Helper()
	return must(nw.client(node).ChangeTags(ctx(nw.t), tag.Change{Set: tags, TTL: ttl}))(nw.t)
}

// seesTags waits until a node sees exactly some tags at an owner.
func (nw *network) seesTags(node, owner int, want string) {
	nw.t.Helper()
	require.True(nw.t, nw.nodes[node].node.await(ctx(nw.t), func(d *driver) bool {
		return strings.Join(tag.Texts(d.tagsOf(owner)), " ") == want
	}))
}

func TestChangesOfTagsSurviveTheProcess(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		for name, keeper := range map[string]struct {
			peers map[int][]int
			dir   string
		}{"a peer": {map[int][]int{1: {2}, 2: {1}}, ""}, "the journal": {map[int][]int{1: {}}, dir}} {
			nw := start(t, keeper.peers, patient, func(c *Config) {
				c.Tags, c.DurableDir = []string{"old=x", "up=always"}, keeper.dir
			})
			assert.Equal(t, len(keeper.peers), nw.setTags(1, 0, "role=cache").Holders, name)
			assert.True(t, nw.setTags(1, time.Hour, "lease=x").Changed)
			assert.False(t, nw.setTags(1, time.Hour, "lease=x").Changed, "a renewal")
			nw.setTags(1, time.Millisecond, "up=yes")
			must(nw.client(1).ChangeTags(ctx(t), tag.Change{Remove: []string{"old"}}))(t)
			nw.restart(1, func(*Config) {})
			testenv.Until(t, func() error {
				reply := nw.setTags(1, 0)
				if got := strings.Join(reply.Tags, " "); got != "lease=x role=cache" || len(reply.TTLMS) != 1 {
					return fmt.Errorf("%s has kept %+v", name, reply)
				}
				return nil
			})
		}
	})
}

func TestSamplingIsFairForEachFilter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, ringOf(5), patient, func(c *Config) {
			c.Tags = []string{fmt.Sprint("port=", 80+c.ID)}
			if c.ID <= 3 {
				c.Tags = append(c.Tags, "role=web")
			}
		})
		for id := range nw.nodes {
			nw.seesTags(1, id, strings.Join(nw.nodes[id].node.cfg.Tags, " "))
		}
		c, drawn := nw.client(1), map[string][]int{}
		draw := func(filter string, tags ...string) {
			reply := must(c.Sample(ctx(t), wire.SampleRequest{Count: 1, By: "uniform", Tags: tags}))(t)
			for _, p := range reply.Peers {
				drawn[filter] = append(drawn[filter], p.ID)
				assert.Equal(t, nw.nodes[p.ID].addr, p.Addr)
				assert.Equal(t, fmt.Sprint("port=", 80+p.ID), p.Tags[0])
			}
		}
		for range 30 {
			draw("web", "role=web", "port")
			draw("any", "port")
			draw("plain")
			draw("web", "port", "role=web")
			draw("none", "role=db")
		}
		for filter, round := range map[string][]int{"web": {1, 2, 3}, "any": {1, 2, 3, 4, 5}, "plain": {2, 3, 4, 5}} {
			for first := 0; first+len(round) <= 30; first += len(round) {
				assert.ElementsMatch(t, round, drawn[filter][first:first+len(round)], filter)
			}
		}
		assert.Empty(t, drawn["none"])
	})
}

func TestAWatcherSeesTagsExpireWithoutTheirOwner(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient)
		nw.setTags(1, 0, "before=x")
		n, w := nw.nodes[2].node, &watcher{query: wire.WatchRequest{Tags: true}, wake: make(chan struct{}, 1)}
		n.do(func(d *driver) {
			require.NoError(t, d.addWatcher(w))
			n.startTagWatch(d)
		})
		nw.setTags(1, time.Hour, "up=yes")
		nw.setTags(1, time.Hour, "up=yes")
		must(nw.client(1).ChangeTags(ctx(t), tag.Change{Remove: []string{"before"}}))(t)
		nw.setConditions(2, 1, wire.Conditions{Separated: true})
		n.do(func(d *driver) {
			d.clock.now += time.Hour
			d.setTagAlarm()
		})
		nw.seesTags(2, 1, "")

		var events []string
		for len(events) < 3 {
			<-w.wake
			for line := range strings.Lines(string(w.take())) {
				var e wire.Event
				require.NoError(t, wire.ParseJSON([]byte(line), &e))
				events = append(events, fmt.Sprint(e.Event, " ", e.Peer, " ", e.Tag, " ", e.Change))
			}
		}
		assert.Equal(t, []string{"tag 1 up=yes set", "tag 1 before=x removed", "tag 1 up=yes expired"}, events)
	})
}

func TestWrongRequestsForTagsChangeNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.StoreLimit = 1200 })
		for request, want := range map[string]string{
			`/TAG:{}`:                                            `no "tags"`,
			`/TAG:{"tags":["a=1","b"]}`:                          `"b" is not a tag`,
			`/TAG:{"tags":["a=\ud800"]}`:                         "is not a tag",
			`/TAG:{"tags":["a=1"],"ttl":"10s"}`:                  `unknown field "ttl"`,
			`/TAG:{"tags":["a=1"],"ttl_ms":0}`:                   "must be from 1 to",
			`/TAG:{"tags":["a=1"],"ttl_ms":9223372036854775807}`: "must be from 1 to",
			`/TAG:{"tags":["a=1","b=1","c=1","d=1"]}`:            "node 1 is full",
			`/UNTAG:{}`:                `no "names"`,
			`/UNTAG:{"names":["a=1"]}`: "is not the name of a tag",
			`/SAMPLE:{"tags":["a b"]}`: "is not the name of a tag",
			`/WRITE:{"writes":[{"op":"set","key":"@tags/1/a"}]}`: "reserved for node tags",
		} {
			assert.Contains(t, failure(t, talk(t, nw.nodes[1].addr, request+"\n")), want)
		}
		assert.Empty(t, nw.setTags(1, 0).Tags)
	})
}
