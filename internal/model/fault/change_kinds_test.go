package fault

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// changesWhere returns the wanted kinds of change, ascending.
func changesWhere(isWanted func(ChangeKind) bool) (kinds []ChangeKind) {
	for k := Down; k < changeKindLimit; k++ {
		if isWanted(k) {
			kinds = append(kinds, k)
		}
	}
	return kinds
}

func TestChangeRowsAreComplete(t *testing.T) {
	for k := Down; k < changeKindLimit; k++ {
		row := k.row()
		if len(row.faults) == 0 {
			beginnings := changesWhere(func(begin ChangeKind) bool { return begin.End() == k })
			assert.NotEmpty(t, beginnings, "change %d neither begins nor ends a fault", k)
			continue
		}

		assert.True(t, row.effects != 0 || row.conduct != gossip.Honest, "change %d needs effects or a conduct", k)
		for _, name := range row.faults {
			kind, err := LookupKind(name)
			require.NoError(t, err)
			assert.Equal(t, kind.end != "", row.end != 0, "%s needs an end exactly if it has a duration", name)
		}

		_, hasRule := Change{Kind: k}.Rule()
		isOfLinks := k.HasEffect(BlocksLinks | ClosesLinks | DegradesLinks)
		assert.Equal(t, isOfLinks, hasRule, "change %d needs a rule exactly if it affects links", k)
	}
}

func TestEachFaultIsInTheRowOfItsFirstChange(t *testing.T) {
	crashFirst := plan(t, "crash 3,7,9 at 0s", Clock{}) // a restart needs crashed nodes
	for _, kind := range Kinds() {
		for _, example := range kind.Examples {
			p := plan(t, example, Clock{})
			if kind.Name == "restart" {
				p = append(p, crashFirst...)
			}
			line, err := p.Timeline(100, 1)
			require.NoError(t, err)

			first := slices.IndexFunc(line, func(c Change) bool { return c.Number == 0 })
			require.NotEqual(t, -1, first, example)
			assert.Contains(t, line[first].Kind.row().faults, kind.Name)
		}
	}
}

func TestEffectsOfChanges(t *testing.T) {
	for effects, want := range map[Effects][]ChangeKind{
		StopsNodes:       {Down},
		StartsNodes:      {Up, Join},
		SuspendsNodes:    {Pause},
		KeepsNodesAbsent: {Join},
		BlocksLinks:      {Split, Cut},
		ClosesLinks:      {Split, Reset},
		ReopensLinks:     {Up, SplitEnd, CutEnd, Reset},
		DropsPackets:     {Cut, Lose},
		DelaysPackets:    {Slow, Lag},
		SilencesNodes:    {Down, Pause},
		ChangesLiveNodes: {Down, Up, Join},
		DegradesLinks:    {Cut, Slow, Lose, Lag},
		CausesOutage:     {Down, Split, Cut, Reset, Pause, Join},
	} {
		have := changesWhere(func(k ChangeKind) bool { return k.HasEffect(effects) })
		assert.Equal(t, want, have, "effects %b", effects)
	}
	assert.Equal(t, []ChangeKind{Up, Reset, Join}, changesWhere(ChangeKind.IsInstant))
}

// State files store the numbers of the kinds, and the names of their faults.
func TestStoredKindsKeepTheirNumbers(t *testing.T) {
	for number, name := range map[ChangeKind]string{
		1: "crash", 2: "restart", 3: "partition", 5: "cut", 7: "slow", 9: "reset", 10: "pause",
		12: "drop", 13: "corrupt", 15: "lie", 16: "cut", 17: "lag", 18: "join",
	} {
		assert.Equal(t, name, number.Fault())
	}
}

func TestUnknownKindsHaveNoProperties(t *testing.T) {
	for _, k := range []ChangeKind{0, changeKindLimit, 255} {
		assert.Zero(t, k.row())
	}
}

func TestPropertiesOfPlans(t *testing.T) {
	for text, want := range map[string]struct {
		hasOutages  bool
		isByzantine bool
		states      []string
	}{
		"crash 3":            {hasOutages: true, states: []string{"down"}},
		"leave 3":            {hasOutages: true, states: []string{"down"}},
		"churn 20% every 1s": {hasOutages: true, states: []string{"down"}},
		"join 3 at 1s":       {hasOutages: true, states: []string{"absent"}},
		"pause 3":            {hasOutages: true, states: []string{"paused"}},
		"crash 0%":           {hasOutages: true},
		"leave 0%":           {},
		"cut 1 -> 2 by 5%":   {hasOutages: true},
		"slow 3 by 2":        {},
		"drop 3":             {isByzantine: true},
		"corrupt 3":          {isByzantine: true},
		"lie 3":              {isByzantine: true},
	} {
		p := plan(t, text, Clock{})
		assert.Equal(t, want.hasOutages, p.HasOutages(10), text)
		assert.Equal(t, want.isByzantine, p[0].IsByzantine(), text)
		assert.Equal(t, want.states, p.SilentStates(10), text)
	}
}
