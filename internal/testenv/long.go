package testenv

import (
	"strings"
	"testing"
)

// Long skips a test under -short, as make test runs it. make test-long selects these tests by name, so the
// name must begin with TestLong.
func Long(t testing.TB) {
	t.Helper()
	if !strings.HasPrefix(t.Name(), "TestLong") {
		t.Fatalf("no make target would run %s: the name of a long test must begin with TestLong", t.Name())
	}
	if testing.Short() {
		t.Skip("a long test: make test-long runs it")
	}
}
