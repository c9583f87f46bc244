// Package lazyre compiles regular expressions at their first use. Every node process links the packages that
// parse files and flags, and would otherwise spend time and memory on patterns that it never uses.
package lazyre

import (
	"regexp"
	"sync"
)

// New returns a function that returns the compiled pattern. That function panics if the pattern is invalid.
func New(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
