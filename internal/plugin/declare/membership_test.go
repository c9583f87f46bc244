package declare

import (
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/protocol"
)

type emptyView struct{ protocol.Base }

func (emptyView) View() []protocol.NodeID { return nil }

type settlingView struct{ emptyView }

func (settlingView) IsSettling(protocol.Env) bool { return false }

func newEmptyView() protocol.Behavior { return emptyView{} }

func withSetup(setup protocol.Setup) protocol.Protocol {
	setup.New = newEmptyView
	return protocol.Protocol{Prepare: func(protocol.Values) (protocol.Setup, error) { return setup, nil }}
}

func TestMistakesInTheDeclarationOfAMembership(t *testing.T) {
	for want, p := range map[string]protocol.Protocol{
		"must implement protocol.Viewer":    {New: func() protocol.Behavior { return protocol.Base{} }},
		"which only a protocol can be":      {New: func() protocol.Behavior { return settlingView{} }},
		"its New returns nil":               {New: func() protocol.Behavior { return nil }},
		"membership mine panicked: oh":      {New: func() protocol.Behavior { panic("oh") }},
		"cannot set Reliable and Degree":    {New: newEmptyView, Reliable: true, Degree: 3},
		"cannot set Notices":                {New: newEmptyView, Kinds: []*protocol.Kind{{Name: "a", Notices: true}}},
		"cannot set Role":                   {New: newEmptyView, Kinds: []*protocol.Kind{{Name: "a", Role: 1}}},
		"cannot set Part":                   {New: newEmptyView, Kinds: []*protocol.Kind{{Name: "a", Part: true}}},
		"nil entry":                         {New: newEmptyView, Kinds: []*protocol.Kind{nil}},
		"cannot declare ContactParam":       {New: newEmptyView, Params: []protocol.Param{protocol.ContactParam()}},
		"must implement protocol.Measurer":  {New: newEmptyView, Metrics: []protocol.Metric{{Name: "a"}}},
		"needs a Setup.Interval":            {New: newEmptyView, Periodic: true},
		"its Setup cannot set Endless":      withSetup(protocol.Setup{Endless: true}),
		"its Setup cannot set GivesUpAfter": withSetup(protocol.Setup{GivesUpAfter: time.Second}),
	} {
		p.Name = "mine"
		_, err := AddedMembership(p)
		assert.ErrorContains(t, err, want)
		assert.ErrorContains(t, err, "membership")
	}
}

func TestTheSetupOfAMembership(t *testing.T) {
	p := withSetup(protocol.Setup{Interval: 2 * time.Second, Settle: 5 * time.Second, Note: "beware"})
	p.Name = "mine"
	twice := func(v protocol.Values) (any, string) { return 2 * v.Int("low"), "" }
	p.Params = []protocol.Param{{Name: "low", Default: 1}, {Name: "high", Default: 2, DefaultFrom: twice}}
	row, err := AddedMembership(p)
	require.NoError(t, err, "DefaultFrom uses short names")

	setup, err := row.Setup(nil)
	require.NoError(t, err)
	assert.Equal(t, 2*time.Second, setup.Period)
	assert.Equal(t, 3, setup.SettlePeriods)
	assert.Equal(t, "beware", setup.ParamNote)
	assert.True(t, setup.StandingLinks)
}

func TestAppendIDsFindsEveryNodeID(t *testing.T) {
	type tree struct {
		protocol.Key
		Count    uint32
		Pair     [2]protocol.NodeID
		ByNode   map[protocol.NodeID]int
		ByName   map[string]*protocol.NodeID
		Children []tree
		Next     *tree
	}
	body := &tree{
		Key:      protocol.Key{Origin: 1},
		Count:    99,
		Pair:     [2]protocol.NodeID{2, 0},
		ByNode:   map[protocol.NodeID]int{3: 99},
		ByName:   map[string]*protocol.NodeID{"a": new(protocol.NodeID(4)), "b": nil},
		Children: []tree{{Next: &tree{Pair: [2]protocol.NodeID{5, 6}}}},
	}
	appendIDs := newAppendIDs(reflect.TypeOf(body))
	assert.Equal(t, []protocol.NodeID{7, 1, 2, 3, 4, 5, 6}, appendIDs([]protocol.NodeID{7}, body))
	assert.Nil(t, newAppendIDs(reflect.TypeFor[map[string][]uint32]()))
}
