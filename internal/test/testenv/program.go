package testenv

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// ProgramVariable is the environment variable with the path of a gossip program that Program returns instead of
// building one. A test sets it when it runs the test binary again.
const ProgramVariable = "GOSSIP_TEST_PROGRAM"

var buildDir string // the directory for the built programs; set by Run

// Run runs the tests of a package that calls Program, and then removes the programs that Program has built.
func Run(m *testing.M) int {
	dir, err := os.MkdirTemp("", "gossip-test-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(dir)

	buildDir = dir
	RaiseParallelism()
	return m.Run()
}

// RaiseParallelism lets at least 8 tests run at once, unless the flag -parallel is given. It is for the TestMain of a
// package whose tests mostly wait, for example for other processes.
func RaiseParallelism() {
	tests := max(8, runtime.GOMAXPROCS(0))
	if err := flag.Set("test.parallel", strconv.Itoa(tests)); err != nil {
		panic(err)
	}
}

// Program returns the path of the gossip program, which has gossip-node beside it. Both are built once,
// without the race detector, which would make their processes several times as large and as slow.
func Program(t testing.TB) string {
	t.Helper()
	if path := os.Getenv(ProgramVariable); path != "" {
		return path
	}

	if buildDir == "" {
		t.Fatal("the TestMain of this package must call testenv.Run")
	}
	DependOnSources(t)
	dir, err := builtPrograms()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "gossip")
}

// ProgramUnlessInstrumented is like Program, but returns "" under the race detector and while coverage is measured.
// The built program is not instrumented, so the test binary must act as gossip then.
func ProgramUnlessInstrumented(t testing.TB) string {
	t.Helper()
	info, ok := debug.ReadBuildInfo()
	isRace := ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
	if isRace || testing.CoverMode() != "" {
		return ""
	}
	return Program(t)
}

// builtPrograms returns the directory of the programs. Even if Go's cache has them, building takes two seconds. So the
// first package of a go test command leaves them in the command's work directory, where the other packages find them.
var builtPrograms = sync.OnceValues(func() (string, error) {
	workDir := filepath.Dir(filepath.Dir(os.Args[0]))
	if !strings.HasPrefix(filepath.Base(workDir), "go-build") { // go test has not started this process
		return buildDir, build()
	}

	shared := filepath.Join(workDir, "gossip-programs")
	if _, err := os.Stat(shared); err == nil {
		return shared, nil
	}
	if err := build(); err != nil {
		return "", err
	}
	if os.Rename(buildDir, shared) != nil { // another package was faster, or the directory belongs to another user
		return buildDir, nil
	}
	return shared, nil
})

// build builds the programs in buildDir. It needs no git. Unlike go build, go run keeps the linked program in Go's
// cache. With -exec cp, go run copies the program instead of running it.
func build() error {
	for _, name := range []string{"gossip", "gossip-node"} { // gossip ignores a gossip-node that is much older
		target := filepath.Join(buildDir, name)
		cmd := exec.Command("go", "run", "-race=false", "-buildvcs=false", "-exec", "cp", "./cmd/"+name, target)
		cmd.Dir = moduleRoot
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("build %s: %w\n%s", name, err, out)
		}
	}
	return nil
}
