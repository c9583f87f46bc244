package sim

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/plugin/membership/swim"
)

// Without latency, lost data is repeated after 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8 and 25.6 s.
func TestTCPRepeatsUntilTheTimeoutOfTheMembership(t *testing.T) {
	for timeout, want := range map[string]time.Duration{
		"1s": 800 * time.Millisecond, "10s": 6400 * time.Millisecond, "30s": 25600 * time.Millisecond,
	} {
		l := links{
			Model:    link.NewModel(link.Settings{Latency: link.Constant(0), Loss: 0.8}, nil),
			random:   rand.New(rand.NewPCG(1, 1)),
			protocol: over(t, "swim", "serf", "swim_tcp_timeout="+timeout),
		}
		packet := &gossip.Packet{Kind: swim.Digest, Control: &gossip.Control{Members: new(gossip.MemberPacket)}}

		var longest time.Duration
		for range 1000 {
			if l.drawStream(0, 1, packet) {
				longest = max(longest, time.Duration(l.stream.delay))
			}
		}
		assert.Equal(t, want, longest, timeout)
	}
}
