package link

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/wire"
)

func TestRulesCombine(t *testing.T) {
	m := NewModel(Settings{Latency: Constant(time.Millisecond), Between: Constant(time.Second), Loss: 0.1,
		Duplicate: 0.2},
		[]int{0, 0, 1})
	m.Begin(Rule{Number: 0, Links: Touching([]int{2}), Effect: Slow, Amount: 3})
	m.Begin(Rule{Number: 1, Links: Directed([]int{1}, []int{2, 3}), Effect: Cut})
	m.Begin(Rule{Number: 2, Links: Across([][]int{{3}}), Effect: Separate})
	m.Begin(Rule{Number: 3, Links: Touching([]int{1}), Effect: Slow, Amount: 2})
	twice := wire.RecentConditions{Duplicate: 0.2}
	assert.Equal(t, wire.Conditions{Latency: "3ms", Loss: 1, RecentConditions: twice}, m.Wire(0, 1))
	assert.Equal(t, wire.Conditions{Latency: "3ms", Loss: 0.1, RecentConditions: twice}, m.Wire(1, 0))
	assert.Equal(t, wire.Conditions{Latency: "2s", Loss: 0.1, Separated: true, RecentConditions: twice}, m.Wire(2, 0))
	assert.Equal(t, &Conditions{Loss: 0.1, Duplicate: 0.2, Factor: 2, IsCut: true, IsSeparated: true, Cause: 1},
		m.Conditions(0, 2))
	m.End(1)
	assert.Equal(t, 2, m.Conditions(0, 2).Cause)
	assert.False(t, m.Conditions(0, 1).Drops())
}

func TestASetAnswersForNodesThatJoinLater(t *testing.T) {
	const later = 500
	split, slow, cut := Across([][]int{{1}, {0, 2}}), Touching([]int{1}), Directed([]int{1}, []int{2})
	assert.True(t, split.Has(0, later))
	assert.False(t, split.Has(2, later), "both are in no group")
	assert.True(t, slow.Has(later, 0))
	assert.False(t, cut.Has(0, later))
}
