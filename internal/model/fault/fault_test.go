package fault

import (
	"testing"
	"time"

	"gossip/internal/base/problem"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// rounds is a clock of the synchronous model.
func rounds() Clock { return Clock{Round: time.Second} }

func named(ids ...int) Nodes {
	var s Nodes
	for _, id := range ids {
		s.Ranges = append(s.Ranges, Range{id, id})
	}
	return s
}

func span(first, last int) Nodes  { return Nodes{Ranges: []Range{{first, last}}} }
func share(percent float64) Nodes { return Nodes{Which: Percentage, Percent: percent} }
func seconds(n int) time.Duration { return time.Duration(n) * time.Second }
func hintOf(t *testing.T, err error) string {
	t.Helper()
	require.Error(t, err)
	return problem.HintOf(err)
}

func TestParse(t *testing.T) {
	for _, c := range []struct {
		name, text string
		clock      Clock
		want       Fault
		shown      string // as String writes it; "" if that is the text
	}{
		{"share crashes", "crash 30% at 2s", Clock{},
			Fault{Kind: "crash", targets: []Nodes{share(30)}, from: seconds(2)}, ""},
		{"part of a percent", "crash 2.5% at 2s", Clock{},
			Fault{Kind: "crash", targets: []Nodes{share(2.5)}, from: seconds(2)}, ""},
		{"named crash for a while", "crash 3,7 at 2s for 5s", Clock{},
			Fault{Kind: "crash", targets: []Nodes{named(3, 7)}, from: seconds(2), to: seconds(7)}, ""},
		{"crash with the words of others", "crash 3 from 2s to 7s", Clock{},
			Fault{Kind: "crash", targets: []Nodes{named(3)}, from: seconds(2), to: seconds(7)},
			"crash 3 at 2s for 5s"},
		{"range", "crash 10..20 at 2s", Clock{},
			Fault{Kind: "crash", targets: []Nodes{span(10, 20)}, from: seconds(2)}, ""},
		{"from the start", "crash 5%", Clock{}, Fault{Kind: "crash", targets: []Nodes{share(5)}},
			"crash 5% at 0s"},
		{"restart", "restart 3,7 at 9s", Clock{},
			Fault{Kind: "restart", targets: []Nodes{named(3, 7)}, from: seconds(9)}, ""},
		{"restart all", "restart all at 1m30s", Clock{},
			Fault{Kind: "restart", targets: []Nodes{Nodes{Which: All}}, from: seconds(90)}, ""},
		{"pause", "pause 7 at 2s for 5s", Clock{},
			Fault{Kind: "pause", targets: []Nodes{named(7)}, from: seconds(2), to: seconds(7)}, ""},
		{"pause with the words of others", "pause 10% from 2 to 7", rounds(),
			Fault{Kind: "pause", targets: []Nodes{share(10)}, from: seconds(2), to: seconds(7),
				clock: rounds()},
			"pause 10% at 2 for 5"},
		{"partition in groups", "partition 1..500 | 501..1000 from 1s to 4s", Clock{},
			Fault{Kind: "partition", targets: []Nodes{span(1, 500), span(501, 1000)}, from: seconds(1),
				to: seconds(4)}, ""},
		{"partition drawn", "partition 50% from 1s to 4s", Clock{},
			Fault{Kind: "partition", targets: []Nodes{share(50)}, from: seconds(1), to: seconds(4)}, ""},
		{"partition for a while", "partition 50% at 1s for 2m", Clock{},
			Fault{Kind: "partition", targets: []Nodes{share(50)}, from: seconds(1), to: seconds(121)},
			"partition 50% from 1s to 2m1s"},
		{"cut", "cut 1,2 -> 3,4 from 1s to 2s", Clock{},
			Fault{Kind: "cut", amount: allPackets,
				targets: []Nodes{named(1, 2), named(3, 4)}, from: seconds(1), to: seconds(2)},
			""},
		{"cut from all", "cut 10% -> all from 1s", Clock{},
			Fault{Kind: "cut", amount: allPackets,
				targets: []Nodes{share(10), Nodes{Which: All}}, from: seconds(1)}, ""},
		{"cut from the rest", "cut 1..5 -> rest from 1s", Clock{},
			Fault{Kind: "cut", amount: allPackets,
				targets: []Nodes{span(1, 5), Nodes{Which: Rest}}, from: seconds(1)}, ""},
		{"slow", "slow 10% by 10 from 1s to 5s", Clock{},
			Fault{Kind: "slow", targets: []Nodes{share(10)}, amount: 10, from: seconds(1), to: seconds(5)},
			""},
		{"keywords in any order", "slow 10% to 5s from 1s by 2.5", Clock{},
			Fault{Kind: "slow", targets: []Nodes{share(10)}, amount: 2.5, from: seconds(1), to: seconds(5)},
			"slow 10% by 2.5 from 1s to 5s"},
		{"reset", "reset 5% at 1s", Clock{},
			Fault{Kind: "reset", targets: []Nodes{share(5)}, from: seconds(1)}, ""},
		{"tight and loose writing", "  PARTITION 1 .. 5|6,  7 , 8 FROM 1h ", Clock{},
			Fault{Kind: "partition", targets: []Nodes{span(1, 5), named(6, 7, 8)}, from: time.Hour},
			"partition 1..5 | 6,7,8 from 1h"},
		{"rounds", "crash 30% at 2 for 5", rounds(),
			Fault{Kind: "crash", targets: []Nodes{share(30)}, from: seconds(2), to: seconds(7),
				clock: rounds()}, ""},
		{"rounds from and to", "slow 1 by 3 from 0 to 4", rounds(),
			Fault{Kind: "slow", targets: []Nodes{named(1)}, amount: 3, to: seconds(4), clock: rounds()}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			f, err := Parse(c.text, c.clock)
			require.NoError(t, err)
			assert.Equal(t, c.want, f)
			shown := c.shown
			if shown == "" {
				shown = c.text
			}
			assert.Equal(t, shown, f.String())
		})
	}
}

func TestParseRefuses(t *testing.T) {
	for _, c := range []struct {
		name, text string
		clock      Clock
		want, hint string // parts
	}{
		{"nothing", "  ", Clock{}, "the fault is empty", "crash 30% at 2s"},
		{"another's word", "kill 3 at 2s", Clock{}, `there is no fault "kill"`, `did you mean "crash"?`},
		{"half a word", "part 1..3 from 2s", Clock{}, `no fault "part"`, `did you mean "partition"?`},
		{"letters swapped", "partiton 1..3 from 2s", Clock{}, `no fault "partiton"`,
			`did you mean "partition"?`},
		{"unknown word", "flood 3 at 2s", Clock{}, `no fault "flood"`,
			"crash, leave, restart, join, churn, pause, lag, partition, cut, slow, reset"},
		{"two faults", "crash 3 at 2s; restart 3 at 3s", Clock{}, "more than one fault",
			"each fault separately"},
		{"no nodes", "crash at 2s", Clock{}, "crash needs target nodes", "crash NODES at TIME"},
		{"another's word for a pause", "freeze 3 at 2s", Clock{}, `there is no fault "freeze"`,
			`did you mean "pause"? write pause NODES at TIME [for TIME]`},
		{"pause of two groups", "pause 1 | 2 at 1s", Clock{}, "pause takes no groups", "pause NODES"},
		{"pause of no length", "pause 1 at 1s for 0s", Clock{}, "end time 1s is not after the start time 1s",
			"a later end time"},
		{"no groups", "partition from 2s", Clock{}, "partition needs groups", "partition GROUP"},
		{"an empty group", "partition 1..5 | from 2s", Clock{}, "a group is empty", "of each group"},
		{"a sweep", "crash 0..50%:10%", Clock{}, `"0..50%:10%" is a sweep`, "only gossip simulate and gossip run"},
		{"a sweep over time", "crash 3 at 1s,2s", Clock{}, `"1s,2s" is a sweep`, "write one value"},
		{"a group of all", "partition all from 2s", Clock{}, `"all" is not a group`, "one more group"},
		{"node in two groups", "partition 1..9 | 20,7 from 1s", Clock{},
			"node 7 is in two groups, 1..9 and 20,7", "only one group"},
		{"groups where none belong", "crash 1 | 2 at 1s", Clock{}, "crash takes no groups", "crash NODES"},
		{"arrow where none belongs", "crash 1 -> 2 at 1s", Clock{}, "crash takes no arrow",
			"crash NODES"},
		{"no arrow", "cut 1 from 1s", Clock{}, "cut needs an arrow followed by nodes", "NODES -> NODES"},
		{"nothing behind the arrow", "cut 1 -> from 1s", Clock{}, "no nodes are given", "3,7,10..20"},
		{"rest of nothing", "crash rest at 1s", Clock{}, `"rest" is allowed only on one side of the arrow`,
			"3,7,10..20"},
		{"no node", "crash x at 1s", Clock{}, `"x" is not a node ID`, "3,7,10..20"},
		{"no comma", "crash 3 7 at 1s", Clock{}, `"3 7" is not a node ID`, "3,7,10..20"},
		{"dash for a range", "crash 3-7 at 1s", Clock{}, `"3-7" is not a node ID`, "10..20"},
		{"fraction for a share", "crash 0.3 at 1s", Clock{}, `"0.3" is not a node ID`, "30%"},
		{"node 0", "crash 0 at 1s", Clock{}, "there is no node 0", "start at 1"},
		{"range backwards", "crash 7..3 at 1s", Clock{}, "7..3 ends before it begins", "write 3..7"},
		{"share above all", "crash 101% at 1s", Clock{}, "percentage 101% is out of range", "0% to 100%"},
		{"share below none", "crash -1% at 1s", Clock{}, `"-1%" is not a percentage`, "30%"},
		{"share of no number", "crash nan% at 1s", Clock{}, `"nan%" is not a percentage`, "30%"},
		{"no factor", "slow 1 from 1s", Clock{}, `slow needs a factor after "by"`, "by FACTOR"},
		{"a word as factor", "slow 1 by much", Clock{}, `"much" is not a factor`, "1 to 1000"},
		{"faster", "slow 1 by 0.5", Clock{}, "factor 0.5 is out of range", "1 to 1000"},
		{"much too slow", "slow 1 by 1001", Clock{}, "factor 1001 is out of range", "1 to 1000"},
		{"no number as factor", "slow 1 by nan", Clock{}, "factor NaN is out of range", "1 to 1000"},
		{"factor where none belongs", "crash 1 by 2", Clock{}, "crash takes no factor", "crash NODES"},
		{"keyword twice", "crash 1 at 1s at 2s", Clock{}, `"at" appears twice`, "crash NODES"},
		{"two beginnings", "slow 1 by 2 at 1s from 2s", Clock{}, `"at" and "from" cannot be combined`,
			"use only one"},
		{"two ends", "slow 1 by 2 for 1s to 2s", Clock{}, `"for" and "to" cannot be combined`,
			"use only one"},
		{"no time behind the keyword", "crash 1 at", Clock{}, `missing value after "at"`, "crash NODES"},
		{"end of what has none", "reset 1 at 1s for 2s", Clock{}, `reset takes no time after "for"`,
			"reset NODES at TIME"},
		{"end before beginning", "slow 1 by 2 from 3s to 2s", Clock{},
			"end time 2s is not after the start time 3s", "omit the end time"},
		{"end at the beginning", "slow 1 by 2 from 3s to 3s", Clock{},
			"end time 3s is not after", "a later end time"},
		{"end at the start", "slow 1 by 2 to 0s", Clock{}, "end time 0s is not after", "a later end time"},
		{"end too far away", "crash 1 at 2000000h for 2000000h", Clock{}, "end time is out of range",
			"omit the end time"},
		{"negative time", "crash 1 at -2s", Clock{}, "-2s is negative", "the earliest is 0s"},
		{"no time at all", "crash 1 at noon", Clock{}, `"noon" is not a time`, "2s, 150ms"},
		{"round where durations are", "crash 1 at 3", Clock{}, `at: the time "3" has no unit`,
			"write 3s or 3ms"},
		{"duration where rounds are", "crash 1 at 3s", rounds(), `at: "3s" is a duration`, "such as 3"},
		{"part of a round", "crash 1 at 1.5", rounds(), `"1.5" is not a number of rounds`, "whole number"},
		{"negative round", "crash 1 at -1", rounds(), `"-1" is not a number of rounds`, "whole number"},
		{"round too far away", "crash 1 at 9300000000", rounds(), "out of range",
			"the maximum is 9223372036"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := Parse(c.text, c.clock)
			require.ErrorContains(t, err, c.want)
			assert.ErrorContains(t, err, "fault ", "it says which")
			assert.Contains(t, hintOf(t, err), c.hint)
		})
	}
}

func TestKindsAreComplete(t *testing.T) {
	for _, kind := range Kinds() {
		t.Run(kind.Name, func(t *testing.T) {
			found, err := LookupKind(kind.Name)
			require.NoError(t, err)
			assert.Equal(t, kind.Synopsis, found.Synopsis)
			assert.NotNil(t, kind.changes)
			assert.Contains(t, []string{"", keyFor, keyTo}, kind.end)
			assert.NotEmpty(t, kind.Examples)
			for _, example := range kind.Examples {
				f, err := Parse(example, Clock{})
				require.NoError(t, err)
				assert.Equal(t, example, f.String())
				assert.Contains(t, Help(), example)
			}
			assert.Contains(t, Help(), kind.Synopsis)
			for _, word := range kind.aliases {
				_, err := LookupKind(word)
				assert.Contains(t, hintOf(t, err), kind.Name)
			}
		})
	}
}
