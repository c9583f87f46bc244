package program

import (
	"context"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/wait"
	"gossip/internal/real/proc"
)

// familyScript returns a script that starts descendants which ignore SIGTERM. It prints their IDs and its own
// on one line, and exits when its input ends.
func familyScript() string {
	script := `trap '' TERM HUP
		ids=$(sleep 600 >/dev/null & echo $!)
		sleep 600 & ids="$ids $!"
	`
	if _, err := exec.LookPath("setsid"); err == nil && runtime.GOOS == "linux" {
		// A daemon: it has no parent, and neither the session, the environment nor the pipes of the copy.
		script += `ids="$ids $(setsid -f env -i /bin/sh -c 'echo $$; exec sleep 600 >&- 2>&-' </dev/null)"
		`
	}
	return script + `echo $ids $$; read -r line`
}

func identify(t *testing.T, ids string) []proc.Process {
	t.Helper()
	var family []proc.Process
	for id := range strings.FieldsSeq(ids) {
		pid, err := strconv.Atoi(id)
		require.NoError(t, err)
		start, err := proc.StartTime(pid)
		require.NoError(t, err)
		family = append(family, proc.Process{PID: pid, StartTime: start})
	}
	require.NotEmpty(t, family)
	return family
}

// awaitState waits until all processes have ended, run or are suspended.
func awaitState(t *testing.T, family []proc.Process, want proc.Status) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for i, p := range family {
		require.NoError(t, wait.Until(ctx, func() bool {
			got := p.Inspect()
			return got.Alive == want.Alive && got.Suspended == want.Suspended
		}), "process %d of the family is not %+v", i, want)
	}
}

var (
	ended     = proc.Status{}
	running   = proc.Status{Alive: true}
	suspended = proc.Status{Alive: true, Suspended: true}
)

func TestNoDescendantIsLeft(t *testing.T) {
	for name, end := range map[string]func(*Group, Process){
		"exit":             func(_ *Group, p Process) { p.CloseInput() },
		"kill":             func(_ *Group, p Process) { p.Kill() },
		"kill when paused": func(_ *Group, p Process) { p.Pause(); p.Kill() },
		"close":            func(g *Group, _ Process) { assert.NoError(t, g.Close()) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := openScript(t, familyScript(), "")
			p := start(t, g, "n0")
			family := identify(t, readLine(t, p))
			end(g, p)
			p.Wait()
			awaitState(t, family, ended)
		})
	}
}

func TestSignalsReachOnlyOneFamily(t *testing.T) {
	g := openScript(t, familyScript(), "")
	p := start(t, g, "n0")
	family := identify(t, readLine(t, p))
	others := identify(t, readLine(t, start(t, g, "n1"))+" "+readLine(t, startScript(t, familyScript())))
	stranger := exec.Command("sleep", "600")
	require.NoError(t, stranger.Start())
	defer func() { _, _ = stranger.Process.Kill(), stranger.Wait() }()
	others = append(others, identify(t, strconv.Itoa(stranger.Process.Pid))...)

	p.Pause()
	awaitState(t, family, suspended)
	awaitState(t, others, running)
	p.Resume()
	awaitState(t, family, running)
	p.Kill()
	p.Wait()
	awaitState(t, family, ended)
	awaitState(t, others, running)
}

func TestDescendantsEndWithAKilledHost(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	host := exec.Command(self)
	host.Env = append(os.Environ(), hostVariable+"="+familyScript())
	_, err = host.StdinPipe()
	require.NoError(t, err)
	output, err := host.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, host.Start())
	family := identify(t, readLine(t, output))
	others := identify(t, readLine(t, startScript(t, familyScript())))
	require.NoError(t, host.Process.Kill())
	require.Error(t, host.Wait())
	awaitState(t, family, ended)
	awaitState(t, others, running)
}

// Without marks, as on macOS, the watchdog has only the IDs of the process groups.
func TestWatchdogKillsOnlyListedGroups(t *testing.T) {
	g := openScript(t, "sleep 600 & echo $!; wait", "")
	listed, removed := start(t, g, "n0").(*child), start(t, g, "n1").(*child)
	doomed, spared := identify(t, readLine(t, listed)), identify(t, readLine(t, removed))
	w, err := startWatchdog("")
	require.NoError(t, err)
	w.add(listed.pid)
	w.add(removed.pid)
	w.remove(removed.pid)
	require.NoError(t, w.input.Close())
	_ = w.shell.Wait()
	assert.Equal(t, "was killed by SIGKILL", listed.Wait())
	awaitState(t, doomed, ended)
	awaitState(t, spared, running)
}
