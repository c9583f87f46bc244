package clitest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster/statedir"
	"gossip/internal/test/testenv"
)

// stallTimeout is for the tests in which no node stalls.
const stallTimeout = "10s"

// Main is the TestMain of a package of commands. If the test binary is started with a command, it calls program
// instead of the tests, so that tests can run commands and spawn nodes. Scripts can also start it under otherNames.
func Main(m *testing.M, program func(), otherNames ...string) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		program()
	}

	cobra.EnableCommandSorting = false // as the program does; parallel tests must not
	if err := os.Setenv(statedir.StallVariable, stallTimeout); err != nil {
		panic(err)
	}

	programs := map[string]func(){"gossip": program}
	for _, name := range otherNames {
		programs[name] = program
	}
	testscript.Main(withPrograms{m}, programs)
}

// withPrograms runs the tests so that they can call testenv.Program.
type withPrograms struct{ tests *testing.M }

func (w withPrograms) Run() int { return testenv.Run(w.tests) }

// Execute runs a command line in a process of the test binary, with an empty state directory.
func Execute(t testing.TB, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	program, err := os.Executable()
	require.NoError(t, err)

	var out, errOut strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Stdout = &out
	cmd.Stderr = &errOut
	cmd.Env = append(os.Environ(),
		"GOSSIP_STATE_DIR="+filepath.Join(t.TempDir(), "state"),
		"GOSSIP_NETWORK=", "GOSSIP_OPEN=", // the settings of the user who runs the tests do not apply
		noRaceDelay)

	if err := cmd.Run(); !errors.As(err, new(*exec.ExitError)) {
		require.NoError(t, err)
	}
	return cmd.ProcessState.ExitCode(), out.String(), errOut.String()
}

// noRaceDelay is an environment variable without which each command takes a second under the race detector.
const noRaceDelay = "GORACE=atexit_sleep_ms=0"

// Succeed runs a command line that must succeed without a warning, and returns its output.
func Succeed(t *testing.T, args ...string) string {
	t.Helper()
	code, stdout, stderr := Execute(t, args...)
	require.Equal(t, exit.Done, code, "%s: %s", args, stderr)
	assert.NotContains(t, stderr, "warning", args)
	return stdout
}
