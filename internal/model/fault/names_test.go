package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
)

func cities() nodename.Table {
	return nodename.Table{Names: []string{"Berlin", "New York", "all", "A|B -> C; at 1,2", "5 nodes", "to"},
		IDs: []int{0, 1, 2, 3, 4, 5}}
}

func TestNamesInFaults(t *testing.T) {
	for _, tt := range []struct{ text, withIDs, written string }{
		{"crash Berlin at 2s", "crash 1 at 2s", "crash Berlin at 2s"},
		{`cut "New York" -> all`, "cut 2 -> all", "cut New York -> all from 0s"},
		{`cut New York->name:all,'to'`, "cut 2 -> 3,6", `cut New York -> name:all,"to" from 0s`},
		{`partition name:0..name:1|"A|B -> C; at 1,2" from 1s`, "partition 1..2 | 4 from 1s",
			`partition 1..2 | "A|B -> C; at 1,2" from 1s`},
		{`cut 5 nodes -> "5 nodes"`, "cut 5 nodes -> 5", `cut 5 nodes -> "5 nodes" from 0s`},
		{"slow 30% by 2", "slow 30% by 2", "slow 30% by 2 from 0s"},
		{"crash 1,2", "crash 1,2", "crash 1,2 at 0s"},
	} {
		f, err := ParseWithNames(tt.text, Clock{}, cities())
		require.NoError(t, err)
		assert.Equal(t, tt.written, f.String())
		again, err := ParseWithNames(f.String(), Clock{}, cities())
		require.NoError(t, err)
		assert.Equal(t, tt.written, again.String())

		want, err := Parse(tt.withIDs, Clock{})
		require.NoError(t, err)
		for i := range f.targets {
			f.targets[i].spelled = ""
		}
		assert.Equal(t, want, f, tt.text)
	}
}

func TestBadNamesInFaults(t *testing.T) {
	for _, tt := range []struct{ text, err, hint string }{
		{"crash Berlim at 1s", `fault "crash Berlim at 1s": no node has the name "Berlim"`, `"Berlin"`},
		{"crash 0", "there is no node 0", "name:0"},
		{"crash 0..50%:10%", "is a sweep", "write one value"},
		{"kill Atlantis", `there is no fault "kill"`, "crash"},
		{"crash Berlin; crash 2", "more than one fault", "separately"},
	} {
		_, err := ParseWithNames(tt.text, Clock{}, cities())
		require.ErrorContains(t, err, tt.err)
		assert.ErrorIs(t, err, problem.Invalid)
		assert.Contains(t, problem.HintOf(err), tt.hint)
	}
}
