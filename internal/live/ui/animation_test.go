package ui

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"image/png"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

var animationPath = flag.String("animation", "", "file to which TestRecordTheAnimation writes a GIF")

// seek goes to a fraction of the playback, whose pace may be uneven.
const seek = `((player, fraction) => player.go(player.pace?.after(0, fraction * player.pace.secondsAt(player.end)) ??
	fraction * Math.min(player.end, player.quietFrom)) ?? true)(gossip.player, %v)`

// TestRecordTheAnimation makes the picture of the README; see make animation.
func TestRecordTheAnimation(t *testing.T) {
	if *animationPath == "" {
		t.Skip("only make animation runs this")
	}
	p := newTab(t, startBrowser(t), Options{})
	p.do(chromedp.EmulateViewport(1280, 760))
	var frames []image.Image
	var delays []int // in 10 ms
	for _, scene := range []struct {
		query  string
		frames int
	}{
		{"show=lesson&lesson=10", 45},
		{"show=systems&preset=ethereum", 50},
		{"membership=swim&messages=0&fault=crash 8 at 1s&seed=1&param=swim_verify=false", 90},
	} {
		p.open(scene.query)
		for i := range scene.frames + 1 {
			value[bool](p, fmt.Sprintf(seek, float64(i)/float64(scene.frames)))
			shot, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
			require.NoError(t, err)
			frame, err := png.Decode(bytes.NewReader(shot))
			require.NoError(t, err)
			frames, delays = append(frames, frame), append(delays, 8)
		}
		delays[len(delays)-1] = 150
	}
	var file bytes.Buffer
	require.NoError(t, gif.EncodeAll(&file, &gif.GIF{Image: differences(frames), Delay: delays}))
	require.NoError(t, os.WriteFile(*animationPath, file.Bytes(), 0o644))
}

// differences returns frames in which a pixel is transparent unless it has changed, which compresses well.
func differences(frames []image.Image) (paletted []*image.Paletted) {
	colors := commonColors(frames)
	palette := append(slices.Clone(colors), color.Transparent)
	indexes := make(map[color.Color]uint8)
	var shown []uint8
	for _, frame := range frames {
		bounds := frame.Bounds()
		next := image.NewPaletted(bounds, palette)
		for i := range next.Pix {
			c := frame.At(i%bounds.Dx(), i/bounds.Dx())
			if _, known := indexes[c]; !known {
				indexes[c] = uint8(colors.Index(c))
			}
			next.Pix[i] = indexes[c]
		}
		whole := slices.Clone(next.Pix)
		for i, index := range shown {
			if next.Pix[i] == index {
				next.Pix[i] = uint8(len(colors))
			}
		}
		shown, paletted = whole, append(paletted, next)
	}
	return paletted
}

// commonColors returns up to 255 of the most frequent colors, without those that are close to a more frequent one.
func commonColors(frames []image.Image) (palette color.Palette) {
	counts := make(map[color.RGBA]int)
	for i := 0; i < len(frames); i += 5 {
		for y := range frames[i].Bounds().Dy() {
			for x := range frames[i].Bounds().Dx() {
				counts[color.RGBAModel.Convert(frames[i].At(x, y)).(color.RGBA)]++
			}
		}
	}
	square := func(a, b uint8) int { return (int(a) - int(b)) * (int(a) - int(b)) }
	byFrequency := func(a, b color.RGBA) int { return cmp.Compare(counts[b], counts[a]) }
	for _, c := range slices.SortedFunc(maps.Keys(counts), byFrequency) {
		isClose := func(other color.Color) bool {
			o := other.(color.RGBA)
			return square(c.R, o.R)+square(c.G, o.G)+square(c.B, o.B) < min(200, 4*len(palette))
		}
		if len(palette) < 255 && !slices.ContainsFunc(palette, isClose) {
			palette = append(palette, c)
		}
	}
	return palette
}
