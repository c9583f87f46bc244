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
	if err := build(); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(buildDir, "gossip")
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

// build builds the programs. It needs no git. Unlike go build, go run keeps the linked program in Go's cache, so the
// tests of all packages link it only once. With -exec cp, go run copies the program instead of running it.
var build = sync.OnceValue(func() error {
	for _, name := range []string{"gossip", "gossip-node"} { // gossip ignores a gossip-node that is much older
		target := filepath.Join(buildDir, name)
		cmd := exec.Command("go", "run", "-race=false", "-buildvcs=false", "-exec", "cp", "./cmd/"+name, target)
		cmd.Dir = moduleRoot
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("build %s: %w\n%s", name, err, out)
		}
	}
	return nil
})
