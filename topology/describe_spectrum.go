package topology

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"
)

// spectralGap measures 1 - λ, where λ is the second largest eigenvalue of D^(-1/2) A D^(-1/2), by Lanczos's
// method. The largest eigenvalue is 1 and its eigenvector is known, so it is projected out. The method
// approaches λ from below, so an unfinished result is an upper bound of the gap.
func spectralGap(g *Graph, components int, e effort) Figure {
	if components > 1 {
		return Figure{Exact: true, How: "the graph is disconnected"}
	}
	n := float64(g.Len())
	stepCost := 10*n + 2*float64(g.EdgeCount())
	l := newLanczos(g, e)
	for check := 8; ; check += 1 + check/4 {
		for len(l.alpha) < check && !l.finished {
			l.step()
		}
		value, residual := largestEigenvalue(l.alpha, l.beta)
		gap := 1 - value
		steps := float64(len(l.alpha))
		switch {
		case l.finished, residual <= 1e-7*gap, residual <= 1e-13:
			return Figure{Value: gap, Exact: true}
		case steps > 8*n+100, steps > 1e6, !e.affords(steps*stepCost*5/4, 3):
			return Figure{Value: gap, How: fmt.Sprintf(
				"at most this value: the Lanczos method did not converge in %.0f steps, residual %.1g",
				steps, residual)}
		}
	}
}

// largestEigenvalue returns the largest eigenvalue of the symmetric tridiagonal matrix with the diagonal
// alpha, in which beta[i] joins the rows i and i+1. The last beta leads to a row that does not exist yet.
// Times the last component of the eigenvector, it is the residual: the large matrix has an eigenvalue
// within that distance (B. Parlett, The Symmetric Eigenvalue Problem, 1980, section 13.2).
func largestEigenvalue(alpha, beta []float64) (value, residual float64) {
	n := len(alpha)
	low, high := math.Inf(-1), math.Inf(-1)
	for i, a := range alpha { // every entry is a lower bound, and Gershgorin's circles give an upper one
		radius := 0.0
		if i > 0 {
			radius += beta[i-1]
		}
		if i < n-1 {
			radius += beta[i]
		}
		low, high = max(low, a), max(high, a+radius)
	}
	for {
		middle := low + (high-low)/2
		if middle <= low || middle >= high {
			return low, beta[n-1] * lastComponent(high, alpha, beta)
		}
		if exceeds(middle, alpha, beta) {
			high = middle
		} else {
			low = middle
		}
	}
}

// exceeds reports whether x is above all eigenvalues: then every pivot of the matrix minus x is negative
// (Sylvester's law of inertia).
func exceeds(x float64, alpha, beta []float64) bool {
	pivot := alpha[0] - x
	for i := 1; i < len(alpha) && pivot < 0; i++ {
		pivot = alpha[i] - x - beta[i-1]*beta[i-1]/pivot
	}
	return pivot < 0
}

// lastComponent returns the absolute value of the last component of the normalized eigenvector for the
// eigenvalue x. The rows of the matrix, from the last one up, give the other components as multiples of it.
func lastComponent(x float64, alpha, beta []float64) float64 {
	this, below, length := 1.0, 0.0, 1.0
	for i := len(alpha) - 1; i > 0; i-- {
		this, below = ((x-alpha[i])*this-beta[i]*below)/beta[i-1], this
		length = math.Hypot(length, this)
	}
	return 1 / length
}

// lanczos reduces M = D^(-1/2) A D^(-1/2), restricted to the vectors orthogonal to its first eigenvector,
// to a tridiagonal matrix whose largest eigenvalue converges to that of M. C. Lanczos, J. Res. Natl. Bur.
// Stand. 45 (1950). To save memory, the vectors are not reorthogonalized. This repeats eigenvalues, but
// adds none that M does not have (C. Paige, 1971).
type lanczos struct {
	g     *Graph
	e     effort
	scale []float64 // 1/sqrt(degree)
	first []float64 // the first eigenvector of M: sqrt(degree), normalized
	v     []float64 // the current vector
	old   []float64 // the one before
	work  []float64

	alpha, beta []float64 // the tridiagonal matrix; beta[i] joins rows i and i+1
	finished    bool      // there is no further vector: the result is exact
}

func newLanczos(g *Graph, e effort) *lanczos {
	n := g.Len()
	l := &lanczos{g: g, e: e, scale: make([]float64, n), first: make([]float64, n),
		v: make([]float64, n), old: make([]float64, n), work: make([]float64, n)}
	rng := sampler(4)
	norm := math.Sqrt(2 * float64(g.EdgeCount()))
	for i := range n {
		root := math.Sqrt(float64(g.Degree(i)))
		l.scale[i], l.first[i] = 1/root, root/norm
		l.v[i] = rng.Float64() - 0.5 // contains every eigenvector, almost surely
	}
	l.normalize(l.v)
	return l
}

// step adds a row to the tridiagonal matrix.
func (l *lanczos) step() {
	last := 0.0
	if len(l.beta) > 0 {
		last = l.beta[len(l.beta)-1]
	}
	floats.MulTo(l.work, l.v, l.scale)
	const block = 1 << 14
	n := len(l.v)
	l.e.each((n+block-1)/block, func(_, task int) { // old becomes M·v - last·old
		for i := task * block; i < min(n, (task+1)*block); i++ {
			sum := 0.0
			for _, w := range l.g.row(i) {
				sum += l.work[w]
			}
			l.old[i] = sum*l.scale[i] - last*l.old[i]
		}
	})
	alpha := floats.Dot(l.old, l.v)
	floats.AddScaled(l.old, -alpha, l.v)
	beta := l.normalize(l.old)
	l.v, l.old = l.old, l.v
	l.alpha, l.beta = append(l.alpha, alpha), append(l.beta, beta)
	l.finished = beta < 1e-12
}

// normalize scales x to length 1 and returns its former length. First it removes the component along the
// first eigenvector, which rounding errors bring back in each step.
func (l *lanczos) normalize(x []float64) float64 {
	floats.AddScaled(x, -floats.Dot(x, l.first), l.first)
	length := math.Sqrt(floats.Dot(x, x))
	if length > 0 {
		floats.Scale(1/length, x)
	}
	return length
}
