package testenv

import (
	"strings"
	"testing"
)

// Long skips a test under -short, as make test runs it. make test-long selects these tests by name, so the
// name must begin with TestLong.
func Long(t testing.TB) {
	t.Helper()
	if !isLong(t) {
		t.Fatalf("no make target would run %s: the name of a long test must begin with TestLong", t.Name())
	}
	if testing.Short() {
		t.Skip("a long test: make test-long runs it")
	}
}

// Cases splits the numbers below total between two runs of one test. By itself the test gets the first quick
// of them. As a subtest of a long test it gets the others, so that no case runs twice.
func Cases(t testing.TB, quick, total int) (numbers []int) {
	from, to := 0, min(quick, total)
	if isLong(t) {
		from, to = to, total
	}
	for i := from; i < to; i++ {
		numbers = append(numbers, i)
	}
	return numbers
}

func isLong(t testing.TB) bool { return strings.HasPrefix(t.Name(), "TestLong") }
