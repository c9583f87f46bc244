package render

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func withoutSpace(text string) string { return strings.Join(strings.Fields(text), "") }

func textsOf(lines []line) (texts []string) {
	for _, l := range lines {
		texts = append(texts, l.text)
	}
	return texts
}

func TestWrap(t *testing.T) {
	m, err := newTextMeasurer()
	require.NoError(t, err)
	maxWidth := m.width(line{text: "00000", size: 10}) + 0.1
	for text, want := range map[string][]string{
		" \n":            nil,
		"1 2\t3 456":     {"1 2 3", "456"},
		"1\n\n2":         {"1", "2"},
		"1 234567 8":     {"1", "23456", "7 8"},
		"123 4\u00a05":   {"123", "4\u00a05"},
		"日本語の":           {"日本", "語の"},
		"12345\u200d678": {"12345\u200d", "678"},
	} {
		assert.Equal(t, want, textsOf(m.wrap(line{text: text, size: 10}, maxWidth)), text)
	}
}

// FuzzWrap checks that wrapping loses nothing, that each line fits, and that fpdf gets no text on which it panics.
func FuzzWrap(f *testing.F) {
	f.Add("Grüße 日本語\nПривет 🙂 " + strings.Repeat("x", 50) + "\xff\x00")
	f.Fuzz(func(t *testing.T, text string) {
		m, err := newTextMeasurer()
		require.NoError(t, err)
		lines := m.wrap(line{text: text, size: 10}, 80)
		require.Equal(t, withoutSpace(string([]rune(text))), withoutSpace(strings.Join(textsOf(lines), "")))
		for _, l := range lines {
			require.LessOrEqual(t, m.width(l), 80.001)
		}
		f := figure{lines: lines}
		require.NoError(t, f.fitToFont())
		require.NotRegexp(t, `[^ -\x{FFFC}]`, strings.Join(textsOf(f.lines), ""))
	})
}

// requireLegible checks that no line leaves the figure or covers another one, and that all texts are whole.
func requireLegible(t *testing.T, f *figure, texts ...string) {
	t.Helper()
	m, err := newTextMeasurer()
	require.NoError(t, err)
	var areas [][2]point
	for _, l := range f.lines {
		width, height := m.width(l), digitHeight*l.size
		low := l.at.minus(point{l.anchor.share() * width, height})
		high := low.plus(point{width, height})
		if l.upward {
			low, high = l.at.minus(point{height, width / 2}), l.at.plus(point{0, width / 2})
		}
		require.True(t, onPage(f, low) && onPage(f, high), l.text)
		for _, other := range areas {
			require.False(t, low.x < other[1].x && other[0].x < high.x && low.y < other[1].y && other[0].y < high.y,
				l.text)
		}
		areas = append(areas, [2]point{low, high})
	}
	for _, text := range texts {
		require.Contains(t, withoutSpace(strings.Join(textsOf(f.lines), "")), withoutSpace(text))
	}
}

func TestChartsWrapLongTexts(t *testing.T) {
	long := func(word string) string { return strings.Repeat(word, 60) }
	c := smallChart()
	c.Title, c.Subtitle, c.Caption = long("title "), long("字幕"), long("caption ")
	c.X.Label, c.Y.Label, c.Series[0].Name = long("across "), long("upward"), long("name ")
	f, _, err := layOut(c)
	require.NoError(t, err)
	requireLegible(t, f, c.Title, "…", c.Caption, c.X.Label, c.Y.Label, c.Series[0].Name)

	c.Y = Axis{Names: strings.Fields(long("row "))}
	f, _, err = layOut(c)
	require.NoError(t, err)
	requireLegible(t, f)
}

func TestDrawingsWrapLongTitles(t *testing.T) {
	opts := Options{Title: strings.Repeat("7", 200), Subtitle: strings.Repeat("below ", 50),
		Deliveries: along(3)}
	s := drawing{graph: path(t, 3), opts: opts}.scene()
	requireLegible(t, s.figure(), opts.Title, "…")
	header := s.header()
	assert.Less(t, header[len(header)-1].at.y, s.nodes[0].at.y-s.nodes[0].radius)
	bytesOf(t, path(t, 3), SVG, Options{Title: " ", Subtitle: " "})
}

func TestWarningsAboutTheFont(t *testing.T) {
	for _, tc := range []struct {
		format      Format
		title, want string
	}{
		{PDF, "Grüße Ω Привет ≥ e\u0301", ""},
		{SVG, "日本語", ""},
		{PNG, "日 🙂\ufe0f 日", "lacks U+65E5 '日' and U+1F642 '🙂', which the plot shows as □"},
		{PDF, "あいうえおかきくけこ", "U+304F 'く' and 2 other characters"},
		{PDF, "\x1b", "lacks U+001B, which"},
		{PDF, "שלום", "write Hebrew from left to right"},
	} {
		got := ""
		bytesOf(t, path(t, 2), tc.format, Options{Title: tc.title, Warn: func(w string) { got += w }})
		assert.Contains(t, got, tc.want)
		assert.Equal(t, tc.want == "", got == "", got)
	}
}

func TestNotesAboutLogarithmicAxes(t *testing.T) {
	c := Chart{X: Axis{Log: true}, Y: Axis{Log: true},
		Series: []Series{{X: []float64{0, 1, 2, -1}, Y: []float64{0, 0, -3, 0}}}}
	assert.Equal(t, []string{"the logarithmic x axis shows 0 beyond a break",
		"the logarithmic x axis omits 1 negative value, counting the ends of intervals",
		"the y axis is linear, because it has no value above 0"}, c.FitLogAxes())
	assert.True(t, c.X.Log)
	assert.False(t, c.Y.Log)
	chartBytes(t, c, SVG)
}
