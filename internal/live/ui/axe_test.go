package ui

import (
	"os"
	"path/filepath"
	"sync"

	"github.com/stretchr/testify/assert"
)

// axeSource is the script of axe-core, or nil if NODE_PATH does not have the package.
var axeSource = sync.OnceValue(func() []byte {
	for _, dir := range filepath.SplitList(os.Getenv("NODE_PATH")) {
		if source, err := os.ReadFile(filepath.Join(dir, "axe-core", "axe.min.js")); err == nil {
			return source
		}
	}
	return nil
})

// checkAccessibility applies all default rules of axe-core, which include those of WCAG 2.1 AA, to what the page
// shows now. It also checks that the page does not scroll sideways.
func (p tab) checkAccessibility() {
	p.Helper()
	assert.True(p, value[bool](p, "document.documentElement.scrollWidth <= innerWidth"), "the page is too wide")
	if axeSource() == nil {
		p.Log("axe-core is not in NODE_PATH, so its rules are not checked")
		return
	}
	if value[bool](p, "typeof axe === 'undefined'") {
		value[bool](p, string(axeSource())+";true")
	}
	assert.Empty(p, value[[]string](p, `axe.run({ resultTypes: ['violations'] }).then(({ violations }) =>
		violations.flatMap(({ id, nodes }) => nodes.map((node) => [id, node.html, node.failureSummary].join(': '))))`))
}
