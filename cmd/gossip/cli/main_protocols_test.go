package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/plugin/protocol/gossipsub"
	"gossip/internal/test/partstest"
	"gossip/protocol"
)

// fragile floods, and panics on the text "boom".
type fragile struct {
	protocol.Base
	panicsAtStart bool
}

func (f fragile) Start(protocol.Env) {
	if f.panicsAtStart {
		panic("too early")
	}
}

func (fragile) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if text := e.Message(i).Text; text == "boom" || text == "m9" {
		panic("a bad text")
	}
	e.Flood(from, i)
}

func (fragile) Measure(protocol.Oracle, string) float64 { return 7 }

// labProtocols returns the protocols of the program lab, which is the test binary under that name.
func labProtocols() []protocol.Protocol {
	if filepath.Base(os.Args[0]) != "lab" {
		return nil
	}
	if names := os.Getenv("LAB_NAMESAKES"); names != "" {
		return namesakeProtocols(strings.Fields(names))
	}

	if os.Getenv("LAB_PARTS") != "" {
		return []protocol.Protocol{partstest.Coded, partstest.Dandelion}
	}

	copied := gossipsub.Protocol
	copied.Name = cmp.Or(os.Getenv("LAB_NAME"), "mysub")
	early := cmp.Or(os.Getenv("LAB_PARAM"), "early")
	return []protocol.Protocol{copied, {
		Name: "fragile", Params: []protocol.Param{{Name: early, Default: false}},
		Metrics: []protocol.Metric{{Name: "seven"}},
		Prepare: func(v protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{New: func() protocol.Behavior { return fragile{panicsAtStart: v.Bool(early)} }}, nil
		},
	}}
}
