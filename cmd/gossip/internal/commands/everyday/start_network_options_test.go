package everyday

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
)

// parseStart parses a command line of start-network. No network is saved. open is the value of GOSSIP_OPEN.
func parseStart(t *testing.T, open, line string) (*startNetworkOptions, error) {
	env := map[string]string{"GOSSIP_STATE_DIR": t.TempDir(), "GOSSIP_OPEN": open}
	c := running.New(clitest.NewStreams(env).Streams)

	opts := new(startNetworkOptions)
	cmd := new(cobra.Command)
	opts.addFlags(cmd, c)
	if err := cmd.ParseFlags(clitest.ShellWords(line)); err != nil {
		return nil, err
	}
	return opts, opts.parse(t.Context(), c, cmd.Flags().Args())
}

func mustParseStart(t *testing.T, line string) *startNetworkOptions {
	t.Helper()
	opts, err := parseStart(t, "", line)
	require.NoError(t, err, line)
	return opts
}

func TestNodesBeyondLoopbackUseTLSUnlessTheFlagOpensThem(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		variable, line  string
		isOpen, usesTLS bool
	}{
		{"", "", false, false},
		{"", "--host localhost", false, false},
		{"", "--open", true, false},
		{"1", "", true, false},
		{"", "--host 0.0.0.0", false, true},
		{"", "--host 0.0.0.0 --open", true, false},
		{"1", "--host 0.0.0.0", false, true},
		{"1", "--slices a", false, false}, // the key of the slices applies
	} {
		opts, err := parseStart(t, tt.variable, tt.line)
		require.NoError(t, err, tt)
		assert.Equal(t, tt.isOpen, opts.Open, tt)
		assert.Equal(t, tt.usesTLS, opts.TLS, tt)
	}

	_, err := parseStart(t, "perhaps", "")
	assert.ErrorContains(t, err, "GOSSIP_OPEN must be 1 or 0")
}

func TestOtherHostsUseFreePortsByDefault(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]int{
		"":                               7000,
		"--slices a":                     0,
		"--on nomad --hosts 2":           0,
		"--slices a --ports-origin 8000": 8000,
	} {
		assert.Equal(t, want, mustParseStart(t, line).PortsOrigin, line)
	}
}

func TestPlacementFlagsReachThePlacement(t *testing.T) {
	t.Parallel()
	assert.Zero(t, mustParseStart(t, "").Placement)
	assert.Equal(t, []string{"a:7400", "b:1", "[::1]:7400"}, mustParseStart(t, "--slices 'a, b:1,::1'").Slices)

	job := mustParseStart(t, "--on nomad --hosts 2 --node-pool lab --program /bin/gossip").Job
	assert.Equal(t, &record.Job{Hosts: 2, NodePool: "lab", Program: "/bin/gossip"}, job)
}

func TestTagsAndTopicsReachTheirNodes(t *testing.T) {
	t.Parallel()
	opts := mustParseStart(t, "line -n 4 --seed 1 --tag all:a=1 --tag 2:b=2 --tag 50%:c=3 "+
		"--subscribe news --subscribe sports=1,3")
	assert.Equal(t, record.Rules{Tags: []string{"a=1"}, Topics: []string{"news"}}, opts.Rules)
	assert.Equal(t, map[int][]string{1: {"news", "sports"}, 2: {"news"}, 3: {"news", "sports"}, 4: {"news"}},
		opts.Topics)

	for tag, want := range map[string]int{"a=1": 4, "b=2": 1, "c=3": 2} {
		nodes := 0
		for _, args := range opts.OwnArgs {
			if slices.Contains(args, "--tag="+tag) {
				nodes++
			}
		}
		assert.Equal(t, want, nodes, tag)
	}
}

func TestNodesGetASeedOnlyIfOneWasGivenOrDrawn(t *testing.T) {
	t.Parallel()
	assert.Nil(t, mustParseStart(t, "line").Seed)
	assert.Equal(t, new(uint64(5)), mustParseStart(t, "line --seed 5").Seed)
	assert.NotNil(t, mustParseStart(t, "random-regular").Seed)
}

func TestResumeStartsANewNetworkOnlyIfTheCommandLineDescribesOne(t *testing.T) {
	t.Parallel()
	scenario := filepath.Join(t.TempDir(), "net.toml")
	require.NoError(t, os.WriteFile(scenario, []byte("num-nodes = 4\n"), 0o600))

	for _, line := range []string{"line", "--durable", "-n 4", "--scenario '" + scenario + "'"} {
		opts := mustParseStart(t, "--resume "+line)
		assert.False(t, opts.resumesSaved, line)
		assert.True(t, opts.Durable, line)
	}
	assert.False(t, mustParseStart(t, "--resume line --durable=false").Durable)
	assert.True(t, mustParseStart(t, "--resume --retain 1h").resumesSaved)
}

func TestBadOptionsOfStartNetworkAreRefused(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--slices a:port":                               "a comma-separated list of HOST[:PORT]",
		"--resume --host a":                             "--host must be an IP address",
		"--resume --plot=x.doc":                         "x.doc",
		"line -n 4 --tag 5:a=1":                         "--tag 5:a=1: ",
		"line -n 4 --tag 'x y:a=1'":                     "--tag x y:a=1: ",
		"line -n 4 --tag '9 nodes:a=1'":                 "--tag 9 nodes:a=1: ",
		"line -n 4 --tag 1:=1":                          "--tag 1:=1: ",
		"line -n 4 --subscribe 'a b'":                   `--subscribe "a b": `,
		"line -n 4 --subscribe a=x":                     `--subscribe "a=x": `,
		"file testdata/names.csv --tag cy:a=1":          `"cy"`,
		"file testdata/names.csv --subscribe a=cy":      `"cy"`,
		"file testdata/names.csv -P=testdata/names.csv": "would overwrite",
	} {
		_, err := parseStart(t, "", line)
		assert.ErrorContains(t, err, want, line)
	}
}

func TestAStartMeasuresItsTimeAndReportsItsProgress(t *testing.T) {
	t.Parallel()
	opts := mustParseStart(t, "line")
	assert.NotZero(t, opts.started)
	assert.NotNil(t, opts.Progress)
}
