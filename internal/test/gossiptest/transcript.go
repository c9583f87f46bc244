package gossiptest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

var update = flags().Bool("update", false, "rewrite the transcripts in testdata")

// NewScript returns a Network with the seed 1 that records a transcript. The transcript begins after the links have
// come up.
func NewScript(t testing.TB, row gossip.ProtocolInfo, params string, edges []Edge) *Network {
	t.Helper()
	n := NewNetwork(t, row, params, 1, edges)
	n.Elapse(time.Millisecond)
	n.StartTranscript()
	return n
}

// StartTranscript starts to record all packets, deliveries and timers as text.
func (n *Network) StartTranscript() { n.transcript = new(strings.Builder) }

// Transcript returns what was recorded since StartTranscript.
func (n *Network) Transcript() string { return n.transcript.String() }

// Logf adds a line to the transcript, if one is recorded.
func (n *Network) Logf(format string, args ...any) {
	if n.transcript != nil {
		fmt.Fprintf(n.transcript, format+"\n", args...)
	}
}

// Note adds a remark to the transcript that says what the test does next.
func (n *Network) Note(text string) { n.Logf("-- %s", text) }

// CheckTranscript compares the transcript with the file in testdata that is named after the test. With the
// flag -update it writes that file.
func (n *Network) CheckTranscript() {
	n.t.Helper()
	name := strings.NewReplacer("/", "_", ",", "").Replace(n.t.Name())
	file := filepath.Join("testdata", name+".txt")
	if *update {
		require.NoError(n.t, os.MkdirAll("testdata", 0o755))
		require.NoError(n.t, os.WriteFile(file, []byte(n.Transcript()), 0o644))
	}

	want, err := os.ReadFile(file)
	require.NoError(n.t, err, "go test -update writes the transcript")
	assert.Equal(n.t, string(want), n.Transcript(), "if the difference is intended, run go test -update")
}

func describePacket(p gossip.Packet) string {
	text := p.Kind.Name
	switch p.Kind.Content {
	case gossip.MessageContent:
		if p.Kind == gossip.Relay {
			return describeMessage(p) // a transcript omits the name of this most common kind
		}
		text += " " + describeMessage(p)
	case gossip.PartContent:
		index, needed := p.Part()
		text += fmt.Sprintf(" %d (%d needed) of %v by %v", index, needed, p.Message.Key, p.Path.AppendIDs(nil))
	case gossip.SyncContent:
		return describeSync(p.Control.Sync)
	case gossip.SumWeightContent:
		text += fmt.Sprintf(" %v with weight %v", p.SumWeight.Sum, p.SumWeight.Weight)
	case gossip.ValueContent:
		text += fmt.Sprint(" ", p.SumWeight.Sum)
	}

	if p.Control != nil {
		text += describeControl(p.Control)
	}
	return text
}

func describeMessage(p gossip.Packet) string {
	return fmt.Sprintf("%q by %v", p.Message.Text, p.Path.AppendIDs(nil))
}

func describeControl(c *gossip.Control) (text string) {
	for _, notice := range c.Notices {
		text += fmt.Sprintf(" (message of %d: %d)", notice.Origin, notice.Value)
	}
	if c.Members != nil {
		text += fmt.Sprint(" ", c.Members.Number)
		for _, d := range c.Members.List {
			text += fmt.Sprintf(" (%d is %s: %d)", d.ID, d.State, d.Number)
		}
	}
	if c.Body != nil {
		text += " " + BodyText(c.Body)
	}
	return text
}

func describeSync(p *gossip.SyncPacket) string {
	text := fmt.Sprintf("ask %d:", p.Session)
	if p.Reply {
		text = fmt.Sprintf("answer %d:", p.Session)
	}

	for _, r := range p.Ranges {
		if r.List {
			text += fmt.Sprintf(" a list of %d", len(r.Keys))
		} else {
			text += fmt.Sprintf(" a fingerprint of %d", r.Count)
		}
	}
	if len(p.Want) > 0 {
		text += fmt.Sprintf(" wants %d", len(p.Want))
	}
	return text
}

// BodyText returns a body as it is on the wire.
func BodyText(body any) string {
	p := gossip.Packet{Kind: new(gossip.PacketKind), Control: &gossip.Control{Body: body}}
	return string(wire.AppendBody(nil, p))
}
