package clitest

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster/statedir"
	"gossip/internal/test/testenv"
)

// RunScripts runs the scripts in testdata/script. Each has its own state directory, and its networks are stopped at
// the end.
func RunScripts(t *testing.T) { runScripts(t, filepath.Join("testdata", "script")) }

// RunLongScripts runs the scripts in testdata/script/long: those that take seconds of processor time, and those about
// special cases of a command that another script runs.
func RunLongScripts(t *testing.T) {
	testenv.Long(t)
	runScripts(t, filepath.Join("testdata", "script", "long"))
}

// scriptsIn lists the scripts of a directory, with the slowest last. Package testing tends to resume parallel
// subtests in reverse order, so these start first, and wait while the others compute.
func scriptsIn(t *testing.T, dir string) []string {
	paths, err := filepath.Glob(filepath.Join(dir, "*.txtar"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	slowest := []string{"fault.txtar", "send_message_wait.txtar", "slices.txtar", "state.txtar", "bench.txtar"}
	rank := func(path string) int { return slices.Index(slowest, filepath.Base(path)) }
	slices.SortStableFunc(paths, func(a, b string) int { return rank(a) - rank(b) })
	return paths
}

func runScripts(t *testing.T, dir string) {
	t.Parallel()
	program := testenv.ProgramUnlessInstrumented(t)

	testscript.Run(t, testscript.Params{
		Files:               scriptsIn(t, dir),
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Setup: func(env *testscript.Env) error {
			// The built program has gossip-node beside it, which starts twice as fast as the test binary.
			if program != "" {
				env.Setenv("PATH", filepath.Dir(program)+string(filepath.ListSeparator)+env.Getenv("PATH"))
			}

			state := filepath.Join(env.WorkDir, ".state")
			env.Setenv("GOSSIP_STATE_DIR", state)
			// A suspended node is recognized by the state of its process, so no script has to wait for this timeout.
			env.Setenv(statedir.StallVariable, stallTimeout)
			env.Values[testKey{}] = env.T()
			env.Setenv("TZ", "UTC")
			env.Vars = append(env.Vars, noRaceDelay)
			env.Setenv("LINES", "two\nlines") // texts that a script cannot write
			env.Setenv("RED", "red\x1b[31m")

			env.Defer(func() {
				code, _, stderr := Execute(t, "stop-network", "--all", "--state-dir", state)
				assert.Equal(t, exit.Done, code, "stop the networks of a script: %s", stderr)
			})
			return nil
		},

		Condition: scriptCondition,

		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":   scriptExits,
			"pastes":  scriptPastes,
			"json":    scriptJSON,
			"until":   scriptUntil,
			"await":   scriptAwait,
			"get":     scriptGet,
			"signal":  scriptSignal,
			"reserve": scriptReserve,
			"listens": scriptListens,
			"answers": scriptAnswers,
			"visit":   scriptVisit,
		},
	})
}

// scriptCondition evaluates a condition of a script. [linux-code] is [linux] without the tag portable. The line
// "[!selected] stop" ends the part of a script that make test runs; see testenv.IsSelected.
func scriptCondition(name string) (bool, error) {
	switch name {
	case "linux-code":
		return testenv.IsLinux, nil
	case "selected":
		return testenv.IsSelected(), nil
	}
	return false, fmt.Errorf("unknown condition %q", name)
}
