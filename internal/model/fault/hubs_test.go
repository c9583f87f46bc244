package fault

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/nodename"
)

// someDegrees describes 10 nodes, whose hubs are 7, 3, 9 and 5 in this order. All other nodes have 2 peers.
func someDegrees(id int) int { return []int{2, 2, 8, 2, 4, 2, 9, 2, 6, 2}[id-1] }

// attack returns the timeline of some faults among the nodes of someDegrees.
func attack(t *testing.T, text string, seed uint64, spared ...int) Timeline {
	t.Helper()
	line, err := plan(t, text, Clock{}).WithDegrees(someDegrees).Timeline(10, seed, spared...)
	require.NoError(t, err)
	return line
}

func TestEveryKindSelectsHubs(t *testing.T) {
	for text, want := range map[string]string{
		"crash 20% hubs":             "crash 3,7",
		"leave 1 hub":                "leave 7",
		"churn 2 hubs every 1s":      "crash 3,7",
		"pause 3 HUBS":               "pause 3,7,9",
		"lag 2 hubs by 1s":           "lag 3,7 by 1s",
		"slow 20 % hubs by 2":        "slow 3,7 by 2",
		"join 2 hubs at 1s":          "join 3,7",
		"reset 2 hubs":               "reset 3,7",
		"drop 2 hubs":                "drop 3,7",
		"corrupt 2 hubs":             "corrupt 3,7",
		"lie 2 hubs":                 "lie 3,7",
		"cut 1 hub -> 2 hubs":        "cut 7 -> 3,9",
		"cut 7 -> 1 hub":             "cut 7 -> 3",
		"cut rest <-> 1 hub":         "cut 1..6,8..10 <-> 7",
		"cut 90% -> 1 hub":           "cut 1..6,8..10 -> 7",
		"partition 8 nodes | 2 hubs": "partition 1,2,4..6,8..10 | 3,7",
	} {
		for seed := range uint64(5) {
			assert.Equal(t, want, attack(t, text, seed)[0].String(), text)
		}
	}
}

func TestHubsAmongLiveAndCrashedNodes(t *testing.T) {
	line := attack(t, "crash 2 hubs; crash 2 hubs at 1s; restart 1 hub at 2s", 1)
	assert.Equal(t, []int{5, 9}, line[1].Nodes)
	assert.Equal(t, []int{7}, line[2].Nodes)
}

func TestAnAttackTakesOnlyHubsThatHaveJoined(t *testing.T) {
	line := attack(t, "join 1 hub at 1s; crash 1 hub; crash 1 hub at 2s", 1)
	assert.Equal(t, []int{3}, line[0].Nodes)
	assert.Equal(t, []int{7}, line[2].Nodes)
}

func TestTheSeedBreaksTiesBetweenHubs(t *testing.T) {
	hits := make(map[int]int)
	for seed := range uint64(600) {
		five := attack(t, "crash 5 hubs", seed)[0].Nodes
		for _, id := range five {
			hits[id]++
		}
		assert.Subset(t, attack(t, "crash 7 hubs", seed)[0].Nodes, five)

		chosen, _, err := ChooseNodes("5 hubs", nodename.Table{}, ids(1, 10), someDegrees, seed)
		require.NoError(t, err)
		assert.Equal(t, five, chosen)
	}
	for _, id := range []int{1, 2, 4, 6, 8, 10} {
		assert.InDelta(t, 100, hits[id], 30, "node %d", id)
	}
}

func TestAnAttackSparesOnlyInTies(t *testing.T) {
	for seed := range uint64(20) {
		assert.Equal(t, []int{7}, attack(t, "crash 1 hub", seed, 7)[0].Nodes)
		assert.Equal(t, []int{7}, attack(t, "pause 1 hub", seed, 7)[0].Nodes)
		assert.Equal(t, ids(2, 10), attack(t, "crash 9 hubs", seed, 1)[0].Nodes)
	}
}

func TestAttackedNodes(t *testing.T) {
	p := plan(t, "slow 1 hub by 2; cut 30% -> 2 hubs; crash 1,9; restart 1 hub at 1s", Clock{})
	attacked, err := p.WithDegrees(someDegrees).Attacked(10, 1)
	require.NoError(t, err)
	assert.Equal(t, []int{3, 7}, attacked)
}

func TestRandomIsTheDefault(t *testing.T) {
	assert.Equal(t, attack(t, "crash 30%", 1, 7), attack(t, "crash 30% random", 1, 7))
	assert.Equal(t, attack(t, "crash 3 nodes", 1, 7), attack(t, "crash 3 random", 1, 7))
}

func TestLacksHubs(t *testing.T) {
	assert.False(t, Degrees(someDegrees).LacksHubs(ids(1, 10)))
	assert.True(t, Degrees(someDegrees).LacksHubs([]int{1, 2, 4}))
}

func TestHubsAndRandomAsNames(t *testing.T) {
	names := nodename.Table{Names: []string{"hubs", "random", "Site 2 Hub", "5 hubs", "2 Hub", "3 Hub North"}}
	for text, want := range map[string]string{
		"crash hubs":          "crash 1",
		"crash random,hubs":   "crash 1,2",
		"crash 4, hubs":       "crash 1,4",
		"crash 4 ,hubs":       "crash 1,4",
		"cut 4,5 -> hubs":     "cut 4,5 -> 1",
		"crash 5 hubs":        "crash 4",
		"crash 1,2 Hub at 1s": "crash 1,5",
		"crash 2 Hub, random": "crash 2,5",
		"crash 3 Hub North":   "crash 6",
		"cut 2 Hub<->1 hub":   "cut 5 <-> 7",
		"crash Site 2 Hub":    "crash 3",
		"cut hubs -> 2 hubs":  "cut 1 -> 3,7",
		"crash 10% hubs at 0": "crash 7",
	} {
		f, err := ParseWithNames(text, Clock{}, names)
		require.NoError(t, err, text)
		line, err := Plan{f}.WithDegrees(someDegrees).Timeline(10, 1)
		require.NoError(t, err, text)
		assert.Equal(t, want, line[0].String(), text)
		assert.Equal(t, slices.ContainsFunc(f.targets, Nodes.AreHubs), NewTemplate(text, names).IsAttack(), text)
	}
}

func TestSweepsOfHubs(t *testing.T) {
	for text, want := range map[string][]Quantity{
		"crash 10% random,hubs":           {ChoiceOfNodes},
		"crash 1,5 hubs":                  {CountOfNodes},
		"crash 1..3 random, hubs":         {CountOfNodes, ChoiceOfNodes},
		"crash 0..20%:5% hubs,random":     {FractionOfNodes, ChoiceOfNodes},
		"cut 1,2 <-> 5 random,hubs at 1s": {ChoiceOfNodes},
	} {
		template := NewTemplate(text, nodename.Table{})
		var quantities []Quantity
		for _, sweep := range template.Sweeps {
			quantities = append(quantities, sweep.Quantity)
		}
		assert.Equal(t, want, quantities, text)
		assert.True(t, template.IsAttack(), text)
	}
	assert.False(t, NewTemplate("restart 5 hubs", nodename.Table{}).IsAttack())
	assert.False(t, NewTemplate("crash 5 random", nodename.Table{}).IsAttack())
}

func TestHubsAreWrittenAsTheyAreRead(t *testing.T) {
	for _, text := range []string{"crash 2.5% hubs", "crash 10% random", "crash 1 hub", "cut 5 hubs -> 2 nodes"} {
		assert.Equal(t, text, plan(t, text, Clock{})[0].WithoutTimes())
	}
}
