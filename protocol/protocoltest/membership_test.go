package protocoltest_test

import (
	"maps"
	"os"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/overlays"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/protocol/protocoltest"
)

func TestACorrectMembershipConforms(t *testing.T) {
	protocoltest.CheckMembership(t, greeter(mistakes{}))
}

func TestLongOverlaysConform(t *testing.T) {
	testenv.Long(t)
	protocoltest.CheckMembership(t, overlays.Cyclon, "view=5 cyclon_swap=2")
	protocoltest.CheckMembership(t, overlays.Mutual, "peers=3")
}

// A protocol may have a method View for its own purposes.
func TestCheckIgnoresAMethodView(t *testing.T) {
	protocoltest.Check(t, protocol.Protocol{Name: "viewing", New: func() protocol.Behavior { return flooder{} }})
}

type flooder struct{ protocol.Base }

func (flooder) Delivered(e protocol.Env, from protocol.NodeID, i int) { e.Flood(from, i) }
func (flooder) View() []protocol.NodeID                               { panic("only a membership is asked") }

// mistakes says what a greeter does wrong.
type mistakes struct {
	addsItself, addsTwice, addsZero bool
	readsFirst, hasFixedBuffer      bool
	ignoresGreetings, ignoresLinks  bool
	greetsOnlyPartner               bool
	redials, usesMapOrder           bool
}

var hello = &protocol.Kind{Name: "hello", Body: []protocol.NodeID{}}

// greeter returns a membership without timers. A node greets its contacts, and the nodes that a first greeting names.
// Its view has the nodes that it has greeted.
func greeter(m mistakes) protocol.Protocol {
	return protocol.Protocol{
		Name:  "greeter",
		Kinds: []*protocol.Kind{hello},
		New:   func() protocol.Behavior { return &greeterNode{mistakes: m} },
	}
}

type greeterNode struct {
	protocol.Base
	mistakes
	view []protocol.NodeID
}

func (n *greeterNode) View() []protocol.NodeID { return n.view }

func (n *greeterNode) Start(e protocol.Env) {
	contacts := e.Contacts(e.Peers().Len())
	if n.usesMapOrder {
		contacts = inMapOrder(contacts)
	}
	for _, id := range contacts {
		n.greet(e, id)
	}
}

func (n *greeterNode) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	named := p.Body.([]protocol.NodeID)
	if n.readsFirst {
		_ = named[0]
	}
	if n.hasFixedBuffer {
		var buffer [8]protocol.NodeID
		copy(buffer[:len(named)], named)
	}
	if n.ignoresGreetings {
		return
	}

	n.greet(e, from)
	for _, id := range named {
		isRefused := id == 0 && !n.addsZero || id == e.ID() && !n.addsItself
		if !isRefused {
			n.greet(e, id)
		}
	}
	if n.addsTwice && len(named) > 1 && named[0] == named[1] && named[0] != e.ID() {
		n.view = append(n.view, named[1])
	}
}

func (n *greeterNode) LinkChanged(e protocol.Env, id protocol.NodeID, _ protocol.LinkChange) {
	if !n.ignoresLinks {
		n.view = slices.DeleteFunc(n.view, func(peer protocol.NodeID) bool { return peer == id })
	}
	if n.redials {
		n.greet(e, id)
	}
}

func (n *greeterNode) greet(e protocol.Env, id protocol.NodeID) {
	isPartner := (id-1)/2 == (e.ID()-1)/2 // 1 and 2, 3 and 4, and so on
	if slices.Contains(n.view, id) || n.greetsOnlyPartner && !isPartner {
		return
	}
	n.view = append(n.view, id)
	e.Send(id, protocol.Packet{Kind: hello, Body: []protocol.NodeID{e.ID()}})
}

func inMapOrder(ids []protocol.NodeID) []protocol.NodeID {
	set := map[protocol.NodeID]bool{}
	for _, id := range ids {
		set[id] = true
	}
	return slices.Collect(maps.Keys(set))
}

// failure is a test that must fail with a message that matches want.
type failure struct {
	want string
	test func(t *testing.T)
}

func failures() map[string]failure {
	checking := func(p protocol.Protocol, variants ...string) func(*testing.T) {
		return func(t *testing.T) { protocoltest.CheckMembership(t, p, variants...) }
	}
	with := func(m mistakes) func(*testing.T) { return checking(greeter(m)) }
	notPeriodic := overlays.Cyclon
	notPeriodic.Periodic = false
	noViewer := protocol.Protocol{Name: "plain", New: func() protocol.Behavior { return protocol.Base{} }}

	return map[string]failure{
		"itself":       {`a view with that node itself in it(.|\n)*skip e.ID\(\)`, with(mistakes{addsItself: true})},
		"twice":        {`a view with node \d+ twice`, with(mistakes{addsTwice: true})},
		"zero":         {`a view with the ID 0`, with(mistakes{addsZero: true})},
		"empty list":   {`greeter panicked: .*index out of range(.|\n)*_test.go:\d+`, with(mistakes{readsFirst: true})},
		"long list":    {`greeter panicked: .*slice bounds out of range`, with(mistakes{hasFixedBuffer: true})},
		"no answer":    {`node \d+ has joined: .*views are not mutual`, with(mistakes{ignoresGreetings: true})},
		"broken links": {`views are not mutual(.|\n)*drop it in LinkChanged`, with(mistakes{ignoresLinks: true})},
		"split":        {`without faults: .*the overlay is split`, with(mistakes{greetsOnlyPartner: true})},
		"redial":       {`keeps dialing nodes that it cannot reach`, with(mistakes{redials: true})},
		"map order":    {`two runs with the same seed differ`, with(mistakes{usesMapOrder: true})},
		"not periodic": {`declare the membership Periodic`, checking(notPeriodic)},
		"no view":      {`must implement protocol.Viewer`, checking(noViewer)},
		"variant":      {`membership cyclon has no parameter "fanout"`, checking(overlays.Cyclon, "fanout=2")},
		"wrong suite":  {`protocoltest.CheckMembership`, func(t *testing.T) { protocoltest.Check(t, overlays.Cyclon) }},
	}
}

// TestMistakesAreNamed runs each failing test in a process of its own, because a failure cannot be undone.
func TestMistakesAreNamed(t *testing.T) {
	const variable = "GOSSIP_TEST_MISTAKE"
	all := failures()
	maps.Copy(all, failuresWithoutMessages())
	if name := os.Getenv(variable); name != "" {
		all[name].test(t)
		return
	}

	if !testenv.IsSelected() {
		for _, slow := range []string{"broken links", "never decides", "no answer", "split"} {
			delete(all, slow)
		}
	}

	for name, f := range testenv.SampleByName(3, all) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cmd := exec.Command(os.Args[0], "-test.run=^TestMistakesAreNamed$", "-test.short")
			cmd.Env = append(os.Environ(), variable+"="+name)
			out, err := cmd.CombinedOutput()
			require.Error(t, err, "%s", out)
			assert.Regexp(t, f.want, string(out))
		})
	}
}
