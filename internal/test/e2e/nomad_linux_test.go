package e2e

import (
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

var update = flag.Bool("update", false, "rewrite the golden job and the output that the manual shows")

func TestNomad(t *testing.T) {
	t.Parallel()
	for name, test := range testenv.SampleByName(6, map[string]func(*lab){
		"the job is printed":    (*lab).jobIsPrinted,
		"the job runs":          (*lab).jobRuns,
		"the job is refused":    (*lab).jobIsRefused,
		"the command is killed": (*lab).commandIsKilledOnNomad,
		"the token is too weak": (*lab).tokenIsTooWeak,
		"the key is left":       (*lab).keyIsLeft,
	}) {
		sub(t, name, test)
	}
}

type object = map[string]any

// fakeNomad is the part of Nomad's API that gossip uses. Its allocations are real slices.
type fakeNomad struct {
	*lab
	*httptest.Server

	mu         sync.Mutex
	job        json.RawMessage
	variable   json.RawMessage
	stopped    bool
	evaluating int    // so many more looks at the evaluations of a stopped job find one under way
	failure    object // of the placement
	status     string // of all allocations
	denied     string // requests whose method and path begin with this get status 403, unless it is empty
	slices     []labSlice
}

func (l *lab) useFakeNomad() *fakeNomad {
	f := &fakeNomad{lab: l, status: "running"}
	mux := http.NewServeMux()
	for pattern, handle := range map[string]func(*http.Request) any{
		"GET /v1/job/{id}":             func(*http.Request) any { return f.job },
		"PUT /v1/jobs":                 f.register,
		"DELETE /v1/job/{id}":          f.deregister,
		"GET /v1/allocations":          f.allocations,
		"GET /v1/job/{id}/allocations": f.allocations,
		"GET /v1/var/nomad/jobs/":      func(*http.Request) any { return f.variable },
		"DELETE /v1/var/nomad/jobs/":   func(*http.Request) any { f.variable = nil; return object{} },
		"PUT /v1/var/nomad/jobs/": func(r *http.Request) any {
			assert.NoError(l, json.NewDecoder(r.Body).Decode(&f.variable))
			return f.variable
		},
		"GET /v1/job/{id}/evaluations": func(*http.Request) any {
			if f.evaluating--; f.evaluating > 0 {
				return []object{{"Status": "pending"}}
			}
			return []object{{"Status": "complete", "FailedTGAllocs": f.failure}}
		},
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			f.mu.Lock()
			defer f.mu.Unlock()
			if f.denied != "" && strings.HasPrefix(r.Method+" "+r.URL.Path, f.denied) {
				http.Error(w, "Permission denied", http.StatusForbidden)
				return
			}
			reply, _ := json.Marshal(handle(r))
			if string(reply) == "null" {
				w.WriteHeader(http.StatusNotFound)
				reply = []byte("job not found") // the client ignores the text for a variable
			}
			_, _ = w.Write(reply)
		})
	}
	f.Server = httptest.NewServer(mux)
	l.Cleanup(f.Close)
	l.env = []string{"NOMAD_ADDR=" + f.URL, "NOMAD_TOKEN=", "NOMAD_NAMESPACE="}
	l.placement = []string{"--on", "nomad", "--hosts", "3"}
	return f
}

func (f *fakeNomad) register(r *http.Request) any {
	var request struct{ Job json.RawMessage }
	var variable struct{ Items struct{ Key string } }
	assert.NoError(f, json.NewDecoder(r.Body).Decode(&request))
	assert.NoError(f, json.Unmarshal(f.variable, &variable))
	assert.NotContains(f, string(request.Job), variable.Items.Key)
	f.job, f.stopped = request.Job, false
	if f.status == "running" && f.failure == nil {
		keyFile := filepath.Join(f.dir, "secret")
		assert.NoError(f, os.WriteFile(keyFile, []byte(variable.Items.Key), 0o600))
		for i := 1; i <= 3; i++ {
			f.slices = append(f.slices, f.startSlice(fmt.Sprintf("127.0.0.%d:0 --key-file %s", i, keyFile)))
		}
	}
	return object{"EvalID": "1"}
}

func (f *fakeNomad) deregister(r *http.Request) any {
	if r.FormValue("purge") == "true" {
		assert.True(f, f.stopped && f.evaluating <= 0, "a purge now can crash the server")
		f.job = nil
	}
	for _, s := range f.slices {
		_ = s.Process.Signal(unix.SIGTERM)
	}
	f.slices, f.stopped, f.evaluating = nil, true, 2
	return object{}
}

func (f *fakeNomad) allocations(*http.Request) any {
	all := []object{}
	for i := 0; i < 3 && f.failure == nil; i++ {
		events := []object{{"Type": "Driver Failure", "DisplayMessage": "no file"}}
		a := object{"ID": fmt.Sprint(i), "NodeName": fmt.Sprint("host", i+1), "ClientStatus": f.status,
			"TaskStates": object{"slice": object{"Events": events}}}
		if i < len(f.slices) {
			ip, port, _ := net.SplitHostPort(f.slices[i].addr)
			a["AllocatedResources"] = object{"Shared": object{
				"Ports": []object{{"HostIP": ip, "Value": json.Number(port)}}}}
		}
		all = append(all, a)
	}
	return all
}

func (f *fakeNomad) set(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change()
}

func (f *fakeNomad) hasJob() (has bool) {
	f.set(func() { has = f.job != nil })
	return has
}

func (f *fakeNomad) isEmpty() (empty bool) {
	f.set(func() { empty = f.job == nil && f.variable == nil })
	return empty
}

func (l *lab) jobIsPrinted() {
	job := l.do("start-network -n 600 --seed 1 --on nomad --hosts 3 --program /usr/bin/gossip --print-job")
	job = strings.ReplaceAll(job, l.name, "default")
	golden := filepath.Join("testdata", "job.json")
	if *update {
		require.NoError(l, os.WriteFile(golden, []byte(job), 0o644))
	}
	want, err := os.ReadFile(golden)
	require.NoError(l, err)
	assert.Equal(l, string(want), job)
	assert.NoDirExists(l, filepath.Join(l.dir, l.name))

	assert.Equal(l, "lab",
		l.field("start-network --on nomad --hosts 3 --node-pool lab --print-job", "Job.NodePool"))

	l.name = "no.dots"
	assert.Contains(l, l.fails(exitUsage, "start-network --on nomad --hosts 3 --print-job"), "does not allow")
}

func (l *lab) jobRuns() {
	l.program = copyOfProgram(l.T) // it needs no other program beside it
	f := l.useFakeNomad()
	l.start("circular -n 3")
	assert.Equal(l, "host1,host2,host3", l.field("list-nodes", "nodes.*.host"))
	l.do("send-message 1 hello --wait")

	// This Nomad does not restart a slice, as if its allocation had ended.
	l.do("fault crash 2")
	f.set(func() { require.NoError(l, f.slices[1].Process.Kill()) })
	l.await("logs", "could not be fetched")
	for _, line := range []string{"restart-node 2", "heal"} {
		out := l.fails(exitFailed, line)
		assert.Contains(l, out, "nomad job status gossip-"+l.name)
		assert.Regexp(l, "remove-node and add-node", out)
		assert.NotRegexp(l, "restart that slice|gossip slice", out)
	}
	env := l.env
	assert.NotContains(l, l.do("list-networks"), "holds hosts")

	// The nodes stop even if the job cannot be removed.
	f.set(func() { f.denied = "DELETE /v1/job" })
	out := l.fails(exitFailed, "stop-network")
	assert.Contains(l, out, `"submit-job"`)
	assert.Regexp(l, "warning: .* Nomad deletes them with the job: .* host host2 ", out)
	assert.Equal(l, "stopped", l.field("list-networks", "networks.0.state"))
	assert.Equal(l, "true", l.field("list-networks", "networks.0.holds_hosts"))
	assert.Regexp(l, "(?s)to release them: gossip stop-network -N "+l.name+".*stopped, holds hosts",
		l.do("list-networks"))

	f.set(func() { f.denied = "" })
	l.env = nil // another shell finds the job, too
	l.do("stop-network")
	assert.NotContains(l, l.do("list-networks"), "holds hosts")
	assert.True(l, f.isEmpty())
	l.awaitProcesses(0)

	// The job of a network that has died is not forgotten.
	l.env = env
	l.start("circular -n 3")
	l.kill(1, 2, 3)
	assert.Contains(l, l.fails(exitNotRunning, "list-nodes"), "to release its hosts: gossip stop-network -N "+l.name)
	l.do("stop-network --all")
	assert.True(l, f.isEmpty())
}

func (l *lab) jobIsRefused() {
	f := l.useFakeNomad()
	refused := func(code int, line, want string) {
		assert.Contains(l, l.fails(code, line), want)
		assert.True(l, f.isEmpty())
		assert.NoDirExists(l, filepath.Join(l.dir, l.name))
	}
	f.set(func() {
		f.failure = object{"slices": object{"NodesEvaluated": 2, "CoalescedFailures": 1,
			"ConstraintFiltered": object{"distinct_hosts": 1}, "DimensionExhausted": object{"memory": 1}}}
	})
	refused(exitFailed, "start-network", `failed to place 2 of 3 slices: `+
		`Constraint "distinct_hosts": 1 nodes excluded by filter; Dimension "memory" exhausted on 1 nodes`)
	f.set(func() { f.failure, f.status = nil, "failed" })
	refused(exitFailed, "start-network", "Driver Failure: no file")
	f.set(func() { f.status = "pending" })
	refused(exitTimedOut, "start-network --timeout 300ms", "Nomad")

	f.set(func() { f.job = json.RawMessage(`{"Meta":{"run":"of somebody else"}}`) })
	assert.Contains(l, l.fails(exitBusy, "start-network"), "already has a job")
	assert.True(l, f.hasJob())

	f.set(func() { f.job = nil })
	f.Close()
	refused(exitFailed, "start-network", "NOMAD_ADDR")
}

func (l *lab) tokenIsTooWeak() {
	f := l.useFakeNomad()
	for _, request := range []string{"GET /v1/var", "DELETE /v1/var", "PUT /v1/var", "PUT /v1/jobs"} {
		f.set(func() { f.denied = request })
		out := l.fails(exitFailed, "start-network")
		assert.Contains(l, out, `path "nomad/jobs/gossip-*"`)
		assert.NotContains(l, out, "may still have")
		assert.True(l, f.isEmpty())
		assert.NoDirExists(l, filepath.Join(l.dir, l.name))
	}
	l.do("stop-network --all")
	l.placement = nil
	l.start("line -n 1")
}

// keyIsLeft interrupts a start whose token has lost a permission meanwhile.
func (l *lab) keyIsLeft() {
	f := l.useFakeNomad()
	f.set(func() { f.status = "pending" })
	var out strings.Builder
	cmd := l.command("start-network --timeout 1h")
	cmd.Stderr = &out
	require.NoError(l, cmd.Start())
	require.Eventually(l, f.hasJob, time.Minute, time.Millisecond)
	f.set(func() { f.denied = "DELETE /v1/var" })
	require.NoError(l, cmd.Process.Signal(os.Interrupt))
	require.Error(l, cmd.Wait())
	assert.Contains(l, out.String(), "remove the key in nomad/jobs/gossip-"+l.name)
	assert.Contains(l, out.String(), "to retry: gossip stop-network -N "+l.name)
	assert.False(l, f.hasJob())
	assert.Contains(l, l.do("list-networks"), "died, holds hosts")

	f.set(func() { f.denied = "" })
	l.do("stop-network")
	assert.True(l, f.isEmpty())
	assert.NoDirExists(l, filepath.Join(l.dir, l.name))
}

func (l *lab) commandIsKilledOnNomad() {
	f := l.useFakeNomad()
	f.set(func() { f.status = "pending" })
	start := func() *exec.Cmd {
		cmd := l.command("start-network --timeout 1h")
		require.NoError(l, cmd.Start())
		require.Eventually(l, f.hasJob, time.Minute, time.Millisecond)
		return cmd
	}
	for _, signal := range []os.Signal{os.Interrupt, os.Kill} {
		cmd := start()
		require.NoError(l, cmd.Process.Signal(signal))
		require.Error(l, cmd.Wait())
		require.Eventually(l, f.isEmpty, time.Minute, time.Millisecond, "without another command")
	}

	// If the process that talks to Nomad is killed with it, the next command removes the job.
	cmd := start()
	require.NoError(l, cmd.Process.Signal(unix.SIGSTOP))
	require.NoError(l, unix.Kill(l.childOf(cmd.Process.Pid), unix.SIGKILL))
	require.NoError(l, cmd.Process.Kill())
	require.Error(l, cmd.Wait())
	require.True(l, f.hasJob())
	l.do("stop-network --all")
	assert.True(l, f.isEmpty())
}

// childOf returns the one child of a process.
func (l *lab) childOf(parent int) (pid int) {
	paths, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, path := range paths {
		status, _ := os.ReadFile(path)
		if strings.Contains(string(status), fmt.Sprintf("PPid:\t%d\n", parent)) {
			_, _ = fmt.Sscanf(path, "/proc/%d/", &pid)
		}
	}
	require.Positive(l, pid)
	return pid
}
