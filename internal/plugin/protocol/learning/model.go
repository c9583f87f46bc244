package learning

import (
	"math"
	"slices"

	"gossip/internal/core/dataset"
)

// This file converts each product to float64 before it adds the product to anything. The conversion prevents a fused
// multiply-add, which would change the last bits on some processors.

// model is a logistic regression. It never changes once it is made, so nodes and packets share it.
type model struct {
	weights []float64 // one for each feature, and then the bias
	age     int64     // the number of rows that the model was trained on
}

// Training never reaches these bounds. They keep sums finite when faulty peers send extreme models.
const (
	maxWeight = 1e100
	maxAge    = 1 << 53
)

func newModel(features int) *model { return &model{weights: make([]float64, features+1)} }

// merged returns the mean of two models, weighted by their ages. The result has the larger of the two ages.
func merged(a, b *model) *model {
	if a.age+b.age == 0 {
		return a
	}

	m := &model{weights: make([]float64, len(a.weights)), age: max(a.age, b.age)}
	shareOfB := float64(b.age) / float64(a.age+b.age)
	for i, w := range a.weights {
		m.weights[i] = float64((1-shareOfB)*w) + float64(shareOfB*b.weights[i])
	}
	return m
}

// average accumulates models, to compute the unweighted mean of their weights and of their ages.
type average struct {
	weights []float64 // the sums of the models' weights
	age     float64   // the sum of the models' ages
	count   float64   // the number of models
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

// model returns the mean of the models. The result takes over the memory of a.weights, so a must be reset afterward.
func (a *average) model() *model {
	for i := range a.weights {
		a.weights[i] /= a.count
	}
	meanAge := int64(math.Round(a.age / a.count))
	return &model{weights: a.weights, age: min(meanAge, maxAge)}
}

// training holds the parameters of the gradient descent.
type training struct {
	eta, lambda float64 // the learning rate, and the strength of the L2 regularization
	batch       int     // the number of rows in each step
}

// trainedOn returns the model after one pass over the rows. Each batch first adds its size to the age, and then updates
// the weights w. The sum is over the rows x of the batch, y is the class of a row, and σ is the sigmoid:
//
//	w ← w − eta/age × Σ ((σ(w·x) − y) x + lambda w)
func (m *model) trainedOn(rows *dataset.Table, t training) *model {
	if rows.Len() == 0 {
		return m
	}

	next := &model{weights: slices.Clone(m.weights), age: m.age}
	gradient := make([]float64, len(m.weights))
	bias := len(m.weights) - 1 // the index of the bias among the weights
	for begin := 0; begin < rows.Len(); begin += t.batch {
		size := min(t.batch, rows.Len()-begin)
		clear(gradient)
		for i := begin; i < begin+size; i++ {
			row := rows.Row(i)
			residual := sigmoid(next.score(row)) - float64(rows.Classes[i])
			for k, x := range row {
				gradient[k] += float64(residual * x)
			}
			gradient[bias] += residual
		}

		next.age = min(next.age+int64(size), maxAge)
		rate := t.eta / float64(next.age)
		decay := t.lambda * float64(size) // the sum has the term lambda w once for each row
		for k, w := range next.weights {
			regularized := gradient[k] + float64(decay*w)
			next.weights[k] = w - float64(rate*regularized)
		}
	}
	return next
}

// score returns w·x plus the bias, where x is the row. It keeps four independent sums, which the processor can compute
// in parallel. With a single sum, each addition would wait for the previous one.
func (m *model) score(row []float64) float64 {
	w := m.weights[:len(row)]
	a := m.weights[len(row)] // the first sum starts with the bias
	var b, c, d float64

	// row and w have the same length. Testing both lets the compiler omit the bounds checks.
	for ; len(row) >= 4 && len(w) >= 4; row, w = row[4:], w[4:] {
		a += float64(w[0] * row[0])
		b += float64(w[1] * row[1])
		c += float64(w[2] * row[2])
		d += float64(w[3] * row[3])
	}

	for k, x := range row { // up to three features remain
		a += float64(w[k] * x)
	}
	return a + b + c + d
}

// errorOn returns the fraction of the rows whose class the model predicts wrongly. A tie predicts class 0.
func (m *model) errorOn(rows *dataset.Table) float64 {
	wrong := 0
	for i, class := range rows.Classes {
		predictsOne := m.score(rows.Row(i)) > 0
		if predictsOne != (class == 1) {
			wrong++
		}
	}
	return float64(wrong) / float64(rows.Len())
}

// sigmoid returns 1 / (1 + e^-x). For a negative x it computes the equal e^x / (1 + e^x), so that the exponent is never
// positive.
func sigmoid(x float64) float64 {
	small := expNegative(math.Abs(x))
	if x < 0 {
		return small / (1 + small)
	}
	return 1 / (1 + small)
}

// expNegative returns e^-x for x ≥ 0, with a relative error below 1e-14. It returns 0 for x above 60, where e^-x is
// below 1e-26. It replaces math.Exp, whose assembly code gives results that differ between processors in the last bits.
func expNegative(x float64) float64 {
	const cutoff, terms = 60, 13
	if x > cutoff {
		return 0
	}

	// e^-x = e^rest / 2^halvings. The rest is within ±0.35, where the Taylor series converges fast.
	halvings := math.Round(x / math.Ln2)
	rest := float64(halvings*math.Ln2) - x

	// The Taylor series of e^rest, in Horner's form: 1 + rest/1 × (1 + rest/2 × (1 + …)).
	sum := 1.0
	for k := float64(terms); k > 0; k-- {
		sum = 1 + float64(sum*rest)/k
	}
	return math.Ldexp(sum, -int(halvings))
}
