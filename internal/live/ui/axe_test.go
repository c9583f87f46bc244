package ui

import (
	"os"
	"sync"

	"github.com/stretchr/testify/assert"
)

// axeSource is the script of axe-core, or nil if the package is not installed.
var axeSource = sync.OnceValue(func() []byte {
	source, _ := os.ReadFile("../../../.ci/node_modules/axe-core/axe.min.js")
	return source
})

// checkAccessibility applies all default rules of axe-core, which include those of WCAG 2.1 AA, to what the page
// shows now. It also checks that the page does not scroll sideways.
func (p tab) checkAccessibility() {
	p.Helper()
	assert.True(p, value[bool](p, "document.documentElement.scrollWidth <= innerWidth"), "the page is too wide")
	if axeSource() == nil {
		p.Log("the rules of axe-core are not checked; install it with: npm ci --prefix .ci")
		return
	}
	if value[bool](p, "typeof axe === 'undefined'") {
		value[bool](p, string(axeSource())+";true")
	}
	assert.Empty(p, value[[]string](p, `axe.run({ resultTypes: ['violations'] }).then(({ violations }) =>
		violations.flatMap(({ id, nodes }) => nodes.map((node) => [id, node.html, node.failureSummary].join(': '))))`))
}
