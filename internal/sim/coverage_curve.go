package sim

import (
	"slices"
	"time"
)

// curvePoints is how many points a long curve has, or up to twice as many.
const curvePoints = 512

// CoverageCurve returns the mean coverage over the time since publishing, in multiples of unit. It sorts the delays of
// the deliveries, of which full coverage needs all. Up to 1,024 different delays, such as rounds, each get a point.
// Otherwise a point is left out if it would add less than 0.2% of the deliveries.
func CoverageCurve(delays []time.Duration, all int, unit time.Duration) (points []Point) {
	if len(delays) == 0 {
		return []Point{{}} // the coverage stays 0
	}
	slices.Sort(delays)
	isLastOfItsTime := func(i int) bool { return i+1 == len(delays) || delays[i+1] != delays[i] }
	different := 0
	for i := range delays {
		if isLastOfItsTime(i) {
			different++
		}
	}
	stride, recorded := 1, 0
	if different > 2*curvePoints {
		stride = len(delays) / curvePoints
	}
	const exactAtStart = 8
	for i, delay := range delays {
		if isLastOfItsTime(i) && (i-recorded >= stride || i < exactAtStart || i+1 == len(delays)) {
			points, recorded = append(points, Point{float64(delay) / float64(unit), float64(i+1) / float64(all)}), i
		}
	}
	return points
}
