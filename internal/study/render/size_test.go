package render

import (
	"bytes"
	"fmt"
	"image/png"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

var column = Size{3.3, 2.4, "in"}

func chartFile(t *testing.T, c Chart, format Format) []byte {
	t.Helper()
	var file bytes.Buffer
	require.NoError(t, DrawChart(&file, c, format))
	return file.Bytes()
}

func TestParseSize(t *testing.T) {
	for text, want := range map[string]Size{
		"3.3x2.4in": column, "3.3in x 2.4in": column, "3.3×2.4 IN": column, "8.4x6cm": {8.4, 6, "cm"},
		"800pxx600px": {800, 600, "px"}, "2.54x63.5cm": {2.54, 63.5, "cm"}, "240x170pt": {240, 170, "pt"},
	} {
		got, err := ParseSize(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
	}
	for text, want := range map[string]string{
		"": "WIDTHxHEIGHT", "3.3x2.4": "a unit", "3.3in": "WIDTHxHEIGHT", "3inx6cm": "a unit", "3..3x2in": "WIDTH",
		"3,3x2,4in": "like 3.3x2.4in", "-3x2in": "WIDTH", "0x2in": "at least", "3.3x2.4px": "at least",
		"800x600in": "at most", "9000x600px": "at most",
	} {
		_, err := ParseSize(text)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestFilesHaveTheSize(t *testing.T) {
	c := smallChart()
	c.Warn = func(warning string) { t.Error(warning) }
	for size, pixels := range map[Size][2]int{
		column: {990, 720}, {12.7, 7.62, "cm"}: {1500, 900}, {801, 600, "px"}: {801, 600},
	} {
		c.Size = size
		file := chartFile(t, c, PNG)
		picture, err := png.Decode(bytes.NewReader(file)) // it verifies the checksums
		require.NoError(t, err)
		assert.Equal(t, pixels, [2]int{picture.Bounds().Dx(), picture.Bounds().Dy()}, size)
		assert.Equal(t, size.Unit != "px", bytes.Contains(file, []byte("pHYs\x00\x00\x2e\x23")), "11,811 per meter")
		assert.Contains(t, string(chartFile(t, c, SVG)),
			fmt.Sprintf(`width="%g%s" height="%g%[2]s"`, size.Width, size.Unit, size.Height))
	}

	c.Size = column
	file := chartFile(t, c, PDF)
	assert.Contains(t, string(file), "/MediaBox [0 0 237.60 172.80]")
	fonts := 0
	for _, op := range operations(openPDF(t, file)) {
		if op.name == "Tf" {
			fonts++
			assert.InDelta(t, 9, op.operands[1].Float64(), 1.7, "the size of text in points")
		}
	}
	assert.NotZero(t, fonts)
}

func TestChartsInAColumnAreLegible(t *testing.T) {
	curves := smallChart()
	curves.Subtitle = strings.Repeat("a setting, ", 40)
	panels := smallChart()
	panels.Title, panels.Subtitle, panels.Y.Log = "", "", false
	panels.Panels = []Panel{{Bands: []Band{{"pause 7", [][2]float64{{1, 2}}}},
		Plots: []Subplot{{Title: "suspected", Series: panels.Series}, {Title: "dead", Series: panels.Series}}}}
	for name, c := range map[string]Chart{"curves": curves, "panels": panels} {
		c.Size = column
		f, _, err := layOut(c)
		require.NoError(t, err)
		width, height := column.inUnits()
		assert.InDeltaSlice(t, []float64{width, height}, []float64{f.width, f.height}, 1e-3, name)
		f.lines = withText(f.lines)
		requireLegible(t, f, c.Title, c.X.Label, c.Series[0].Name)
	}
}

func withText(lines []line) (kept []line) {
	for _, l := range lines {
		if l.text != "" {
			kept = append(kept, l)
		}
	}
	return kept
}

func TestSubtitlesHaveTwoLines(t *testing.T) {
	c := smallChart()
	c.Subtitle = strings.Repeat("setting ", 200)
	assert.Equal(t, 2, strings.Count(string(chartFile(t, c, SVG)), ">setting "))
	c.Subtitle = "one\ntwo\nthree"
	assert.Contains(t, string(chartFile(t, c, SVG)), ">two …<")
}

func TestAChartThatDoesNotFitGrows(t *testing.T) {
	c := Chart{Size: column}
	for i := range maxSeries {
		c.Series = append(c.Series, Series{Name: fmt.Sprint("a curve with a long name, ", i), X: []float64{0, 1},
			Y: []float64{0, float64(i)}})
	}
	var warnings []string
	c.Warn = func(warning string) { warnings = append(warnings, warning) }
	assert.True(t, c.IsCrowded())
	assert.Regexp(t, `width="3.3in" height="4\.\d+in"`, string(chartFile(t, c, SVG)))
	require.Len(t, warnings, 1)
	assert.Regexp(t, `^the plot is 3.3x4\.\d+in, because its parts do not fit into 3.3x2.4in`, warnings[0])
}

func TestAnyFloatsDrawAtAnySize(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		c, side := anyChart().Draw(t, "chart"), rapid.Float64Range(1, 25)
		c.Size = Size{side.Draw(t, "width"), side.Draw(t, "height"), "in"}
		requireDrawn(t, c)
	})
}

func TestTicksWithUnits(t *testing.T) {
	assert.Equal(t, "0 500 KB 1 MB 1.5 MB", labels(Axis{Bytes: true}.scale(0, 1.5e6, 3, 0, false).ticks))
	assert.Equal(t, "100 B 1 KB 10 KB", labels(Axis{Bytes: true, Log: true}.scale(100, 1e4, 3, 0, false).ticks))
	marked := Axis{Marks: []Mark{{1, "a"}, {2, "b"}, {50, "c"}, {99, "d"}, {100, "e"}, {200, "beyond"}}}
	assert.Equal(t, "a c e", labels(marked.scale(0, 100, 10, 0, false).ticks))
}

func TestExponentsTouchTheirBase(t *testing.T) {
	m, err := newTextMeasurer()
	require.NoError(t, err)
	parts := m.label("2×10^6", line{size: tickSize, anchor: middle})
	assert.Equal(t, []any{end, start, parts[0].at.x}, []any{parts[0].anchor, parts[1].anchor, parts[1].at.x})
}

func TestCurvesInAColumnDifferInGray(t *testing.T) {
	c := Chart{Size: column, Points: true, Series: make([]Series, 6)}
	dashes := make(map[string]bool)
	for i := range c.Series {
		s := c.style(i)
		dashes[fmt.Sprint(s.dash)] = true
		assert.Greater(t, contrast(s.color, RGB{0xFF, 0xFF, 0xFF}), 3.5)
	}
	assert.Len(t, dashes, 6)
}
