package clitest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"gossip/internal/cluster/statedir"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
	"gossip/internal/real/proc"
	"gossip/internal/test/testenv"
)

// scriptExits runs a command and checks its exit code: exits 10 gossip list-nodes.
func scriptExits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE command [argument...]")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	err = ts.Exec(args[1], args[2:]...)
	got := 0
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		got = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	if got != want {
		ts.Fatalf("%v exits with %d, not %d", args[1:], got, want)
	}
}

// scriptPastes runs a command that fails, and then the first command of its hint, in a shell. The last argument is the
// command that the hint must have, with " for its quotes: pastes gossip kill 4 'gossip fault "crash 4"'.
func scriptPastes(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 3 {
		ts.Fatalf("usage: pastes command argument... HINT")
	}
	last := len(args) - 1
	if ts.Exec(args[0], args[1:last]...) == nil {
		ts.Fatalf("%v needs no hint", args[:last])
	}

	_, hint, _ := strings.Cut(ts.ReadFile("stderr"), "\nhint: gossip ")
	hint, _, _ = strings.Cut("gossip "+hint, "\n")
	if want := strings.ReplaceAll(args[last], `"`, "'"); hint != want {
		ts.Fatalf("the hint is %s, not %s", hint, want)
	}
	ts.Check(ts.Exec("sh", "-c", hint))
}

// scriptJSON checks values in the JSON of the last command: json stdout nodes.0.state running. In a path, *
// means all elements of a list, and len its length.
func scriptJSON(ts *testscript.TestScript, neg bool, args []string) {
	if len(args) != 3 {
		ts.Fatalf("usage: [!] json stdout|stderr path value")
	}
	var v any
	if err := json.Unmarshal([]byte(ts.ReadFile(args[0])), &v); err != nil {
		ts.Fatalf("not JSON: %v", err)
	}
	got := testenv.LookUp(v, strings.Split(args[1], "."))
	if (got == args[2]) == neg {
		ts.Fatalf("%s is %s", args[1], got)
	}
}

// scriptUntil repeats a command until its output contains a text: until dead gossip list-nodes.
func scriptUntil(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: until text command [argument...]")
	}
	repeat(ts, args[1:], func(out string) bool { return strings.Contains(out, args[0]) })
}

// scriptAwait repeats a command until its JSON has a value, written as for scriptJSON: await
// messages.0.paths.len 3 gossip get-messages 10 -o json.
func scriptAwait(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 3 {
		ts.Fatalf("usage: await path value command [argument...]")
	}
	repeat(ts, args[2:], func(out string) bool {
		var v any
		return json.Unmarshal([]byte(out), &v) == nil && testenv.LookUp(v, strings.Split(args[0], ".")) == args[1]
	})
}

// repeat runs a command until it succeeds and its output is as wanted.
func repeat(ts *testscript.TestScript, command []string, good func(stdout string) bool) {
	testenv.Until(testOf(ts), func() error {
		if err := ts.Exec(command[0], command[1:]...); err != nil {
			return err
		}
		if !good(ts.ReadFile("stdout")) {
			return errors.New("the command has not printed the awaited output")
		}
		return nil
	})
}

// testKey is the key under which the environment of a script holds its testing.TB.
type testKey struct{}

// scriptTest is the test of a script. Its Fatal names the line of the script that has failed.
type scriptTest struct {
	testing.TB
	script *testscript.TestScript
}

func testOf(ts *testscript.TestScript) scriptTest {
	return scriptTest{TB: ts.Value(testKey{}).(testing.TB), script: ts}
}

func (t scriptTest) Fatal(args ...any) { t.script.Fatalf("%s", fmt.Sprint(args...)) }

// scriptSignal sends a signal to processes, and waits until it has taken effect: signal STOP $VICTIM.
func scriptSignal(ts *testscript.TestScript, neg bool, args []string) {
	signals := map[string]syscall.Signal{"KILL": syscall.SIGKILL, "STOP": syscall.SIGSTOP, "CONT": syscall.SIGCONT}
	if neg || len(args) < 2 || signals[args[0]] == 0 {
		ts.Fatalf("usage: signal KILL|STOP|CONT pid...")
	}
	signal := signals[args[0]]

	var processes []proc.Process
	for _, arg := range args[1:] {
		pid, err := strconv.Atoi(arg)
		ts.Check(err)
		startTime, err := proc.StartTime(pid)
		ts.Check(err)
		processes = append(processes, proc.Process{PID: pid, StartTime: startTime})
	}

	// All processes get the signal before the wait begins, so that they fail together.
	for _, p := range processes {
		ts.Check(syscall.Kill(p.PID, signal))
	}

	wantsAlive := signal != syscall.SIGKILL
	wantsSuspended := signal == syscall.SIGSTOP
	testenv.Until(testOf(ts), func() error {
		for _, p := range processes {
			if status := p.Inspect(); status.Alive != wantsAlive || status.Suspended != wantsSuspended {
				return fmt.Errorf("process %d still has the status %+v", p.PID, status)
			}
		}
		return nil
	})
}

// scriptGet stores a value from the JSON of the last command in an environment variable: get VICTIM
// nodes.2.pid.
func scriptGet(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: get VARIABLE path")
	}
	var v any
	ts.Check(json.Unmarshal([]byte(ts.ReadFile("stdout")), &v))
	ts.Setenv(args[0], testenv.LookUp(v, strings.Split(args[1], ".")))
}

// scriptReserve reserves ports until the script ends, and stores their origin in a variable: reserve ORIGIN. Use it for
// a network whose nodes restart or resume, because another test could take the port of a node that has ended.
func scriptReserve(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: reserve VARIABLE")
	}
	ts.Setenv(args[0], strconv.Itoa(testenv.ReservePorts(testOf(ts))))
}

// scriptListens waits until the log of a node or a slice has its address, and stores that in a variable:
// listens ADDR log. Use it with port 0, for which the system chooses a free port.
func scriptListens(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: listens VARIABLE log")
	}
	started := regexp.MustCompile(`msg="(?:node|slice) started".* addr=(\S+)`)
	testenv.Until(testOf(ts), func() error {
		log, _ := os.ReadFile(ts.MkAbs(args[1]))
		found := started.FindSubmatch(log)
		if found == nil {
			return fmt.Errorf("%s does not say that a node or a slice has started", args[1])
		}
		ts.Setenv(args[0], string(found[1]))
		return nil
	})
}

// scriptAnswers waits until a node that was run by hand answers at an address. Where the kernel cannot identify
// callers, such a node has created the default key.
func scriptAnswers(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: answers HOST:PORT")
	}
	ctx := testenv.Patience(testOf(ts))
	testenv.Until(testOf(ts), func() error {
		dir := statedir.NetworkDir{Root: ts.Getenv("GOSSIP_STATE_DIR"), Network: "default"}
		key, _ := keytls.ReadKey(dir.SharedKeyPath()) // nil if there is none
		c, err := client.DialWithKey(ctx, args[0], key)
		if err != nil {
			return err
		}
		return c.Close()
	})
}

// scriptVisit opens the page at the address that a command prints to a file, and checks the settings in it:
// visit printed 'show=replay'. With a path, it also posts the settings there, as the page does.
func scriptVisit(ts *testscript.TestScript, _ bool, args []string) {
	if len(args) < 2 || len(args) > 3 {
		ts.Fatalf("usage: visit file settings [path]")
	}

	var address string
	testenv.Until(testOf(ts), func() error {
		printed, _ := os.ReadFile(ts.MkAbs(args[0]))
		address = regexp.MustCompile(`http://[^\s"]+`).FindString(string(printed))
		if address == "" {
			return fmt.Errorf("%s does not have the address of the page", args[0])
		}
		return nil
	})

	jar, err := cookiejar.New(nil)
	ts.Check(err)
	browser := http.Client{Jar: jar}
	reply, err := browser.Get(address)
	ts.Check(err)
	ts.Check(reply.Body.Close())
	at := reply.Request.URL
	if reply.StatusCode != http.StatusOK || at.RawQuery != args[1] {
		ts.Fatalf("%s: %s", at, reply.Status)
	}

	if len(args) == 3 {
		reply, err := browser.Post("http://"+at.Host+args[2], "application/x-www-form-urlencoded",
			strings.NewReader(args[1]))
		ts.Check(err)
		defer reply.Body.Close()
		if reply.StatusCode != http.StatusOK {
			text, _ := io.ReadAll(reply.Body)
			ts.Fatalf("%s: %s", args[2], text)
		}
	}
}
