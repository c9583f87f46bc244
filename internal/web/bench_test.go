package web

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// BenchmarkRoutes compares the cost of the controls with that of the simulation. The page requests both after each
// change of a control.
func BenchmarkRoutes(b *testing.B) {
	for _, run := range []struct{ name, settings string }{
		{"consul", "preset=consul-lan&num-nodes=16&messages=0&fault=crash+8+at+2s&seed=3"},
		{"ethereum", "preset=ethereum&num-nodes=40&latency=world&seed=3"},
		{"rumor", "topology=random&num-nodes=16&protocol=rumor&seed=3"},
	} {
		for _, route := range []string{"/run", "/form"} {
			b.Run(run.name+route, func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					require.Equal(b, http.StatusOK, post(b, Options{}, route, run.settings).Code)
				}
			})
		}
	}
}
