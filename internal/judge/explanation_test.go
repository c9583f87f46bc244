package judge

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/explain"
	"gossip/internal/judge/judgetest"
	"gossip/internal/model/link"
	"gossip/internal/test/testenv"
)

// TestNoEdgeIsGuessed compares every explained arrival with what the node knows about its sender.
func TestNoEdgeIsGuessed(t *testing.T) {
	t.Parallel()
	acknowledges := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "gossip" {
			n.send(m.Src, body{"type": "gossip_ok", "values": m.Body.Values})
		}
		return false
	}
	answersOnlyFinalReads := func(n *testNode, m *testMessage) bool {
		isEarly := m.Body.Type == "read" && time.Now().Second() < 5 // the virtual clock starts at midnight
		if isEarly {
			n.reply(m, body{"type": "error", "code": 11})
		}
		return isEarly
	}
	ownTypes, oneType := func(step string) string { return step }, func(string) string { return "gossip" }
	for name, tt := range testenv.SampleByName(4, map[string]struct {
		behaviors []behavior
		fault     string
		probe     time.Duration
		low, high float64 // the fraction of the arrivals that is explained
	}{
		"floods":                  {with(floods), "", 0, 1, 1},
		"acknowledges values":     {with(acknowledges, floods), "", 0, 1, 1},
		"syncs":                   {with(syncs()), "partition 50% from 1s to 2s", 0, 1, 1},
		"floods and syncs":        {with(floods, syncs()), "crash 5 at 2s for 500ms", 0, 1, 1},
		"compresses":              {with(compresses()), "", 0, 0, 0},
		"floods and compresses":   {with(floods, compresses()), "", 0, 0.01, 0.9},
		"the same, without reads": {with(answersOnlyFinalReads, floods, compresses()), "", 0, 0.01, 0.9},
		"sends ranges":            {with(sendsRanges()), "", 0, 0.01, 0.9},
		"offers":                  {with(offers(ownTypes)), "", 0, 1, 1},
		"offers with one type":    {with(offers(oneType)), "", 0, 0.1, 0.9},
		"the same, and is probed": {with(offers(oneType)), "", 20 * time.Millisecond, 0.9, 1},
	}) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tr := trial{behaviors: tt.behaviors, change: func(c *Config) {
				c.Network.Latency, c.Probe = link.Uniform(20*time.Millisecond, 200*time.Millisecond), tt.probe
				c.Duration, c.Rate = 3*time.Second, 30
			}}
			if tt.fault != "" {
				tr.faults = []string{tt.fault}
			}
			h, err := tr.run(t)
			require.NoError(t, err)
			explainer, edges := explain.New(&h.history), 0
			for index := range h.history.Adds {
				spread := explainer.Spread(index)
				for _, a := range spread.Arrivals {
					if a.From == 0 {
						assert.True(t, a.After < a.At && a.Hop == 0 && a.Packet == -1, "%+v", a)
						continue
					}
					edges++
					senders := tr.senders[fmt.Sprint(h.cfg.Names.Name(a.Node), " ", spread.Value)]
					assert.Contains(t, senders, h.cfg.Names.Name(a.From), "value %d, %+v", spread.Value, a)
				}
			}
			assert.Equal(t, edges, explainer.Share.Explained)
			share := float64(edges) / float64(explainer.Share.Arrivals)
			assert.True(t, tt.low <= share && share <= tt.high, "%+v", explainer.Share)
		})
	}
}

// TestEachMissingValueGetsItsReason has one value, which node 2 of a line of 4 gets from its client at 0s.
func TestEachMissingValueGetsItsReason(t *testing.T) {
	t.Parallel()
	const neverSent = "^never sent: no node that it exchanges messages with has the value$"
	const isolated = "^never sent: n1 had it, but no node sent any message here$"
	const unnamed = "^unknown: no incoming message named the value, but this program also sends values in"
	for name, tt := range map[string]struct {
		behaviors []behavior
		fault     string
		change    func(*Config)
		reasons   map[int]string // patterns, by node
		isExcused bool
	}{
		"a partition": {behaviors: with(floods), fault: "partition 1,2 to 1s", reasons: map[int]string{
			3: `^n1 had it, but never sent it again after 0.00.s, although the link was back at 1.000s; ` +
				`the only copy was dropped at 0.10.s by partition 1,2 from 0s to 1s$`,
			4: isolated}},
		"loss": {behaviors: with(syncs()), change: func(c *Config) { c.Network.Loss = 1 }, reasons: map[int]string{
			1: `^all 23 copies were dropped, the last at \S+ by loss 100%, on its way from n1$`,
			3: "^all 23 copies", 4: neverSent}},
		"a deaf node": {behaviors: with(at("n2", on("gossip", ignore)), floods), reasons: map[int]string{
			3: `^received and not kept: from n1 at 0.10.s$`, 4: isolated}},
		"an origin that forgets": {behaviors: with(on("broadcast", func(n *testNode, m *testMessage) {
			n.reply(m, nil)
		})), reasons: map[int]string{1: neverSent, 2: "^received and not kept: its client", 3: neverSent,
			4: neverSent}},
		"a crash": {behaviors: with(floods), fault: "crash 3 at 1s for 1s", reasons: map[int]string{
			3: `^lost in a crash at 1.000s \(crash 3 at 1s for 1s\); n1, n3 had it, but did not deliver it again`}},
		"a crash of the origin": {behaviors: with(floods), fault: "crash 2 at 1s for 1s", reasons: map[int]string{
			2: "^lost in a crash"}},
		"a node that is down": {behaviors: with(floods), fault: "crash 4 at 50ms for 1s", reasons: map[int]string{
			4: "^n2 had it, .* the link was back at 1.050s; .* by crash 4 at 50ms for 1s$"}},
		"a crash before it left": {behaviors: with(syncs()), fault: "crash 2 at 10ms for 1s", isExcused: true,
			reasons: map[int]string{1: neverSent, 2: "^lost in a crash", 3: neverSent, 4: neverSent}},
		"too little time": {behaviors: with(floods),
			change:  func(c *Config) { c.Network.Latency = link.Constant(5 * time.Second) },
			reasons: map[int]string{4: `^still in flight: n2 sent it at 5.00.s$`}},
		"a read that asks the peers": {behaviors: with(pullsWhenRead), fault: "crash 4",
			change: func(c *Config) { // the limit rules out early reads; the workload has none that show the pulls
				c.Network.Latency, c.Limits.MaxMessagesPerOp = link.Constant(600*time.Millisecond), new(100.0)
			},
			reasons: map[int]string{1: `^still in flight: n1 sent it at 7.60.s$`,
				3: "^still in flight: n1"}},
		"hidden values": {behaviors: with(compresses()),
			change:  func(c *Config) { c.Network.Latency = link.Constant(5 * time.Second) },
			reasons: map[int]string{4: unnamed}},
		"small values": {behaviors: with(floods), fault: "partition 4 to 1s",
			change:  func(c *Config) { c.FirstValue = 0 },
			reasons: map[int]string{4: "^unknown: values below 100,000"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tr := trial{behaviors: tt.behaviors, nodes: 4, kind: "line", change: func(c *Config) {
				c.Rate, c.Spec.Seed = 0.25, seedWithOrigin(t, c, 2)
				if tt.change != nil {
					tt.change(c)
				}
			}}
			if tt.fault != "" {
				tr.faults = []string{tt.fault}
			}
			r := tr.result(t)
			require.Len(t, r.LostValues, 1)
			assert.Equal(t, r.LostValues[0], r.Shown.LostValue)
			assert.Equal(t, tt.isExcused, r.Shown.IsExcused)
			assert.Equal(t, tt.isExcused, r.Values.Lost == 0)
			assert.Len(t, r.Shown.Missing, len(tt.reasons))
			for _, lack := range r.Shown.Missing {
				require.Contains(t, tt.reasons, lack.Node, lack.Text)
				assert.Regexp(t, tt.reasons[lack.Node], lack.Text)
			}
		})
	}
}

// TestOfferAfterACrashDoesNotHideIt has nodes that keep naming their values in messages that nobody stores.
func TestOfferAfterACrashDoesNotHideIt(t *testing.T) {
	t.Parallel()
	announces := repeats(func(values []int64) body { return body{"type": "have", "values": values} }, nil)
	early := func(n *testNode, m *testMessage) bool { // so that reads can tell the two types apart
		if m.Body.Type == "broadcast" {
			n.toPeers("", body{"type": "have", "values": []int64{m.Body.Message}})
			n.after(500*time.Millisecond, func() bool {
				n.toPeers("", body{"type": "gossip", "values": []int64{m.Body.Message}})
				return false
			})
		}
		return false
	}
	stores := on("gossip", func(n *testNode, m *testMessage) { n.store(m.Src, m.Body.Values...) })
	r := (&trial{behaviors: with(announces, early, stores), nodes: 2,
		faults: []string{"crash 2 at 2s for 100ms"}}).result(t)
	require.Len(t, r.Shown.Missing, 1)
	assert.Equal(t, "lost in a crash at 2.000s (crash 2 at 2s for 100ms); n0 had it, but did not deliver it again "+
		"after the restart", r.Shown.Missing[0].Text)
}

// pullsWhenRead asks the peers for their values, and waits a second before it answers a read.
func pullsWhenRead(n *testNode, m *testMessage) bool {
	switch m.Body.Type {
	case "read":
		n.toPeers("", body{"type": "pull"})
		n.after(time.Second, func() bool {
			n.handle(m)
			return false
		})
	case "pull":
		n.send(m.Src, body{"type": "state", "values": n.list()})
	case "state":
		n.store(m.Src, m.Body.Values...)
	}
	return m.Body.Type == "read"
}

// seedWithOrigin returns a seed whose first operation goes to a node.
func seedWithOrigin(t *testing.T, cfg *Config, node int) uint64 {
	w, err := lookupWorkload(cfg.Workload)
	require.NoError(t, err)
	for c := *cfg; ; c.Spec.Seed++ {
		if c.plan(w)[0].node == node {
			return c.Spec.Seed
		}
	}
}

func TestTheChosenValueIsShownWithItsArrivals(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), nodes: 4, kind: "line", change: func(c *Config) {
		c.Value, c.Spec.Seed = new(int64(1_000_000)), seedWithOrigin(t, c, 1)
	}}).result(t)
	require.Len(t, r.Shown.Arrivals, 3)
	for i, a := range r.Shown.Arrivals {
		assert.Equal(t, Arrival{Node: i + 2, From: i + 1, Hop: i + 1, AtMS: a.AtMS}, a)
		assert.InDelta(t, 100*(i+1), a.AtMS, 5)
	}
}

// TestExplanationsReachTheMistake has two nodes with a latency of 100 ms. Their acknowledgements have the type "got",
// which only their timing shows to be one.
func TestExplanationsReachTheMistake(t *testing.T) {
	t.Parallel()
	const ack = `\{"type":"got","batch":\d+\}$`
	for name, tt := range map[string]struct {
		node        judgetest.Batcher
		fault, want string
	}{
		"it gives up": {judgetest.Batcher{MaxTries: 3}, "partition 1 from 1s to 5s",
			`^n\d had it, but never sent it again after 3.\d+s, although the link was back at 5.000s; all 3 copies ` +
				`were dropped, the last at 3.\d+s by partition 1 from 1s to 5s; n\d sent no value here more than 3 times$`},
		"an acknowledgement ends the retries": {judgetest.Batcher{AckClearsLast: true}, "cut 1 -> 2 from 1s to 2s",
			`^n0 had it, but never sent it again .*; check whether this acknowledgement of another message, ` +
				`at 1.\d+s, ended the retries: ` + ack},
		"an acknowledgement clears the queue": {judgetest.Batcher{AckClearsQueue: true}, "slow 1 by 1",
			`^never sent: n\d had it, but left it out of all messages to this node; n\d got it at \S+; check whether ` +
				`this acknowledgement, at \S+, removed it from what was to be sent: ` + ack},
		"it ignores an old batch": {judgetest.Batcher{IgnoresOld: true}, "cut 1 -> 2 from 1s to 1200ms",
			`^received and not kept: from n0 at 2.\d+s, in .*; a newer message had arrived first, at 1.\d+s: .*; it ` +
				`acknowledged with ` + ack},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tt.node.Retry, tt.node.Forgets = time.Second, true
			r := (&trial{nodes: 2, faults: []string{tt.fault}, change: func(c *Config) {
				c.Start, c.Rate, c.Recovery = judgetest.Starter(tt.node.Main), 100, 10*time.Second
			}}).result(t)
			require.NotEmpty(t, r.LostValues)
			assert.Regexp(t, tt.want, r.Shown.Missing[0].Text)
		})
	}
}

// TestWhoseAcknowledgementEndedTheRetries has a star whose hub n0 sends a value to n1 and n2. The copies to n2 are
// dropped.
func TestWhoseAcknowledgementEndedTheRetries(t *testing.T) {
	t.Parallel()
	reason := func(isShared bool, maxTries int, faults ...string) string {
		isAcknowledged := make(map[string]bool) // by the name of the peer; only n0 uses it
		retries := func(n *testNode, m *testMessage) bool {
			switch m.Body.Type {
			case "broadcast":
				tries := 0
				n.after(500*time.Millisecond, func() bool {
					for _, peer := range n.peers {
						isDone := isAcknowledged[peer] || (isShared && len(isAcknowledged) > 0)
						if !isDone {
							n.send(peer, body{"type": "gossip", "message": m.Body.Message})
						}
					}
					tries++
					return tries < maxTries
				})
			case "gossip":
				n.store(m.Src, m.Body.Message)
				n.send(m.Src, body{"type": "gossip_ok", "message": m.Body.Message})
			case "gossip_ok":
				isAcknowledged[m.Src] = true
			}
			return false
		}

		r := (&trial{behaviors: with(retries), nodes: 3, kind: "star", faults: append(faults, "cut 1 -> 3 to 3s"),
			change: func(c *Config) { c.Rate, c.Spec.Seed = 0.25, seedWithOrigin(t, c, 1) }}).result(t)
		require.Len(t, r.Shown.Missing, 1)
		return roundTimes(r.Shown.Missing[0].Text)
	}

	afterRetry := reason(true, 100, "cut 1 -> 2 to 800ms")
	assert.Contains(t, afterRetry, "check whether the acknowledgement of this value by n1, at 1.200s, ended "+
		`the retries to all peers: {"message":1000000,"type":"gossip_ok"}`)
	assert.Equal(t, "n0 had it, but never sent it again after 0.500s, although the link was back at 3.000s; "+
		"the only copy was dropped at 0.600s by cut 1 -> 3 from 0s to 3s", reason(false, 1))
	assert.NotContains(t, reason(false, 2), "acknowledgement")
	assert.Contains(t, reason(false, 3), "n0 sent no value here more than 3 times")
}

// TestOtherPeersAreNotBlamedByChance has nodes that keep track of each peer, and lose values for another reason.
func TestOtherPeersAreNotBlamedByChance(t *testing.T) {
	t.Parallel()
	node := judgetest.Batcher{AckClearsLast: true, Retry: time.Second, Forgets: true}
	r := (&trial{nodes: 4, kind: "star", change: func(c *Config) {
		c.Start = judgetest.Starter(node.Main)
		c.Rate = 100
		c.Recovery = 10 * time.Second
		c.Network.Loss = 0.3
	}}).result(t)

	require.NotEmpty(t, r.LostValues)
	for _, v := range r.LostValues {
		for _, lack := range v.Missing {
			assert.NotContains(t, lack.Text, "to all peers")
		}
	}
}
