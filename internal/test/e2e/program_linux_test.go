package e2e

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/version"
	"gossip/internal/cluster/handover"
	"gossip/internal/test/testenv"
)

// copyOfProgram copies gossip into a new directory, with the given programs from beside it. A child process
// copies them: a file that this process has open for writing cannot be run while another test forks.
func copyOfProgram(t *testing.T, others ...string) string {
	t.Helper()
	from, to := filepath.Dir(testenv.Program(t)), t.TempDir()
	for _, name := range append([]string{"gossip"}, others...) {
		require.NoError(t, exec.Command("cp", filepath.Join(from, name), to).Run())
	}
	return filepath.Join(to, "gossip")
}

// nodeProgram returns the name of the program that node 1 runs.
func (l *lab) nodeProgram() string {
	path, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", l.node(1).PID))
	require.NoError(l, err)
	return filepath.Base(path)
}

// doMainJob starts a network, spreads a message, removes a node, and opens the web UI and the metrics.
func (l *lab) doMainJob(nodeProgram string) {
	l.start("circular -n 4")
	assert.Equal(l, nodeProgram, l.nodeProgram())
	l.do("send-message 1 hello --wait")
	l.await("get-messages 3", "1 ➜ 2 ➜ 3")
	l.do("remove-node 2")
	l.do("send-message 1 again --wait")
	assert.Contains(l, l.do("metrics -o text"), `gossip_deliveries_total{node="3"} 2`)

	ui := l.command("ui --no-browser")
	address := startServer(l.T, ui)
	defer func() {
		assert.NoError(l, ui.Process.Signal(os.Interrupt))
		assert.NoError(l, ui.Wait(), "Ctrl-C is the ordinary end")
	}()
	jar, err := cookiejar.New(nil)
	require.NoError(l, err)
	browser := http.Client{Jar: jar, Timeout: time.Minute}
	read := func(reply *http.Response, err error) string {
		require.NoError(l, err)
		defer reply.Body.Close()
		body, err := io.ReadAll(reply.Body)
		require.NoError(l, err)
		require.Equal(l, http.StatusOK, reply.StatusCode, "%s", body)
		return string(body)
	}
	origin, _, _ := strings.Cut(address, "/?")
	assert.Contains(l, read(browser.Get(address)), "<title>gossip</title>")
	assert.Contains(l, read(browser.Get(origin+"/app.js")), "import ")
	assert.Contains(l, read(browser.Post(origin+"/do", "application/json",
		strings.NewReader(`["send-message", "--", "3", "from the page"]`))), "Message sent to Gossip-Node-3")
	l.await("get-messages 1", "from the page")
	l.do("stop-network")
}

func TestTheMainJobWorksWithoutGossipNode(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.program, l.env = copyOfProgram(t), []string{"PATH="}
	l.doMainJob("gossip")
}

func TestWhichProgramNodesRun(t *testing.T) {
	t.Parallel()
	build := func(l *lab) string { return strings.TrimPrefix(l.do("version"), "gossip ") }
	script := func(l *lab, path, body string) {
		require.NoError(l, os.Remove(path))
		const write = `printf '#!/bin/sh\n%s\n' "$1" >"$0" && chmod +x "$0"`
		require.NoError(l, exec.Command("sh", "-c", write, path, body).Run())
	}
	for name, change := range testenv.SampleByName(4, map[string]func(l *lab, lean string) (isUsed bool){
		"the same build": func(*lab, string) bool { return true },
		"gossip behind a symbolic link": func(l *lab, _ string) bool {
			link := filepath.Join(l.TempDir(), "gossip")
			require.NoError(l, os.Symlink(l.program, link))
			l.program = link
			return true
		},
		"another version": func(l *lab, lean string) bool {
			script(l, lean, "echo gossip-node '"+strings.Replace(build(l), version.Number, "0.0.1", 1)+"'")
			return false
		},
		"a broken one": func(l *lab, lean string) bool {
			script(l, lean, "exit 1")
			return false
		},
		"not executable": func(l *lab, lean string) bool {
			require.NoError(l, os.Chmod(lean, 0o644))
			return false
		},
		"of another user": func(l *lab, lean string) bool {
			l.needRoot()
			require.NoError(l, os.Chown(lean, nobody, nobody))
			return false
		},
		"older, which matters if no commit identifies the source": func(l *lab, lean string) bool {
			require.NoError(l, os.Chtimes(lean, time.Time{}, time.Now().Add(-time.Hour)))
			return version.IdentifiesSource(build(l))
		},
	}) {
		sub(t, name, func(l *lab) {
			l.program = copyOfProgram(l.T, handover.NodeProgram)
			want := "gossip"
			if change(l, filepath.Join(filepath.Dir(l.program), handover.NodeProgram)) {
				want = handover.NodeProgram
			}
			l.start("line -n 2")
			assert.Equal(l, want, l.nodeProgram())
			l.do("restart-node 1")
			assert.Equal(l, want, l.nodeProgram())
			l.do("send-message 1 hello --wait")
		})
	}
}
