package ui

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// maxSize is in bytes. It is a little above the present size, so that a library or large data is not added unnoticed.
const maxSize = 245_000

func TestThePageIsSmall(t *testing.T) {
	assert.Less(t, gzippedSize(t), maxSize)
}

func BenchmarkSize(b *testing.B) {
	for b.Loop() {
		b.ReportMetric(float64(gzippedSize(b))/1000, "KB")
	}
}

// gzippedSize returns the bytes of all files of the page as a browser could get them.
func gzippedSize(t testing.TB) int {
	t.Helper()
	var zipped bytes.Buffer
	assets := os.DirFS("../../web")
	require.NoError(t, fs.WalkDir(assets, "page", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(assets, path)
		require.NoError(t, err)
		writer := gzip.NewWriter(&zipped)
		_, err = writer.Write(content)
		require.NoError(t, err)
		return writer.Close()
	}))
	return zipped.Len()
}

// BenchmarkPlay plays a run, and says how many frames a second the browser drew.
func BenchmarkPlay(b *testing.B) {
	ctx := startBrowser(b)
	for _, nodes := range []int{100, 2000, 10_000} {
		b.Run(fmt.Sprintf("nodes=%d", nodes), func(b *testing.B) {
			page := newTab(b, ctx, Options{})
			page.open(fmt.Sprintf("topology=random 3&num-nodes=%d&protocol=dedup&seed=3", nodes))
			ready := value[float64](page, "performance.now()")
			for b.Loop() {
				rate := value[float64](page, `new Promise((resolve) => {
					const start = performance.now();
					let frames = 0;
					gossip.onframe = () => {
						frames++;
						if (!gossip.player.playing) {
							resolve(1000 * frames / (performance.now() - start));
						}
					};
					gossip.player.speed = 4;
					gossip.player.play();
				})`)
				b.ReportMetric(rate, "frames/s")
			}
			b.ReportMetric(ready, "ms-until-ready")
		})
	}
}
