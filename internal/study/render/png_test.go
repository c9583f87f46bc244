package render

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func decode(t *testing.T, file []byte) image.Image {
	t.Helper()
	img, err := png.Decode(bytes.NewReader(file))
	require.NoError(t, err)
	return img
}

func painted(t *testing.T, s *scene) image.Image {
	t.Helper()
	var file bytes.Buffer
	require.NoError(t, s.figure().writePNG(&file))
	return decode(t, file.Bytes())
}

// at returns the color of the pixel at a point of the scene.
func at(img image.Image, p point) RGB {
	c := color.NRGBAModel.Convert(img.At(int(2*p.x), int(2*p.y))).(color.NRGBA)
	return RGB{c.R, c.G, c.B}
}

func TestPNGShowsTheScene(t *testing.T) {
	shown := make(map[string]bool)
	for _, d := range testenv.Sample(3, drawings(t)) {
		if shown[d.layout] || d.graph.Len() > 40 { // the same code, only slower
			continue
		}
		shown[d.layout] = true
		t.Run(d.name, func(t *testing.T) {
			s := d.scene()
			s.fontSize = 0 // no labels over the nodes
			img := painted(t, s)
			assert.Equal(t, image.Pt(int(2*s.width), int(2*s.height)), img.Bounds().Size(),
				"two pixels per unit")
			for _, n := range s.nodes {
				assert.Equal(t, Color(n.group), at(img, n.at), "node %d", n.id)
			}
			assert.Equal(t, RGB{255, 255, 255}, at(img, point{2, 2}))
			for _, e := range s.edges[:min(1, len(s.edges))] {
				// A point before the middle of the first edge, unless a circle covers it.
				p := e.point(s.nodes[e.a].at, s.nodes[e.b].at, 0.47)
				assert.NotEqual(t, RGB{255, 255, 255}, at(img, p))
			}
		})
	}
}

func TestPNGDrawsHollowNodesAndLabels(t *testing.T) {
	s := drawing{graph: cycle(t, 5), opts: Options{Hollow: []int{2}, Title: "title"}}.scene()
	labeled := painted(t, s)
	s.fontSize = 0
	plain := painted(t, s)
	assert.Equal(t, RGB{255, 255, 255}, at(plain, s.nodes[1].at))
	assert.NotEqual(t, RGB{255, 255, 255}, at(plain, s.nodes[0].at))
	for _, n := range s.nodes {
		assert.Positive(t, differences(plain, labeled, n.at, n.radius), "label of node %d", n.id)
	}
}

// differences counts the pixels around a point in which two images differ.
func differences(a, b image.Image, center point, radius float64) int {
	count := 0
	for y := center.y - radius; y < center.y+radius; y += 0.5 {
		for x := center.x - radius; x < center.x+radius; x += 0.5 {
			if at(a, point{x, y}) != at(b, point{x, y}) {
				count++
			}
		}
	}
	return count
}
