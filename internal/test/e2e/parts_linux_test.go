package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// TestLongParts runs the program in testdata/parity, which it builds in a module outside the checkout.
func TestLongParts(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	goCommand(t, "mod", "tidy", "-diff") // downloads all that the reader's go mod tidy needs
	r := newReader(t)
	r.prepareGo()
	require.NoError(t, os.CopyFS(r.dir, os.DirFS("testdata/parity")))
	r.output(t, "go mod init example.com/parity && go mod edit -replace gossip=../gossip && go mod tidy && go build")

	t.Run("real nodes rebuild a signed megabyte", func(t *testing.T) { rebuildMegabyte(t, r) })
	const counts = "coverage,traffic,duplicates,payload_messages"
	for settings, metrics := range map[string]string{
		"-n 6 --messages 2":     counts,
		"-n 6 --param parts=2":  counts, // no node gets enough parts
		"-n 6 --fault 'drop 2'": counts,

		"-n 6 --fault 'corrupt 2' --fault 'drop 6' --signed": "coverage,rejected,duplicates",
		"-n 6 --param parts=2 --fault 'crash 1 at 1s'":       "coverage,duplicates", // no node has the message
	} {
		t.Run("run agrees with simulate "+settings, func(t *testing.T) { compareParts(t, r, settings, metrics) })
	}
}

// output returns what a command prints on stdout. The command must succeed.
func (r *reader) output(t *testing.T, command string) string {
	var stderr strings.Builder
	cmd := r.shell(command)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, "%s: %s", command, &stderr)
	return string(out)
}

func rebuildMegabyte(t *testing.T, r *reader) {
	var text strings.Builder
	for i := 0; text.Len() < 1_000_000; i++ {
		fmt.Fprintf(&text, "%dé", i)
	}
	require.NoError(t, os.WriteFile(filepath.Join(r.dir, "text"), []byte(text.String()), 0o600))

	r.output(t, "./parity start-network line -n 4 --ports-origin 0 --signed --protocol parity "+
		"--param needed=32 --param parts=32")
	defer r.output(t, "./parity stop-network")
	r.output(t, "./parity send-message 1 - --wait --timeout 2m < text")

	// Only the origin's peer has a spare, so node 4 has nothing but the parts.
	stored := r.output(t, "./parity get-messages 4 -o json")
	assert.True(t, gjson.Get(stored, "messages.0.text").String() == text.String())

	var traffic wire.Traffic
	nodes := r.output(t, "./parity list-nodes -o json")
	require.NoError(t, json.Unmarshal([]byte(gjson.Get(nodes, "nodes.3.traffic").Raw), &traffic))
	assert.EqualValues(t, 32, traffic.RelaysReceived)
	assert.Equal(t, wire.PartTraffic{Received: 32, ReceivedCopies: 1}, traffic.Parts)
}

func compareParts(t *testing.T, r *reader, settings, metrics string) {
	require.NoError(t, os.WriteFile(filepath.Join(r.dir, "ring.toml"), []byte(`topology = "circular"`), 0o600))
	means := func(command string) (values []float64) {
		out := r.output(t, "./parity "+command+" ring.toml --protocol parity --runs 1 -o csv --metrics "+metrics+
			" "+settings)
		header, row, _ := strings.Cut(strings.TrimSpace(out), "\n")
		for i, column := range strings.Split(header, ",") {
			if strings.HasSuffix(column, "_mean") {
				values = append(values, gjson.Parse(strings.Split(row, ",")[i]).Float())
			}
		}
		return values
	}

	simulated := means("simulate --scenario")
	require.Len(t, simulated, len(strings.Split(metrics, ",")))
	assert.InDeltaSlice(t, simulated, means("run"), 1e-9)
}
