package declare

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/protocol"
)

func idle() protocol.Behavior { return protocol.Base{} }

func withParams(p ...protocol.Param) protocol.Protocol {
	return protocol.Protocol{Name: "mine", New: idle, Params: p}
}
func withKinds(k ...*protocol.Kind) protocol.Protocol {
	return protocol.Protocol{Name: "mine", New: idle, Kinds: k}
}
func withBody(body any) protocol.Protocol { return withKinds(&protocol.Kind{Name: "note", Body: body}) }

type hidden struct{ count int }

type writeOnly int

func (writeOnly) AppendText(b []byte) ([]byte, error) { return b, nil }

func TestMistakesInADeclarationAreNamed(t *testing.T) {
	type param = protocol.Param
	for want, p := range map[string]protocol.Protocol{
		"a name must begin":           {Name: "mine,yours", New: idle},
		"set either New or Prepare":   {Name: "mine"},
		"its New returns nil":         {Name: "mine", New: func() protocol.Behavior { return nil }},
		"needs a Setup.Interval":      {Name: "mine", New: idle, Periodic: true},
		"implement protocol.Splitter": {Name: "mine", New: idle, FormsTree: true},
		"implement protocol.Measurer": {Name: "mine", New: idle, Metrics: []protocol.Metric{{Name: "a"}}},
		"two earlier metrics":         {Name: "mine", New: idle, Metrics: []protocol.Metric{{Name: "a", Ratio: [2]string{"b"}}}},
		`panicked: no duration parameter "delay"`: {Name: "mine", Prepare: func(v protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{Settle: v.Duration("delay")}, nil
		}},

		"has the type uint8":         withParams(param{Name: "k", Default: uint8(1)}),
		"is 2.5, but must be 0 to 1": withParams(param{Name: "k", Default: 2.5}),
		"range of time.Duration":     withParams(param{Name: "k", Default: time.Second, Max: 5}),
		"needs Choices":              withParams(param{Name: "k", Default: "1s"}),
		"declared twice":             withParams(param{Name: "k", Default: 1}, param{Name: "k", Default: 2}),
		"every protocol has it":      withParams(param{Name: "linger", Default: 1}),
		"an earlier parameter":       withParams(param{Name: "k", Default: 1, AtMost: "n"}),

		"a nil entry":             withKinds(nil),
		"the node itself uses":    withKinds(&protocol.Kind{Name: "pull"}),
		"another kind has":        withKinds(&protocol.Kind{Name: "a"}, &protocol.Kind{Name: "b", Verb: "/XA"}),
		"a slash and a name":      withKinds(&protocol.Kind{Name: "a", Verb: "/A:"}),
		"both Notices and a Body": withKinds(&protocol.Kind{Name: "a", Notices: true, Body: 0}),

		"hidden.count is not exported": withBody([]hidden{{count: 1}}),
		"Value has the type interface": withBody(struct{ Value any }{}),
		"keys of type protocol.Key":    withBody(map[protocol.Key]int{}),
		"the method UnmarshalText":     withBody(writeOnly(0)),
	} {
		_, err := Added(p)
		assert.ErrorContains(t, err, want)
		assert.Regexp(t, `^protocol "?mine`, err, want)
	}
}

type offer struct {
	Keys  []protocol.Key
	Score map[protocol.NodeID]float64
}

func (o offer) Validate() error {
	if len(o.Keys) > 1 {
		return errors.New("too many keys")
	}
	return nil
}

func TestABodyNeedsNoCodec(t *testing.T) {
	const text = `{"Keys":[{"Origin":3,"Time":1700000000000000001}],"Score":{"2":0.1}}`
	sent := offer{[]protocol.Key{{Origin: 3, Time: 1700000000000000001}}, map[protocol.NodeID]float64{2: 0.1}}
	for _, body := range []any{sent, &sent} {
		kind := must(Added(withBody(body))).Packets[0]
		p := gossip.Packet{Kind: kind, Control: &gossip.Control{Body: body}}
		assert.Equal(t, "/XNOTE:"+text+"\n", string(wire.AppendPacket(nil, p)))
		assert.Equal(t, "NOTE", kind.Label())
		assert.Equal(t, body, must(kind.Parse([]byte(text))))
		assert.NoError(t, CheckContent(p))
		_, err := kind.Parse([]byte(`{"Keys":[{},{}]}`))
		assert.EqualError(t, err, "too many keys")
	}
}

func TestTheDefaultGivesTheTypeAndTheBounds(t *testing.T) {
	for want, p := range map[string]protocol.Param{
		"integer 3: 0 to 1000000":      {Default: 3},
		"fraction 0.000001: 0 to 1":    {Default: 1e-6},
		"number 2.5: 0 to 10":          {Default: 2.5, Max: 10},
		"duration 1m: 1ms to 1h":       {Default: time.Minute},
		"duration 0: 0 or 1ms to 1h":   {Default: time.Duration(0), ZeroIsOff: true},
		"boolean false: true or false": {Default: false},
		"choice b: a, b":               {Default: "b", Choices: []string{"a", "b"}},
	} {
		p.Name = "k"
		got := Params(p)[0]
		assert.Equal(t, want, fmt.Sprintf("%s %s: %s", got.Type, got.Default, got.Bounds()))
	}
}
