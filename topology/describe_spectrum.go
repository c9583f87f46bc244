package topology

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"

	"gossip/internal/base/parallel"
)

// spectralGap measures 1 - λ by Lanczos's method. Here λ is the second largest eigenvalue of M = D^(-1/2) A D^(-1/2),
// where A is the adjacency matrix and D is the diagonal matrix of the degrees. The largest eigenvalue of M is 1, and
// its eigenvector is known. The method projects that eigenvector out, so that λ becomes the largest eigenvalue. It
// approaches λ from below, so an unfinished result is an upper bound on the gap.
func spectralGap(g *Graph, components int, e effort) Figure {
	if components > 1 {
		return Figure{Exact: true, How: "the graph is disconnected"}
	}

	// A Lanczos step makes about ten passes over vectors of length n, and one over both ends of every edge.
	n := float64(g.Len())
	stepCost := 10*n + 2*float64(g.EdgeCount())

	// Check for convergence after 8 steps, and then whenever the number of steps has grown by a quarter.
	l := newLanczos(g, e)
	for nextCheck := 8; ; nextCheck += 1 + nextCheck/4 {
		for l.steps() < nextCheck && !l.finished {
			l.step()
		}

		const relativeTolerance, absoluteTolerance = 1e-7, 1e-13
		value, residual := largestEigenvalue(l.alpha, l.beta)
		gap := 1 - value
		hasConverged := l.finished || residual <= relativeTolerance*gap || residual <= absoluteTolerance
		if hasConverged {
			return Figure{Value: gap, Exact: true}
		}

		steps := float64(l.steps())
		tooManySteps := steps > 8*n+100 || steps > 1e6 // these limits apply at any effort
		costSoFar := steps * stepCost
		costAtNextCheck := costSoFar * 5 / 4
		if tooManySteps || !e.affords(costAtNextCheck, 3*billion) {
			how := fmt.Sprintf("at most this value: the Lanczos method did not converge in %.0f steps, residual %.1g",
				steps, residual)
			return Figure{Value: gap, How: how}
		}
	}
}

// largestEigenvalue returns the largest eigenvalue of a symmetric tridiagonal matrix. The diagonal is alpha, and
// beta[i] is the entry between the rows i and i+1. The last beta is outside the matrix: it joins the last row to the
// row that the next Lanczos step would add.
//
// The residual bounds the error: the full matrix M has an eigenvalue within that distance of value. The residual is the
// last beta times the last component of the eigenvector (B. Parlett, The Symmetric Eigenvalue Problem, 1980, section
// 13.2).
func largestEigenvalue(alpha, beta []float64) (value, residual float64) {
	// Every diagonal entry is a lower bound on the eigenvalue, and Gershgorin's circles give an upper bound.
	n := len(alpha)
	low, high := math.Inf(-1), math.Inf(-1)
	for i, a := range alpha {
		radius := 0.0
		if i > 0 {
			radius += beta[i-1]
		}
		if i < n-1 {
			radius += beta[i]
		}
		low = max(low, a)
		high = max(high, a+radius)
	}

	// Bisect until no floating-point number is left between the bounds.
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

// exceeds reports whether x is above all eigenvalues of the tridiagonal matrix T. That is the case if every pivot of
// T - x·I is negative (Sylvester's law of inertia).
func exceeds(x float64, alpha, beta []float64) bool {
	pivot := alpha[0] - x
	for i := 1; i < len(alpha) && pivot < 0; i++ {
		pivot = alpha[i] - x - beta[i-1]*beta[i-1]/pivot
	}
	return pivot < 0
}

// lastComponent returns the absolute value of the last component of the normalized eigenvector for the
// eigenvalue x. It sets that component to 1, solves the rows of the matrix from the last one up for the other
// components, and divides by the length of the resulting vector.
func lastComponent(x float64, alpha, beta []float64) float64 {
	current, below := 1.0, 0.0 // the components i and i+1
	length := 1.0
	for i := len(alpha) - 1; i > 0; i-- {
		above := ((x-alpha[i])*current - beta[i]*below) / beta[i-1]
		current, below = above, current
		length = math.Hypot(length, current)
	}
	return 1 / length
}

// lanczos builds a tridiagonal matrix, one row per step, whose largest eigenvalue converges to the second largest
// eigenvalue of M = D^(-1/2) A D^(-1/2). For this it keeps all its vectors orthogonal to the principal eigenvector of
// M (C. Lanczos, J. Res. Natl. Bur. Stand. 45, 1950).
//
// To save memory, the vectors are not reorthogonalized against each other. As a result, eigenvalues may be repeated,
// but every eigenvalue that appears is one of M (C. Paige, 1971).
type lanczos struct {
	g *Graph
	e effort

	scale     []float64 // 1/sqrt(degree) of each node, which is the diagonal of D^(-1/2)
	principal []float64 // the eigenvector of M for the eigenvalue 1: sqrt(degree), normalized
	v         []float64 // the current Lanczos vector
	previous  []float64 // the previous Lanczos vector
	scaled    []float64 // the buffer in which step computes D^(-1/2)·v

	alpha, beta []float64 // the tridiagonal matrix: alpha is the diagonal, and beta[i] joins rows i and i+1
	finished    bool      // there is no further vector: the result is exact
}

func newLanczos(g *Graph, e effort) *lanczos {
	n := g.Len()
	l := &lanczos{
		g:         g,
		e:         e,
		scale:     make([]float64, n),
		principal: make([]float64, n),
		v:         make([]float64, n),
		previous:  make([]float64, n),
		scaled:    make([]float64, n),
	}

	rng := sampler(spectrumStream)
	norm := math.Sqrt(2 * float64(g.EdgeCount()))
	for i := range n {
		root := math.Sqrt(float64(g.Degree(i)))
		l.scale[i] = 1 / root
		l.principal[i] = root / norm
		l.v[i] = rng.Float64() - 0.5 // a random vector almost surely has a component along every eigenvector
	}
	l.normalize(l.v)
	return l
}

// steps returns the number of steps so far, which is the size of the tridiagonal matrix.
func (l *lanczos) steps() int { return len(l.alpha) }

// step adds a row to the tridiagonal matrix.
func (l *lanczos) step() {
	lastBeta := 0.0
	if len(l.beta) > 0 {
		lastBeta = l.beta[len(l.beta)-1]
	}

	// Compute next = M·v - lastBeta·previous, in parallel blocks of rows. The result overwrites previous.
	next := l.previous
	floats.MulTo(l.scaled, l.v, l.scale)
	const blockSize = 1 << 14
	n := len(l.v)
	blocks := (n + blockSize - 1) / blockSize
	parallel.Tasks(l.e.workers, blocks, func(_, block int) {
		begin := block * blockSize
		end := min(n, begin+blockSize)
		for i := begin; i < end; i++ {
			sum := 0.0
			for _, w := range l.g.row(i) {
				sum += l.scaled[w]
			}
			next[i] = sum*l.scale[i] - lastBeta*l.previous[i]
		}
	})

	// Make next orthogonal to v, and normalize it.
	alpha := floats.Dot(next, l.v)
	floats.AddScaled(next, -alpha, l.v)
	beta := l.normalize(next)
	l.previous = l.v
	l.v = next

	l.alpha = append(l.alpha, alpha)
	l.beta = append(l.beta, beta)
	l.finished = beta < 1e-12
}

// normalize first removes from x its component along the principal eigenvector, which rounding errors bring back in
// each step. Then it scales x to length 1, and returns the length that x had before the scaling.
func (l *lanczos) normalize(x []float64) float64 {
	floats.AddScaled(x, -floats.Dot(x, l.principal), l.principal)
	length := math.Sqrt(floats.Dot(x, x))
	if length > 0 {
		floats.Scale(1/length, x)
	}
	return length
}
