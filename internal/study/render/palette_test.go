package render

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNodeGroup(t *testing.T) {
	assert.Equal(t, 0, NodeGroup(1))
	assert.Equal(t, 7, NodeGroup(8))
	assert.Equal(t, 0, NodeGroup(9), "the palette begins again")
	assert.Equal(t, 3, NodeGroup(9, 3), "a partition goes before the id")
	assert.Equal(t, 12, NodeGroup(9, 12), "partitions are not wrapped: Color goes on")
	assert.Equal(t, 0, NodeGroup(9, -1), "no partition")
	assert.Equal(t, 0, NodeGroup(0), "not an id, but no reason to panic")
}

func TestColorsGoOnBeyondThePalette(t *testing.T) {
	seen := make(map[RGB]int)
	for group := range 3 * paletteSize {
		c := Color(group)
		assert.NotContains(t, seen, c, "groups %d and %d", seen[c], group)
		seen[c] = group
	}
	assert.Equal(t, Color(0), Color(3*paletteSize))
	assert.Equal(t, Color(0), Color(-1))
}

func TestLabelsContrastWithEveryColor(t *testing.T) {
	for group := range 3 * paletteSize {
		c := Color(group)
		assert.GreaterOrEqual(t, contrast(c, c.textColor()), 4.5, "group %d, %s", group, c)
	}
}

func TestColorsShowOnDarkTerminals(t *testing.T) {
	for group := range paletteSize {
		assert.GreaterOrEqual(t, contrast(Color(group), RGB{}), 3.0, "group %d", group)
	}
}

// TestColorBlindEyesTellThePaletteApart simulates the three kinds of dichromacy with the matrices of
// Machado, Oliveira and Fernandes (2009) and measures distances in CIELAB, where 2.3 is just
// noticeable.
func TestColorBlindEyesTellThePaletteApart(t *testing.T) {
	sights := map[string][3][3]float64{
		"all cones": {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
		"protanopia": {{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216},
			{-0.003882, -0.048116, 1.051998}},
		"deuteranopia": {{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413},
			{-0.011820, 0.042940, 0.968881}},
		"tritanopia": {{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602},
			{0.004733, 0.691367, 0.303900}},
	}
	for sight, matrix := range sights {
		for a := range paletteSize {
			for b := range a {
				la, lb := lab(Color(a), matrix), lab(Color(b), matrix)
				distance := math.Hypot(math.Hypot(la[0]-lb[0], la[1]-lb[1]), la[2]-lb[2])
				assert.Greater(t, distance, 15.0, "%s: groups %d and %d", sight, a, b)
			}
		}
	}
}

// lab returns the CIELAB coordinates of a color as an eye sees it. The matrix, on linear RGB, describes the
// eye.
func lab(c RGB, matrix [3][3]float64) [3]float64 {
	linear := [3]float64{}
	for i, v := range [3]uint8{c.R, c.G, c.B} {
		linear[i] = RGB{v, v, v}.luminance()
	}
	seen := [3]float64{}
	for i, row := range matrix {
		seen[i] = min(1, max(0, row[0]*linear[0]+row[1]*linear[1]+row[2]*linear[2]))
	}
	f := func(v float64) float64 {
		if v > 0.008856 {
			return math.Cbrt(v)
		}
		return 7.787*v + 16.0/116
	}
	x := f((0.4124*seen[0] + 0.3576*seen[1] + 0.1805*seen[2]) / 0.9505)
	y := f(0.2126*seen[0] + 0.7152*seen[1] + 0.0722*seen[2])
	z := f((0.0193*seen[0] + 0.1192*seen[1] + 0.9505*seen[2]) / 1.089)
	return [3]float64{116*y - 16, 500 * (x - y), 200 * (y - z)}
}

func TestANSI(t *testing.T) {
	assert.Equal(t, "#0072B2", Color(0).String())
	assert.Equal(t, "\x1b[38;5;26mx\x1b[0m", ANSI(0, "x"), "26 is #005FD7")
	assert.Equal(t, "\x1b[38;5;243mx\x1b[0m", ANSI(7, "x"), "243 is #767676")
	assert.Equal(t, ANSI(0, "x"), ANSI(3*paletteSize, "x"), "the colors begin again")
	assert.Equal(t, ANSI(0, "x"), ANSI(-1, "x"))
}

// TestTerminalColors checks that all colors differ, that they can be read on white and on black terminals
// (WCAG 2 wants a contrast of 3 to 1 at least), and that they are like those of the drawings.
func TestTerminalColors(t *testing.T) {
	seen := make(map[RGB]int)
	for group := range 3 * paletteSize {
		var code int
		_, err := fmt.Sscanf(ANSI(group, ""), "\x1b[38;5;%dm", &code)
		require.NoError(t, err)
		c := xterm(t, code)
		assert.NotContains(t, seen, c, "groups %d and %d", seen[c], group)
		seen[c] = group
		assert.GreaterOrEqual(t, contrast(c, RGB{}), 3.0, "group %d, %s on black", group, c)
		assert.GreaterOrEqual(t, contrast(c, RGB{255, 255, 255}), 3.0, "group %d, %s on white", group, c)
		if group < paletteSize {
			eye := [3][3]float64{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}
			drawn, shown := lab(Color(group), eye), lab(c, eye)
			between := math.Atan2(drawn[2], drawn[1]) - math.Atan2(shown[2], shown[1])
			gray := math.Hypot(shown[1], shown[2]) < 5
			assert.True(t, gray || math.Cos(between) > 0.9, "group %d has the hue of the drawings", group)
		}
	}
}

// xterm returns one of the 256 colors, as xterm defines it. Users can redefine the first 16.
func xterm(t *testing.T, code int) RGB {
	require.GreaterOrEqual(t, code, 16)
	if code >= 232 {
		gray := uint8(8 + 10*(code-232))
		return RGB{gray, gray, gray}
	}
	level := func(i int) uint8 { return uint8(min(i, 1)*55 + 40*i) }
	return RGB{level((code - 16) / 36), level((code - 16) / 6 % 6), level((code - 16) % 6)}
}
