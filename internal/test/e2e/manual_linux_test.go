package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/test/testenv"
)

// TestReadme runs the commands of the README, and compares their output with what it shows.
func TestReadme(t *testing.T) {
	t.Parallel()
	followPage(t, "../../../README.md")
}

// TestLongManual does the same for each page of the manual.
func TestLongManual(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	pages, err := filepath.Glob("../../../doc/*/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, pages)
	for _, path := range pages {
		if path == ownNodePage {
			continue // its runs take minutes as they stand; TestLongOwnNode shortens them
		}
		t.Run(strings.TrimSuffix(filepath.Base(path), ".md"), func(t *testing.T) {
			t.Parallel()
			followPage(t, path)
		})
	}
}

// exampleLogs is a directory that the reader of the manual has in the source.
const exampleLogs = "scripts/examples/logs"

// followPage runs the steps of a page as a reader would. With -update it rewrites the output that is out of
// date, unless the page has shortened it.
func followPage(t *testing.T, path string) {
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	page := strings.Split(string(content), "\n")
	steps := parseSteps(page)
	if _, err := exec.LookPath("python3"); err != nil && strings.Contains(string(content), "$ python3 ") {
		t.Skip("this page needs python3")
	}
	program := testenv.Program(t)
	if usesGo(content) && !isInNetworkNamespace() {
		goCommand(t, "mod", "tidy", "-diff") // downloads all that the reader's go mod tidy needs
	}
	steps = slices.DeleteFunc(steps, func(s step) bool { return s.isSlow() && !*update })
	if _, err := exec.LookPath("nc"); err != nil {
		steps = slices.DeleteFunc(steps, step.usesNetcat)
	}
	if len(steps) == 0 || !inNetworkNamespace(t, program) {
		return
	}
	r, shift := newReader(t), 0
	if usesGo(content) {
		r.prepareGo()
	}
	downloads := filepath.Join("testdata", "manual", strings.TrimSuffix(filepath.Base(path), ".md"))
	if _, err := os.Stat(downloads); err == nil {
		require.NoError(t, os.CopyFS(r.dir, os.DirFS(downloads)))
	}
	if strings.Contains(string(content), "$ gossip diagnose "+exampleLogs) {
		require.NoError(t, os.CopyFS(filepath.Join(r.dir, exampleLogs), os.DirFS("../../../"+exampleLogs)))
	}
	for _, s := range steps {
		output := r.follow(s)
		checkShortReport(t, s.command, output)
		switch {
		case s.file != "" || s.matches(output):
		case *update && !slices.Contains(s.lines, omitted):
			lines := strings.Split(strings.TrimRight(output, "\n"), "\n")
			page = slices.Replace(slices.Clone(page), s.at+shift, s.at+shift+len(s.lines), lines...)
			shift += len(lines) - len(s.lines)
			require.NoError(t, os.WriteFile(path, []byte(strings.Join(page, "\n")), 0o644))
		default:
			t.Errorf("%s:%d: %s\nprints:\n%s\nbut the page shows:\n%s", path, s.at, s.command, output,
				strings.Join(s.lines, "\n"))
		}
	}
}

var (
	reportCommand = regexp.MustCompile(`^(gossip|\./lab) (simulate|run) `)
	tableHeading  = regexp.MustCompile(`(?m)^[A-Z][A-Z_0-9]* {2,}[A-Z]`)
)

// checkShortReport checks that the report of a command is one table that fits a terminal, with at most two notes. It
// ignores other commands, and output in other formats.
func checkShortReport(t *testing.T, command, output string) {
	if !reportCommand.MatchString(command) || strings.Contains(command, " -o ") {
		return
	}

	for line := range strings.SplitSeq(output, "\n") {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), 80, "%s\n%s", command, line)
	}
	assert.LessOrEqual(t, strings.Count(output, "note: "), 2, "%s\n%s", command, output)
	if !strings.Contains(command, "--baseline") { // the differences have a table of their own
		assert.LessOrEqual(t, len(tableHeading.FindAllString(output, -1)), 1, "%s\n%s", command, output)
	}
}

const namespaceVariable = "GOSSIP_TEST_NAMESPACE"

func isInNetworkNamespace() bool { return os.Getenv(namespaceVariable) != "" }

// inNetworkNamespace reports whether this process has a network namespace of its own, in which the default
// ports are free. If not, it runs the current test with the given gossip program in a process that has one, and
// passes on the result.
func inNetworkNamespace(t *testing.T, program string) bool {
	if isInNetworkNamespace() {
		enableLoopback(t)
		return true
	}
	cmd := exec.Command(os.Args[0], "-test.run=^"+strings.ReplaceAll(t.Name(), "/", "$/^")+"$",
		fmt.Sprint("-update=", *update))
	cmd.Env = append(os.Environ(), namespaceVariable+"=1", testenv.ProgramVariable+"="+program)
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: unix.CLONE_NEWNET}
	if os.Geteuid() != 0 {
		cmd.SysProcAttr.Cloneflags |= unix.CLONE_NEWUSER
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		cmd.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}}
	}
	out, err := cmd.CombinedOutput()
	if _, ran := errors.AsType[*exec.ExitError](err); err != nil && !ran || strings.Contains(string(out), noLoopback) {
		t.Skipf("this system gives no network namespace to this user: %v", err)
	}
	require.NoError(t, err, "%s", out)
	return false
}

const noLoopback = "the loopback interface cannot be enabled"

func enableLoopback(t *testing.T) {
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	require.NoError(t, err)
	defer unix.Close(socket)
	request, err := unix.NewIfreq("lo")
	require.NoError(t, err)
	request.SetUint16(unix.IFF_UP)
	require.NoError(t, unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, request), noLoopback)
}

// A reader follows a page in an empty directory, with gossip on the path and without a display.
type reader struct {
	*testing.T
	dir string
	env []string
}

func newReader(t *testing.T) *reader {
	home := t.TempDir()
	r := &reader{T: t, dir: t.TempDir(), env: []string{"HOME=" + home, "LANG=C.UTF-8",
		"PATH=" + filepath.Dir(testenv.Program(t)) + ":" + os.Getenv("PATH")}}
	if !testenv.IsLinux {
		r.env = append(r.env, "GOSSIP_OPEN=1") // as the README says for nc
	}
	t.Cleanup(func() { _ = r.shell("gossip stop-network --all").Run() })
	return r
}

func (r *reader) shell(command string) *exec.Cmd {
	cmd := exec.Command("bash", "-o", "pipefail", "-c", command)
	cmd.Dir, cmd.Env = r.dir, r.env
	return cmd
}

// follow carries out a step, and returns what it printed.
func (r *reader) follow(s step) string {
	if s.file != "" {
		r.save(s)
		return ""
	}
	if strings.HasSuffix(s.command, "&") || s.runsUntilInterrupted() {
		return r.start(s)
	}
	// The test types faster than a reader, so it repeats a query until gossip has had its effect.
	deadline := time.Now().Add(45 * time.Second)
	for pause := time.Tick(200 * time.Millisecond); ; <-pause {
		cmd := r.shell(s.command)
		out, _ := cmd.CombinedOutput()
		code := cmd.ProcessState.ExitCode()
		if !s.isQuery() || code == s.exitCode() && s.matches(string(out)) || time.Now().After(deadline) {
			require.Equal(r, s.exitCode(), code, "%s\n%s", s.command, out)
			return string(out)
		}
	}
}

// start runs a command until it has printed a line. Then it interrupts the command, or, if the page runs it
// in the background, leaves that to the end of the test.
func (r *reader) start(s step) (output string) {
	log, err := os.Create(filepath.Join(r.TempDir(), "output"))
	require.NoError(r, err)
	defer log.Close()
	cmd := r.shell("exec " + strings.TrimSuffix(s.command, "&"))
	cmd.Stdout, cmd.Stderr = log, log
	require.NoError(r, cmd.Start())
	interrupt := func() {
		_ = cmd.Process.Signal(syscall.SIGINT) // it may have ended
		err := cmd.Wait()
		diedOfInterrupt := cmd.ProcessState.Sys().(syscall.WaitStatus).Signal() == syscall.SIGINT
		if diedOfInterrupt && strings.HasPrefix(s.command, "python3 ") {
			return // unlike a command of gossip, a short example does not handle the signal
		}
		printed, _ := os.ReadFile(log.Name())
		require.NoError(r, err, "%s\n%s", s.command, printed)
	}
	if s.runsUntilInterrupted() {
		defer interrupt()
	} else {
		r.Cleanup(interrupt)
	}
	testenv.Until(r.T, func() error {
		printed, err := os.ReadFile(log.Name())
		if output = string(printed); err == nil && !strings.HasSuffix(output, "\n") {
			err = fmt.Errorf("%s prints no line", s.command)
		}
		return err
	})
	return output
}
