package tag

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
)

// process is node 1 with its shared state, which survives restarts.
type process struct {
	t *testing.T
	Owner
	state *crdt.Replica
	now   time.Duration
}

func started(t *testing.T, tags ...string) *process {
	p := &process{t: t, state: crdt.New(crdt.Owner{Node: 1, Born: 1}), now: time.Hour}
	p.restart(tags...)
	return p
}

func (p *process) restart(tags ...string) {
	p.Owner = Owner{Node: 1, Start: tags}
	p.write(p.Announce(p.state))
}

func (p *process) write(writes []crdt.Write) {
	for _, w := range writes {
		d, err := p.state.Prepare(int64(p.now), w)
		require.NoError(p.t, err)
		p.state.Merge(d)
	}
}

func (p *process) change(c Change) (writes []crdt.Write) {
	var err error
	p.Owner, writes, err = p.Prepare(p.state, p.now, c, true)
	require.NoError(p.t, err)
	p.write(writes)
	return writes
}

// has checks the tags as the node and as others see them.
func (p *process) has(want string) {
	p.t.Helper()
	assert.Equal(p.t, want, strings.Join(Texts(p.Tags(p.state, p.now)), " "), "at the owner")
	assert.Equal(p.t, want, strings.Join(Texts(Of(p.state, 1, p.now)), " "), "at other nodes")
	assert.Empty(p.t, p.Announce(p.state))
}

func set(ttl time.Duration, tags ...string) Change { return Change{Set: tags, TTL: ttl} }

func TestChangesSurviveARestartWithTheSameTags(t *testing.T) {
	p := started(t, "a=1", "b=1", "c=1")
	p.change(set(0, "a=2", "d=2"))
	p.change(Change{Remove: []string{"b", "unknown"}})
	p.change(set(time.Minute, "up=yes"))
	p.restart("a=1", "b=1", "c=1")
	p.has("a=2 c=1 d=2 up=yes")
	assert.Equal(t, "a=2 c=1 d=2", p.state.Read("@tags/1").Value, "released programs see no tag that expires")
	assert.Empty(t, p.change(set(0, "a=2")))

	p.restart("a=3", "b=3")
	p.has("a=3 b=3 d=2 up=yes")
}

func TestAChangeAfterARecordedOneSurvivesARestart(t *testing.T) {
	p := started(t, "a=1")
	p.change(Change{Set: []string{"a=2"}, Recorded: true})
	p.has("a=2")
	p.change(set(0, "a=3"))
	p.restart("a=2")
	p.has("a=3")
}

func TestAnExpiredTagStaysAwayUntilItIsRenewed(t *testing.T) {
	for _, start := range [][]string{nil, {"up=always"}} {
		p := started(t, start...)
		p.change(set(time.Second, "up=yes"))
		p.now += time.Second - 1
		p.has("up=yes")
		p.now++
		p.has("")
		p.change(set(0, "other=x"))
		p.restart(start...)
		p.has("other=x")
		p.change(set(time.Second, "up=yes"))
		p.has("other=x up=yes")
		p.change(set(0, "up=yes"))
		p.now += time.Hour
		p.has("other=x up=yes")
	}
}

func TestRenewalsAndExpiredTagsDoNotAccumulate(t *testing.T) {
	p := started(t, "role=cache")
	p.change(set(time.Minute, "up=yes"))
	size := p.state.Bytes()
	for range 100 {
		p.now += time.Second
		require.Len(t, p.change(set(time.Minute, "up=yes")), 1)
	}
	assert.Equal(t, size, p.state.Bytes())

	for i := range 2 * MaxCount {
		p.now += time.Minute
		p.change(set(time.Minute, fmt.Sprintf("job%d=x", i)))
	}
	assert.Len(t, overrides(p.state, 1), 1)
}

// The node cannot know whether its earlier process has set the tag.
func TestAnIncompleteNodeWritesEveryRemoval(t *testing.T) {
	_, writes, err := Owner{Node: 1}.Prepare(nil, time.Hour, Change{Remove: []string{"up"}}, false)
	require.NoError(t, err)
	assert.Equal(t, []crdt.Write{{Op: crdt.Delete, Key: "@tags/1/up"}}, writes)
}

func TestTagsWithATTLCountTowardsTheLimit(t *testing.T) {
	p := started(t, "a=1")
	p.change(set(time.Second, numbered(MaxCount-1)...))
	p.change(set(time.Second, "t0=other"))
	_, _, err := p.Prepare(p.state, p.now, set(0, "b=1"), true)
	assert.ErrorContains(t, err, "node 1 would have 65 tags, but the limit is 64")
	p.now += time.Second
	p.change(set(0, "b=1"))
	p.has("a=1 b=1")
}

func TestForeignRegistersAreIgnored(t *testing.T) {
	p := started(t, "a=1")
	for key, value := range map[string]string{"1/a": "text", "1/b": `{"tag":"c=1"}`, "10/d": `{"tag":"d=1"}`, "x": ""} {
		p.write([]crdt.Write{{Op: crdt.Set, Key: Prefix + key, Value: value}})
	}
	p.has("a=1")
	assert.Equal(t, []int{1, 10}, Nodes(p.state))
}
