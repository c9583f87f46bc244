package testenv

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

// moduleRoot is the directory of go.mod. It is found before a test can change the working directory.
var moduleRoot = findModuleRoot()

// findModuleRoot returns the nearest directory with a go.mod, from the working directory upwards, or "".
func findModuleRoot() string {
	dir, _ := os.Getwd()
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	return ""
}

// DependOnSources makes go test repeat the tests of this package after any change of the module's sources. A test that
// runs the go command needs it, because Go's test cache knows only the files that the test process itself has opened.
func DependOnSources(t testing.TB) {
	t.Helper()
	if err := listSources(); err != nil {
		t.Fatal(err)
	}
}

// listSources reads every source directory. The test cache then records the size and the time of each file in it.
var listSources = sync.OnceValue(func() error {
	stopOnError := func(_ string, _ fs.DirEntry, err error) error { return err }
	for _, name := range []string{"go.mod", "cmd", "internal", "protocol", "scripts", "topology"} {
		if err := filepath.WalkDir(filepath.Join(moduleRoot, name), stopOnError); err != nil {
			return err
		}
	}
	return nil
})

// ProjectPath returns the absolute path of a file of this module, given as in doc/README.md.
func ProjectPath(path string) string { return filepath.Join(moduleRoot, path) }
