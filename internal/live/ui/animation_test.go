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
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

var animationPath = flag.String("animation", "", "file to which TestRecordTheAnimation writes a GIF")

// seek goes to a fraction of the playback, whose pace may be uneven.
const seek = `((player, fraction) => player.go(player.pace?.after(0, fraction * player.pace.secondsAt(player.end)) ??
	fraction * Math.min(player.end, player.quietFrom)) ?? true)(gossip.player, %v)`

// TestRecordTheAnimation makes the GIF of the README, and saves its first frame as a PNG file for the guide; see make
// animation.
func TestRecordTheAnimation(t *testing.T) {
	if *animationPath == "" {
		t.Skip("only make animation runs this")
	}

	// With the default network and state directory, the commands in the page have no flags for them.
	o := realProgram(t)
	o.Network = "default"
	t.Setenv("GOSSIP_STATE_DIR", o.StateDir.Path)
	f := film{tab: newTab(t, startBrowser(t), o)}
	f.do(chromedp.EmulateViewport(1280, 760))

	f.recordLiveNetwork()
	f.open("show=systems&preset=ethereum")
	f.recordPlayback(50)
	f.open("membership=swim&messages=0&fault=crash 8 at 1s&seed=1&param=swim_verify=false")
	f.recordPlayback(90)

	var file bytes.Buffer
	require.NoError(t, gif.EncodeAll(&file, &gif.GIF{Image: differences(f.frames), Delay: f.delays}))
	require.NoError(t, os.WriteFile(*animationPath, file.Bytes(), 0o644))

	file.Reset()
	require.NoError(t, png.Encode(&file, f.frames[0]))
	require.NoError(t, os.WriteFile(strings.TrimSuffix(*animationPath, ".gif")+".png", file.Bytes(), 0o644))
}

// film collects screenshots of a tab.
type film struct {
	tab
	frames []image.Image
	delays []int // in 10 ms
}

// shoot adds a frame that stays for a time.
func (f *film) shoot(stays time.Duration) {
	shot, err := chromedp.Run(f.ctx, chromedp.CaptureScreenshot())
	require.NoError(f, err)
	frame, err := png.Decode(bytes.NewReader(shot))
	require.NoError(f, err)
	f.frames = append(f.frames, frame)
	f.delays = append(f.delays, int(stays/(10*time.Millisecond)))
}

// beginWithLastFrame repeats the latest frame before all others.
func (f *film) beginWithLastFrame() {
	last := len(f.frames) - 1
	f.frames = slices.Insert(f.frames, 0, f.frames[last])
	f.delays = slices.Insert(f.delays, 0, f.delays[last])
}

// recordPlayback shoots the run of the page from its start to its end.
func (f *film) recordPlayback(frames int) {
	for i := range frames + 1 {
		value[bool](f.tab, fmt.Sprintf(seek, float64(i)/float64(frames)))
		f.shoot(80 * time.Millisecond)
	}
	f.shoot(1400 * time.Millisecond)
}

// recordLiveNetwork shoots the everyday commands of the README.
func (f *film) recordLiveNetwork() {
	startNodes(f.tab, "--seed", "7", "--latency", "10ms")
	f.open("show=network")
	f.recordMessage("Hello World", "1")
	f.beginWithLastFrame() // a viewer that does not play the GIF shows only its first frame

	f.click("#to-present")
	f.expect("document.documentElement.matches('.resting') && gossip.sides[0].data.messages === null")
	f.pick("#chosen-node", "10")
	expectText(f.tab, "#held-count", "1")
	f.shoot(1200 * time.Millisecond)
	for path := range 3 {
		f.hover(f.pointIn(fmt.Sprintf("#held .paths > :nth-child(%d) button", path+1), 0.5))
		f.shoot(1200 * time.Millisecond)
	}

	f.pick("#chosen-node", "12")
	expectText(f.tab, "#held-count", "1")
	f.hover(f.pointIn(nodeButton("x"), 0.5))
	f.shoot(time.Second)
	f.click(nodeButton("x"))
	f.click("#confirm")
	f.expect("gossip.sides[0].data.ids.length === 15 && said.textContent.endsWith('removed')")
	f.shoot(time.Second)

	f.recordMessage("Hello again", "2")
}

// recordMessage sends a text from node 1. total is the number of messages afterward.
func (f *film) recordMessage(text, total string) {
	f.fill("#send input", text)
	f.shoot(time.Second)
	f.click("#send button")
	expectReplay(f.tab, text, 1)
	expectText(f.tab, "#message-total", total)
	f.recordPlayback(30)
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
