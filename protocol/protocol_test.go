package protocol_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/protocol/bimodal"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/inv"
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/plugin/protocol/probabilistic"
	"gossip/internal/plugin/protocol/rumor"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/protocol/protocoltest"
)

const exampleVariable = "GOSSIP_TEST_EXAMPLE"

// The examples end their process, so the test binary runs each as a program.
func TestMain(m *testing.M) {
	examples := map[string]func(){"lazy": Example, "batches": ExampleCycles}
	if example := examples[os.Getenv(exampleVariable)]; example != nil {
		example()
	}
	m.Run()
}

func TestTheExamplesRun(t *testing.T) {
	// On a line of 5 nodes, lazy sends one copy over each of the 4 links, and batches one in each direction.
	for name, traffic := range map[string]string{"lazy": "0.8", "batches": "1.6"} {
		cmd := exec.Command(os.Args[0], "simulate", "line", "-n", "5", "--protocol", name, "-o", "json")
		cmd.Env = append(os.Environ(), exampleVariable+"="+name)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		assert.Contains(t, string(out), `"end":{"covered":20}`)
		assert.Regexp(t, `"traffic":\{[^}]*"min":`+traffic+`,"max":`+traffic, string(out))
	}
}

func TestLongTheExamplesConform(t *testing.T) {
	testenv.Long(t)
	protocoltest.Check(t, lazyPush)
	protocoltest.Check(t, batches, "fanout=1")
}

// The checks that only users' protocols get must not refuse a copy of a built-in one.
func TestLongCopiesConform(t *testing.T) {
	testenv.Long(t)
	for _, p := range []protocol.Protocol{
		dedup.Protocol, rumor.Protocol, plumtree.Protocol, inv.Protocol, bimodal.Protocol, probabilistic.Protocol,
	} {
		p.Name = "my" + p.Name
		protocoltest.Check(t, p)
	}
}
