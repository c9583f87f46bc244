package testenv

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"testing"
)

// programVariable is the environment variable with the path of an already built gossip program, which has gossip-node
// beside it. The Makefile sets it, so that all packages share one build.
const programVariable = "GOSSIP_TEST_PROGRAM"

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
	_ = os.Unsetenv("GOGC") // the Makefile raises GOGC for the tests, but the programs must run as they do for users
	return m.Run()
}

// Program returns the path of the gossip program, which has gossip-node beside it. Both are built once,
// without the race detector, which would make their processes several times as large and as slow.
func Program(t testing.TB) string {
	t.Helper()
	if path := os.Getenv(programVariable); path != "" {
		return path
	}

	if buildDir == "" {
		t.Fatal("the TestMain of this package must call testenv.Run")
	}
	if err := build(); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(buildDir, "gossip")
}

// Prebuilt returns the gossip program that make has built, or "" if there is none. It also returns "" under the race
// detector and while coverage is measured. The prebuilt program is not instrumented, so the test binary must run then.
func Prebuilt() string {
	info, ok := debug.ReadBuildInfo()
	isRace := ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
	if isRace || testing.CoverMode() != "" {
		return ""
	}
	return os.Getenv(programVariable)
}

var build = sync.OnceValue(func() error {
	out, err := exec.Command("go", "build", "-race=false", "-o", buildDir+"/", "gossip/cmd/...").CombinedOutput()
	if err != nil {
		return fmt.Errorf("build the programs: %w\n%s", err, out)
	}
	return nil
})
