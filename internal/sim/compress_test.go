package sim

import (
	"strings"
	"testing"

	"gossip/internal/core/wire"
	"gossip/internal/model/filler"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
)

func TestCompressionChangesOnlyBytesIfTheyTakeNoTime(t *testing.T) {
	for _, linger := range []string{"0", "5ms"} {
		cfg := runspec.Config{Graph: graph(t, topology.Full, 5, 1),
			Protocol: newProtocol(t, "plumtree", "linger", linger),
			Network:  link.Settings{Latency: link.Exponential(10 * ms), Loss: 0.1, Duplicate: 0.1}}
		for i := range 10 {
			cfg.Messages = append(cfg.Messages, runspec.Message{Origin: 1, Text: filler.Text(1, i, 200, 4)})
		}
		plain := run(t, cfg)
		cfg.Compress = true
		compressed := run(t, cfg)
		for m, value := range plain.Values {
			if !strings.HasSuffix(m.Name, "_bytes") {
				assert.Equal(t, value, valueOf(compressed, m.Name), m.Name)
			}
		}
		assert.Less(t, valueOf(compressed, "payload_bytes"), 0.85*valueOf(plain, "payload_bytes"))
		assert.LessOrEqual(t, valueOf(compressed, "control_bytes"), valueOf(plain, "control_bytes"))
	}
}

func TestABatchArrivesWhenItsFrameHasLeft(t *testing.T) {
	const rate = 1000
	for _, network := range []link.Settings{{Bandwidth: rate}, {Uploads: &link.Uploads{Rest: rate}}} {
		cfg := runspec.Config{Graph: graph(t, topology.Line, 2, 1), Protocol: newProtocol(t, "dedup", "linger", "5ms"),
			Network: network, Compress: true, Messages: make([]runspec.Message, 50)}
		for i := range cfg.Messages {
			cfg.Messages[i].Origin = 1
		}
		r := run(t, cfg)
		bytes := valueOf(r, "payload_bytes")
		assert.Less(t, bytes, 50*10.0, "a plain line has over 40 bytes")
		requireFigures(t, figures{"batches": 1, "coverage": 1, "t_avg": bytes / rate, "t_last": bytes / rate}, r)
	}
}

// frameSizes compresses each packet that is sent.
type frameSizes struct {
	compressor wire.Compressor
	sum        int
}

func (f *frameSizes) Observe(r trace.Record) {
	if r.Kind == trace.Sent {
		f.sum += len(f.compressor.Shorten(roughenTimes(wire.AppendPacket(nil, r.Packet))))
	}
}

func TestSizesAreThoseOfRealFrames(t *testing.T) {
	for size, tolerance := range map[int]float64{minLongText - 1: 0, 2 * minLongText: 0.01} {
		var frames frameSizes
		r := run(t,
			runspec.Config{Graph: graph(t, topology.Line, 12, 1), Protocol: newProtocol(t, "dedup"), Compress: true,
				Messages: []runspec.Message{{Origin: 1, Text: filler.Text(1, 1, size, 6)}}, Observer: &frames})
		assert.InEpsilon(t, frames.sum, valueOf(r, "payload_bytes"), tolerance)
	}
}

func TestRoughenTimes(t *testing.T) {
	const line = "[[1,1700000000000000001],[170000,1700000000000000001],[1,1700000000001000001]] 17000"
	rough := string(roughenTimes([]byte(line)))
	assert.Regexp(t, `^\[\[1,\d{19}\],\[170000,\d{19}\],\[1,\d{19}\]\] 17000$`, rough)
	assert.NotContains(t, rough, "00000")
	assert.Equal(t, 2, strings.Count(rough, rough[4:23]), "equal times stay equal")
}
