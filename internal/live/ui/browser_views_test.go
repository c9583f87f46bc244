package ui

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/test/overlays"
	"gossip/internal/test/testenv"
)

// TestLongOwnOverlay uses the page of a program with a user's membership. It must not run in parallel with other tests,
// because it adds to the catalog.
func TestLongOwnOverlay(t *testing.T) {
	testenv.Long(t)
	row, err := scenario.DeclareMembership(overlays.Cyclon)
	require.NoError(t, err)
	catalog.AddMembership(row)

	p := newTab(t, startBrowser(t), Options{})
	const ring = "topology=circular&num-nodes=12&membership=cyclon&protocol=rumor&seed=1"
	p.open(ring + "&settle=0&messages=0&until=20s&fault=crash 3 at 15s")

	assert.Equal(p, "2.0: peers per node", headlineAt(p, "0"))
	assert.Equal(p, 12, p.countLinks(0), "the views begin as the ring")
	assert.Greater(p, p.countLinks(14e6), 4*12, "views of eight nodes have replaced the ring")
	assert.Regexp(p, `^[1-9]\d*: of \d+ links lead to nodes that are down$`, headlineAt(p, "15.001e6"))
	p.checkAccessibility()

	p.load(ring)
	assert.Zero(p, p.countLinks(0), "one-sided views would hide the messages")
}

// countLinks counts the links in the picture of a moment.
func (p tab) countLinks(at int) int {
	p.Helper()
	return value[int](p, fmt.Sprintf(`import('./base/colors.js').then(({ themes }) => {
		const svg = new DOMParser().parseFromString(gossip.sides[0].view.toSVG(%d), 'image/svg+xml');
		const paths = [...svg.querySelectorAll('path[stroke="' + themes.dark.link + '"]')];
		return paths.map((path) => path.getAttribute('d')).join('').split('M').length - 1;
	})`, at))
}
