package everyday

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster/statedir"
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
