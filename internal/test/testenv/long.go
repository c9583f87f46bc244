package testenv

import (
	"strings"
	"testing"
)

// Long marks a long test, which runs only if the flag -run selects it. "make test-long" selects the long tests by
// name, so the name must begin with TestLong.
func Long(t testing.TB) {
	t.Helper()
	if !isLong(t) {
		t.Fatalf("no make target would run %s: the name of a long test must begin with TestLong", t.Name())
	}

	if !IsSelected() || testing.Short() {
		t.Skip("a long test: select it with -run and without -short, or use make test-long")
	}
}

// Cases splits the numbers from 0 to total-1 between two runs of one test. When the test runs by itself, it gets the
// numbers below quick. As a subtest of a long test, it gets the remaining numbers. So a test that calls Cases, also
// through the conformance suite, must not become a long test itself: nothing would run its quick cases.
func Cases(t testing.TB, quick, total int) (numbers []int) {
	split := min(quick, total)
	from, to := 0, split
	if isLong(t) {
		from, to = split, total
	}
	for i := from; i < to; i++ {
		numbers = append(numbers, i)
	}
	return numbers
}

func isLong(t testing.TB) bool { return strings.HasPrefix(t.Name(), "TestLong") }
