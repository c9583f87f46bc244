package ui

import (
	"fmt"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// usePicture operates the canvas of each side. It leaves no node chosen.
func usePicture(p tab) {
	for side := range value[int](p, "gossip.sides.length") {
		clickNode(p, side, 2)
		p.clickAt(p.pointIn(fmt.Sprintf("figure:nth-of-type(%d) .title", side+1), 0.1))
		p.expect("gossip.chosen === -1 && node.hidden") // the caption passes the click to the empty canvas
		moveCamera(p, side)
	}
	requireUncoveredPicture(p)
}

// nodePoint returns where a side draws the node with this index.
func nodePoint(p tab, side, node int) point {
	p.Helper()
	p.expect("gossip.sides[%d].view.x", side)
	return value[point](p, fmt.Sprintf(`{
		const { view } = gossip.sides[%d];
		const { x, y } = view.canvas.getBoundingClientRect();
		({ X: x + view.x[%[2]d], Y: y + view.y[%[2]d] });
	}`, side, node))
}

func clickNode(p tab, side, node int) {
	p.Helper()
	p.clickAt(nodePoint(p, side, node))
	p.expect("!node.hidden && %s.textContent === 'Node ' + gossip.sides[0].data.ids[%d]",
		element("#node h2"), node)
}

func moveCamera(p tab, side int) {
	home, other := nodePoint(p, side, 2), nodePoint(p, side, 0)
	isAt := func(want point, node int, why string) {
		p.Helper()
		got := nodePoint(p, side, node)
		assert.InDeltaSlice(p, []float64{want.X, want.Y}, []float64{got.X, got.Y}, 2, why)
	}
	moved := point{home.X - 20, home.Y - 10}
	p.drag(home, moved)
	isAt(moved, 2, "the picture follows the mouse")
	assert.Equal(p, -1, value[int](p, "gossip.chosen"), "a drag is not a click")

	p.turnWheel(moved, -200)
	p.expect("gossip.sides[%d].view.camera.zoom > 1", side)
	zoom := value[float64](p, fmt.Sprintf("gossip.sides[%d].view.camera.zoom", side))
	isAt(moved, 2, "the node under the mouse stays there")
	isAt(point{moved.X + (other.X-home.X)*zoom, moved.Y + (other.Y-home.Y)*zoom}, 0, "the others move away")

	p.doubleClickAt(moved)
	isAt(home, 2, "a double click resets the position")
	isAt(other, 0, "a double click resets the zoom")
	p.clickAt(p.pointIn(fmt.Sprintf("figure:nth-of-type(%d) .title", side+1), 0.1))
}

// requireUncoveredPicture checks on a grid that no element, visible or not, takes clicks from the canvas.
func requireUncoveredPicture(p tab) {
	p.Helper()
	covers := value[[]string](p, `{
		const covers = new Set();
		for (const canvas of document.querySelectorAll('figure canvas')) {
			const { left, right, top, bottom } = canvas.getBoundingClientRect();
			for (let x = left + 2; x < right - 1; x += 16) {
				for (let y = top + 2; y < bottom - 1; y += 16) {
					const hit = document.elementFromPoint(x, y);
					if (hit !== canvas) {
						covers.add(hit.cloneNode().outerHTML);
					}
				}
			}
		}
		[...covers];
	}`)
	require.Empty(p, covers, "elements that take clicks from the picture")
}

// hoverCharts checks that the cursor of each chart in a section follows the mouse.
func hoverCharts(p tab, section string) {
	count := value[int](p, element(section)+".children.length")
	require.NotZero(p, count, section)
	for i := range count {
		chart := fmt.Sprintf("%s > :nth-child(%d)", section, i+1)
		at := p.pointIn(chart+" .area", 0.6)
		p.hover(at)
		p.expect("Math.abs(%s.getBoundingClientRect().x - %v) < 2", element(chart+" .cursor"), at.X)
	}
}
