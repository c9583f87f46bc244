package testenv

import (
	"flag"
	"iter"
	"maps"
	"slices"
)

// IsSelected reports whether the flag -run has selected the running tests. Such tests run all their cases.
func IsSelected() bool { return flag.Lookup("test.run").Value.String() != "" }

// Sample returns every nth of a test's cases, beginning with the first. If -run has selected the test, it returns all
// cases. "make test-long" selects the tests of every package that takes a sample.
func Sample[T any](n int, cases []T) (sample []T) {
	if IsSelected() {
		return cases
	}

	for i := 0; i < len(cases); i += n {
		sample = append(sample, cases[i])
	}
	return sample
}

// SampleByName is like Sample for named cases, which it takes in the order of their names.
func SampleByName[T any](n int, cases map[string]T) iter.Seq2[string, T] {
	return func(yield func(string, T) bool) {
		for _, name := range Sample(n, slices.Sorted(maps.Keys(cases))) {
			if !yield(name, cases[name]) {
				return
			}
		}
	}
}
