package learning

import (
	"math"
	"slices"

	"gossip/internal/core/dataset"
)

// model is a logistic regression. It never changes once it is made, so nodes and packets share it.
type model struct {
	weights []float64 // one for each feature, and then the bias
	age     int64     // the number of rows that it was trained on
}

// Bounds that training cannot reach. They keep sums of the models of faulty peers finite.
const (
	maxWeight = 1e100
	maxAge    = 1 << 53
)

func newModel(features int) *model { return &model{weights: make([]float64, features+1)} }

// merged returns the mean of two models, weighted by their ages. It has the larger age.
func merged(a, b *model) *model {
	if a.age+b.age == 0 {
		return a
	}
	m := &model{weights: make([]float64, len(a.weights)), age: max(a.age, b.age)}
	part := float64(b.age) / float64(a.age+b.age)
	for i, w := range a.weights {
		m.weights[i] = float64((1-part)*w) + float64(part*b.weights[i])
	}
	return m
}

// average sums models, for their plain mean in weights and age.
type average struct {
	weights []float64
	age     float64
	count   float64
}

func (a *average) add(m *model) {
	if a.count == 0 {
		a.weights = make([]float64, len(m.weights))
	}
	for i, w := range m.weights {
		a.weights[i] += w
	}
	a.age += float64(m.age)
	a.count++
}

// model returns the mean. It takes the memory of the sum.
func (a *average) model() *model {
	for i := range a.weights {
		a.weights[i] /= a.count
	}
	return &model{weights: a.weights, age: min(int64(math.Round(a.age/a.count)), maxAge)}
}

// training holds the parameters of the gradient descent.
type training struct {
	eta, lambda float64
	batch       int
}

// trainedOn returns the model after one pass over the rows. Each batch adds its size to the age t, and subtracts
// eta/t times the sum of (σ(w·x) − y) x + lambda w over its rows from the weights w.
func (m *model) trainedOn(rows *dataset.Table, t training) *model {
	if rows.Len() == 0 {
		return m
	}
	next := &model{weights: slices.Clone(m.weights), age: m.age}
	gradient, bias := make([]float64, len(m.weights)), len(m.weights)-1
	for begin := 0; begin < rows.Len(); begin += t.batch {
		size := min(t.batch, rows.Len()-begin)
		clear(gradient)
		for i := begin; i < begin+size; i++ {
			row := rows.Row(i)
			miss := sigmoid(next.score(row)) - float64(rows.Classes[i])
			for k, x := range row {
				gradient[k] += float64(miss * x)
			}
			gradient[bias] += miss
		}
		next.age = min(next.age+int64(size), maxAge)
		rate, decay := t.eta/float64(next.age), t.lambda*float64(size)
		for k, w := range next.weights {
			next.weights[k] = w - float64(rate*(gradient[k]+float64(decay*w)))
		}
	}
	return next
}

// score returns w·x plus the bias. Four sums run in parallel, because each addition waits for the one before.
func (m *model) score(row []float64) float64 {
	w := m.weights[:len(row)]
	a, b, c, d := m.weights[len(row)], 0.0, 0.0, 0.0
	for ; len(row) >= 4 && len(w) >= 4; row, w = row[4:], w[4:] {
		a += float64(w[0] * row[0])
		b += float64(w[1] * row[1])
		c += float64(w[2] * row[2])
		d += float64(w[3] * row[3])
	}
	for k, x := range row {
		a += float64(w[k] * x)
	}
	return a + b + c + d
}

// errorOn returns the fraction of the rows whose class the model predicts wrongly. A tie predicts class 0.
func (m *model) errorOn(rows *dataset.Table) float64 {
	wrong := 0
	for i, class := range rows.Classes {
		if m.score(rows.Row(i)) > 0 != (class == 1) {
			wrong++
		}
	}
	return float64(wrong) / float64(rows.Len())
}

// sigmoid returns 1 / (1 + e^-x).
func sigmoid(x float64) float64 {
	small := expNegative(math.Abs(x))
	if x < 0 {
		return small / (1 + small)
	}
	return 1 / (1 + small)
}

// expNegative returns e^-x for x ≥ 0, with a relative error below 1e-14, or 0 where that is below 1e-26. math.Exp
// has assembly code whose last bits differ between processors.
func expNegative(x float64) float64 {
	const cutoff, terms = 60, 13
	if x > cutoff {
		return 0
	}
	halvings := math.Round(x / math.Ln2)
	rest := float64(halvings*math.Ln2) - x // at most 0.35 from 0, where the Taylor series converges fast
	sum := 1.0
	for k := float64(terms); k > 0; k-- {
		sum = 1 + float64(sum*rest)/k
	}
	return math.Ldexp(sum, -int(halvings))
}
