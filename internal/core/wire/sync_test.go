package wire

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// FuzzSync parses a payload, writes it and parses it again: both results must be the same.
func FuzzSync(f *testing.F) {
	for _, line := range packetLines() {
		if payload, ok := strings.CutPrefix(line, gossip.Sync.Verb+":"); ok {
			f.Add([]byte(payload))
		}
	}
	for _, seed := range []string{
		` { "want" : [ [ 1 , 7 ] ] , "session" : 0 } `, `{"session":-0}`, `{"session":1e3}`, `{"session":01}`,
		`{"take":true,"take":false}`, `{"take":"true"}`,
		`{"w\u0061nt":[]}`, `{"Want":[]}`,
		`{"ranges":[{"keys":[[0,0]],"from":[16777216,9223372036854775807]}]}`, `{"ranges":[{"keys":null}]}`,
		`{"want":null}`,
		`{"ranges":[{"fingerprint":"D7e0bb0f6bd98f35f1d82e1ad72c9b13","count":9223372036854775807}]}`,
		`{"ranges":[{"fingerprint":"\u0030"}]}`, `{"ranges":[{}]}`,
		`{"want":[[1,7,9]]}`, `{"want":[[1]]}`, `{"want":[[]]}`, `{"want":[[1,7],]}`, `{"want":[[1,7]]}x`,
		"{}\x00", `{"":{}}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		if !utf8.Valid(payload) {
			return // Split refuses it
		}
		want, err := parseSync(nil, gossip.Sync, payload)
		if err != nil {
			return
		}
		written := appendSync(nil, want)
		have, err := parseSync(nil, gossip.Sync, written)
		require.NoError(t, err, "%s", written)
		require.Equal(t, want, have)
	})
}

func TestParseSyncRefuses(t *testing.T) {
	sum := `"fingerprint":"00000000000000000000000000000000"`
	for payload, want := range map[string]string{
		``:             "invalid JSON",
		`[]`:           "the payload is a list, but must be an object",
		`{"session":1`: "invalid JSON",
		`{"session":4294967296}`: "session is 4294967296, but must be " +
			"an integer from 0 to 4294967295",
		`{"session":-1}`:                              "session is -1, but must be",
		`{"take":1}`:                                  "take is a number, but must be true or false",
		`{"want":{}}`:                                 "want is an object, but must be a list",
		`{"want":[[1,9223372036854775808]]}`:          "invalid JSON",
		`{"want":[[1,7]]}]`:                           "invalid JSON",
		`{"ranges":[{}]}`:                             "range 1 in",
		`{"ranges":[{"count":1}]}`:                    "must have either keys",
		`{"ranges":[{"keys":[],` + sum + `}]}`:        "must have either keys",
		`{"ranges":[{"keys":[],"count":1}]}`:          "must have either keys",
		`{"ranges":[{` + sum + `,"count":-1}]}`:       "ranges.count is -1, but must be",
		`{"ranges":[{"keys":[],"fingerprint":"00"}]}`: "must have either keys",
		`{"ranges":[{"fingerprint":"00"}]}`:           "32 hex digits",
		strings.Replace(`{"ranges":[{X}]}`, "X", strings.Replace(sum, "0", "g", 1), 1): "32 hex digits",
	} {
		t.Run(payload, func(t *testing.T) {
			_, err := parseSync(nil, gossip.Sync, []byte(payload))
			assert.ErrorContains(t, err, want)
		})
	}
}

// syncOf returns a /SYNC with a number of entries of one kind.
func syncOf(kind string, entries int) string {
	form, item := `/SYNC:{"session":1,"take":true,"%s":[%s]}`, "[1,7]"
	switch kind {
	case "ranges":
		item = `{"fingerprint":"00000000000000000000000000000000"}`
	case "keys":
		form = `/SYNC:{"session":1,"take":true,"ranges":[{"%s":[%s]}]}`
		entries -= 2 // for the range and its list
	}
	return fmt.Sprintf(form, kind, strings.TrimSuffix(strings.Repeat(item+",", entries), ","))
}

func TestSyncLimit(t *testing.T) {
	for _, kind := range []string{"want", "ranges", "keys"} {
		p := Parser{Kinds: defaultProtocol().Kinds()}
		_, err := p.Line([]byte(syncOf(kind, maxLists-2)))
		require.NoError(t, err, kind)
		_, err = p.Line([]byte(syncOf(kind, maxLists)))
		require.ErrorContains(t, err, "more than 131072 lists and objects", kind)
	}
}

// A line of many empty or invalid elements takes little memory, too.
func TestOneSyncTakesLittleMemory(t *testing.T) {
	const lineSize, maxMemory = 8 << 20, 64 << 20
	fill := func(element string) string { return strings.Repeat(element, lineSize/len(element)) }
	for name, line := range map[string]string{
		"as many wants as there may be":  syncOf("want", maxLists-2),
		"as many ranges as there may be": syncOf("ranges", maxLists-2),
		"as many keys as there may be":   syncOf("keys", maxLists-2),
		"empty wants":                    `/SYNC:{"want":[` + fill("[],") + `[]]}`,
		"empty ranges":                   `/SYNC:{"ranges":[` + fill("{},") + `{}]}`,
		"empty keys":                     `/SYNC:{"ranges":[{"keys":[` + fill("[],") + `[]]}]}`,
		"empty lists of keys":            `/SYNC:{"ranges":[` + fill(`{"keys":[]},`) + `{}]}`,
		"no ranges":                      `/SYNC:{"ranges":[` + fill("0,") + `0]}`,
		"no share":                       `/PUSH:[` + fill("0,") + `0]`,
		"one field again and again":      `/SYNC:{` + fill(`"want":[],`) + `"want":[]}`,
	} {
		t.Run(name, func(t *testing.T) {
			p := Parser{Kinds: defaultProtocol().Kinds()}
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, _ = p.Line([]byte(line))
			runtime.ReadMemStats(&after)
			assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(maxMemory+len(line)))
		})
	}
}

// A node sends its largest packets to a peer whose ranges always differ.
func TestNodesSayFewerEntriesThanTheyMay(t *testing.T) {
	v := newTestedNode(t, defaultProtocol())
	for range 150_000 { // enough to split and split again until a packet is full
		_, err := v.node.Step(v.now, gossip.Event{Kind: gossip.Publish, Text: "a", Relays: 1}, nil)
		require.NoError(t, err)
	}
	most := 0
	question := gossip.SyncPacket{Pull: true, Ranges: []gossip.Range{{To: gossip.LastBound()}}}
	for range 20 {
		packet := gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &question}}
		actions, err := v.node.Step(v.now, gossip.Event{Kind: gossip.Receive, Peer: 1, Packet: &packet}, nil)
		require.NoError(t, err)
		answer := actions[len(actions)-1].Packet.Control.Sync
		most = max(most, entriesOf(answer))
		question.Ranges = nil
		for _, r := range answer.Ranges {
			wrongCount := gossip.Range{From: r.From, To: r.To, Count: r.Count + 1}
			question.Ranges = append(question.Ranges, wrongCount)
		}
	}
	assert.Greater(t, most, maxLists/10)
	assert.Less(t, most, maxLists/6)
}

func entriesOf(p *gossip.SyncPacket) int {
	n := len(p.Ranges) + len(p.Want)
	for _, r := range p.Ranges {
		n += len(r.Keys)
	}
	return n
}
