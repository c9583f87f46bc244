package link

import (
	"math"
	"time"
)

const earthRadius = 6371.0 // km

// FiberSpeed is the speed of light in optical fiber, in km per ms: two thirds of its speed in a vacuum.
const FiberSpeed = 200.0

// Points has the position of each node on the unit sphere, by index.
type Points []Point

// A Point is a position in space.
type Point struct{ X, Y, Z float64 }

// Between returns the time that light in a fiber takes along the great circle between two nodes. The time is rounded
// to microseconds, because the last bits of trigonometric functions differ between machines.
func (p Points) Between(a, b int) time.Duration {
	chord := math.Hypot(p[a].X-p[b].X, math.Hypot(p[a].Y-p[b].Y, p[a].Z-p[b].Z))
	angle := 2 * math.Asin(min(chord/2, 1)) // rounding could make the chord longer than the diameter
	km := angle * earthRadius
	microseconds := math.Round(km / FiberSpeed * 1000)
	return time.Duration(microseconds) * time.Microsecond
}

// LongestDistance returns an upper bound for the latency between any two nodes. The direct route between two nodes is
// never longer than a detour through the first node, so the bound is twice the highest latency from the first node.
func (p Points) LongestDistance() (longest time.Duration) {
	for i := range p {
		longest = max(longest, p.Between(0, i))
	}
	return 2 * longest
}
