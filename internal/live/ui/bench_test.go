package ui

import (
	"fmt"
	"testing"
)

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
