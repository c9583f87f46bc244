package everyday

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

func TestATerminalGetsThePortsAndACommandThatWorks(t *testing.T) {
	t.Parallel()
	for protocol, want := range map[string]string{
		"flood":   "gossip send-message 1 hello --wait -N lab",
		"rumor":   "gossip send-message 1 hello -N lab",
		"pushsum": "gossip list-nodes -N lab",
	} {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			dir := filepath.Join(t.TempDir(), "my state")
			s := clitest.NewStreams(nil)
			s.OutTerminal = true
			err := clitest.Run(t.Context(), s, NewStartNetwork, "start-network", "line", "-n", "3", "--protocol", protocol,
				"-N", "lab", "--ports-origin", "0", "--state-dir", dir, "--no-color")
			require.NoError(t, err, s.Stderr)
			defer clitest.Execute(t, "stop-network", "--all", "--state-dir", dir)

			loaded, err := statedir.NetworkDir{Root: dir, Network: "lab"}.Read()
			require.NoError(t, err)
			origin := loaded.Record.PortsOrigin
			ending, command, _ := strings.Cut(s.Stdout.String(), "\nTry: ")
			assert.Regexp(t, fmt.Sprintf(`\n\nThe nodes listen on 127.0.0.1, ports %d to %d(, with TLS)?\.$`,
				origin+1, origin+3), ending)
			assert.Equal(t, want+" --state-dir '"+dir+"'\n", command)

			code, _, stderr := clitest.Execute(t, clitest.ShellWords(command)[1:]...)
			assert.Equal(t, exit.Done, code, stderr)
		})
	}
}

func TestThePortsOfEachKindOfNetworkAreNamed(t *testing.T) {
	t.Parallel()
	one := []record.Node{{Addr: "127.0.0.1:7001"}}
	for want, rec := range map[string]record.Network{
		"The node listens on 127.0.0.1, port 7001.":                {Host: "127.0.0.1", Nodes: one},
		"The node listens on 0.0.0.0, port 7001, with TLS.":        {Host: "0.0.0.0", Nodes: one, KeyFile: "key"},
		"The nodes listen on 2 hosts; list-nodes has their ports.": {Hosts: make([]record.Host, 2), Nodes: one},
	} {
		assert.Equal(t, want, portsText(rec))
	}
}

// printedStart returns what printStarted prints on a terminal for a network of one node, after a change of both.
func printedStart(t *testing.T, change func(*running.Command, *record.Network)) (stdout, stderr string) {
	rec := record.Network{Host: "127.0.0.1", Nodes: []record.Node{{ID: 1, Addr: "127.0.0.1:7001"}}, NextID: 2}
	return clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		c.OutTerminal = true
		change(c, &rec)
		require.NoError(t, printStarted(c, rec, startNetworkResult{}))
	})
}

func TestOnlyATerminalWithTextGetsTheAdvice(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*running.Command, *record.Network){
		"a pipe":  func(c *running.Command, _ *record.Network) { c.OutTerminal = false },
		"--quiet": func(c *running.Command, _ *record.Network) { c.Quiet = true },
		"-o json": func(c *running.Command, _ *record.Network) { c.Output = running.OutputJSON },
	} {
		stdout, _ := printedStart(t, change)
		assert.NotContains(t, stdout, "Try: ", name)
	}
}

func TestAStartSaysWhatAUserMayNotExpect(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		change func(*running.Command, *record.Network)
		want   string
	}{
		"a plain network": {func(*running.Command, *record.Network) {}, "^$"},
		"an open address": {func(_ *running.Command, rec *record.Network) { rec.Host = "0.0.0.0" },
			"^warning: anyone who can reach 0.0.0.0 "},
		"an address with TLS": {func(_ *running.Command, rec *record.Network) {
			rec.Host = "0.0.0.0"
			rec.KeyFile = "key"
		}, "^$"},
		"loss": {func(_ *running.Command, rec *record.Network) {
			rec.Faults = record.LinkFaults(link.Settings{Loss: 0.1})
		}, "^warning: nodes may miss messages "},
		"a membership": {func(_ *running.Command, rec *record.Network) { rec.Membership = "swim" },
			"^membership swim chooses the peers"},
		"a membership with --quiet": {func(c *running.Command, rec *record.Network) {
			rec.Membership = "swim"
			c.Quiet = true
		}, "^$"},
	} {
		_, stderr := printedStart(t, tt.change)
		assert.Regexp(t, tt.want, stderr, name)
	}
}

func TestTheJSONOfAStartHasTheSettingsOfTheNodes(t *testing.T) {
	t.Parallel()
	stdout, _ := printedStart(t, func(c *running.Command, rec *record.Network) {
		c.Output = running.OutputJSON
		rec.SetNodeSettings(settings.Node{Signed: true, Compress: true})
	})
	assert.Contains(t, stdout, `"membership":"static","signed":true,"compress":true,`)
}

func TestOnlyALargeNetworkShowsItsProgress(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		nodes   int
		output  running.OutputFormat
		isQuiet bool
		want    string
	}{
		{100, running.OutputText, false, "1 of 100 nodes are ready$"},
		{99, running.OutputText, false, "^$"},
		{100, running.OutputJSON, false, "^$"},
		{100, running.OutputText, true, "^$"},
	} {
		synctest.Test(t, func(t *testing.T) {
			_, stderr := clitest.PrintedBy(t, tt.output, func(c *running.Command) {
				c.ErrTerminal = true
				c.Quiet = tt.isQuiet
				show := readyProgress(c)
				time.Sleep(time.Second)
				show(1, tt.nodes)
			})
			assert.Regexp(t, tt.want, stderr, tt)
		})
	}
}
