package program

import (
	"bufio"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

// hostVariable makes the test binary run the script in it as a copy, and wait to be killed.
const hostVariable = "GOSSIP_TEST_HOSTED_SCRIPT"

func TestMain(m *testing.M) {
	if script := os.Getenv(hostVariable); script != "" {
		host(script)
	}
	goleak.VerifyTestMain(m)
}

// host passes on the first line of a copy after it has paused the copy. It never closes the Group.
func host(script string) {
	g, err := Open(Command{Args: []string{"sh", "-c", script}})
	if err != nil {
		panic(err)
	}
	p, err := g.Start("n0")
	if err != nil {
		panic(err)
	}
	line, _ := bufio.NewReader(p).ReadString('\n')
	p.Pause()
	_, _ = os.Stdout.WriteString(line)
	_, _ = io.Copy(io.Discard, os.Stdin)
	os.Exit(0)
}

func openScript(t *testing.T, script, logDir string) *Group {
	t.Helper()
	g, err := Open(Command{Args: []string{"sh", "-c", script}, LogDir: logDir})
	require.NoError(t, err)
	t.Cleanup(func() { _ = g.Close() })
	return g
}

func start(t *testing.T, g *Group, name string) Process {
	t.Helper()
	p, err := g.Start(name)
	require.NoError(t, err)
	return p
}

func startScript(t *testing.T, script string) Process {
	t.Helper()
	return start(t, openScript(t, script, ""), "n0")
}

// readLine reads no more than one line.
func readLine(t *testing.T, r io.Reader) string {
	t.Helper()
	var line []byte
	for b := make([]byte, 1); ; line = append(line, b[0]) {
		_, err := io.ReadFull(r, b)
		require.NoError(t, err)
		if b[0] == '\n' {
			return string(line)
		}
	}
}

func readAll(t *testing.T, r io.Reader) string {
	t.Helper()
	all, err := io.ReadAll(r)
	require.NoError(t, err)
	return string(all)
}

func TestInputAndOutput(t *testing.T) {
	p := startScript(t, "cat")
	_, err := io.WriteString(p, "hello\n")
	require.NoError(t, err)
	assert.Equal(t, "hello", readLine(t, p))
	p.CloseInput()
	assert.Empty(t, readAll(t, p))
	assert.Equal(t, "exited with code 0", p.Wait())
	_, err = io.WriteString(p, "more\n")
	assert.Error(t, err)
}

func TestEndings(t *testing.T) {
	for script, want := range map[string]string{
		"exit 3":          "exited with code 3",
		"kill -s TERM $$": "was killed by SIGTERM",
		"sleep 600 &":     "exited with code 0",
	} {
		p := startScript(t, script)
		assert.Empty(t, readAll(t, p), script)
		assert.Equal(t, want, p.Wait(), script)
		p.Pause()
		p.Resume()
		p.Kill()
		assert.Equal(t, want, p.Wait(), script)
	}
}

func TestOutputIsReadAfterTheExit(t *testing.T) {
	p := startScript(t, "printf '%8000s' last")
	p.Wait()
	p.Kill()
	assert.Equal(t, strings.Repeat(" ", 7996)+"last", readAll(t, p))
}

func TestOutputEndsWhileThePipeIsOpen(t *testing.T) {
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	defer writer.Close()
	_, err = writer.WriteString("last")
	require.NoError(t, err)
	o := &output{pipe: reader}
	o.interrupt()
	assert.Equal(t, "last", readAll(t, o))
}

func TestKillUnblocksReadAndWrite(t *testing.T) {
	p := startScript(t, "trap '' TERM; read -r line; echo deaf; sleep 600")
	failures := make(chan error)
	go func() {
		_, err := io.WriteString(p, strings.Repeat("\n", 2*maxPipeBytes))
		failures <- err
	}()
	readLine(t, p)
	go func() {
		_, err := p.Read(make([]byte, 1))
		failures <- err
	}()
	p.Kill()
	assert.Error(t, <-failures)
	assert.Error(t, <-failures)
	assert.Equal(t, "was killed by SIGKILL", p.Wait())
}

func TestWriteFailsWhenTheProgramClosesItsInput(t *testing.T) {
	p := startScript(t, "exec <&-; sleep 600")
	_, err := p.Write(make([]byte, 2*maxPipeBytes))
	assert.Error(t, err)
}

func TestEnvironmentAndDirectoryAreInherited(t *testing.T) {
	t.Setenv("PYTHONUNBUFFERED", "1") // the exception
	inherited := strings.Replace("\n"+strings.Join(os.Environ(), "\n")+"\n", "\nPYTHONUNBUFFERED=1\n", "\n", 1)
	g, err := Open(Command{Args: []string{"env"}})
	require.NoError(t, err)
	defer g.Close()
	isSame := "\n"+readAll(t, start(t, g, "n0")) == inherited
	assert.True(t, isSame) // a failure must not print the environment
	assert.Equal(t, "doc.go\n", readAll(t, startScript(t, "ls doc.go")))
}

func TestClosedGroupStartsNothing(t *testing.T) {
	g := openScript(t, "cat", "")
	p := start(t, g, "n0")
	require.NoError(t, g.Close())
	require.NoError(t, g.Close())
	assert.Equal(t, "was killed by SIGKILL", p.Wait())
	_, err := g.Start("n1")
	assert.EqualError(t, err, "start n1: the run has ended")
}
