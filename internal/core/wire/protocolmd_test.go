package wire

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// doc/spec/wire-protocol.md shows packets exactly as nodes write them.
func TestThePacketsInTheProtocol(t *testing.T) {
	text, err := os.ReadFile("../../../doc/spec/wire-protocol.md")
	require.NoError(t, err)
	shown := map[*gossip.PacketKind]bool{}
	unwrapped := strings.ReplaceAll(string(text), "\n        ", "") // a long example continues with a deeper indent
	for line := range strings.Lines(unwrapped) {
		packet, ok := strings.CutPrefix(line, "    /")
		if !ok {
			continue
		}
		packet = "/" + packet
		parser := Parser{Kinds: catalog.PacketKinds()}
		p, err := parser.Line([]byte(strings.TrimSuffix(packet, "\n")))
		require.NoError(t, err, packet)
		assert.Equal(t, packet, string(AppendPacket(nil, p)))
		shown[p.Kind] = true
	}
	for _, kind := range catalog.PacketKinds() {
		assert.True(t, shown[kind], "%s is shown", kind)
	}
}
