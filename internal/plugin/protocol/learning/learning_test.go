package learning

import (
	"crypto/sha256"
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestSigmoid(t *testing.T) {
	for x := -59.9; x < 60; x += 0.037 {
		require.InEpsilon(t, 1/(1+math.Exp(-x)), sigmoid(x), 1e-14, x)
	}
	assert.Equal(t, []float64{0, 0.5, 1}, []float64{sigmoid(-1e300), sigmoid(0), sigmoid(1e300)})
}

func TestTrainingByHand(t *testing.T) {
	rows := &dataset.Table{Features: 1, Values: []float64{2, -1, 0}, Classes: []uint8{1, 0, 0}}
	m := newModel(1).trainedOn(rows, training{eta: 4, lambda: 0.1, batch: 2})
	// The first batch has the gradient (−0.5 × 2 + 0.5 × −1, 0), and the rate 4/2. The second has (0.1 × 3, 0.5),
	// and the rate 4/3.
	assert.InDeltaSlice(t, []float64{3 - 0.4, -2.0 / 3}, m.weights, 1e-12)
	assert.EqualValues(t, 3, m.age)
}

func TestMeansOfModels(t *testing.T) {
	young, old := &model{[]float64{8, 0}, 10}, &model{[]float64{0, 4}, 30}
	assert.Equal(t, &model{[]float64{2, 3}, 30}, merged(young, old))
	assert.Equal(t, old, merged(newModel(1), old), "a new node takes the model")
	assert.Equal(t, newModel(1), merged(newModel(1), newModel(1)))
	var plain average
	plain.add(young)
	plain.add(old)
	assert.Equal(t, &model{[]float64{4, 2}, 20}, plain.model())
}

// A fused multiply-add, or math.Exp, would change the last bits on some processors.
func TestTrainingGivesTheSameBitsEverywhere(t *testing.T) {
	data := dataset.Synthetic()
	a := newModel(data.Train.Features).trainedOn(&data.Train, training{eta: 1, lambda: 0.01, batch: 10})
	line, _ := body{model: merged(a, a.trainedOn(&data.Test, training{eta: 3, batch: 7}))}.AppendText(nil)
	assert.Equal(t, "6ea043d92dcbf298", fmt.Sprintf("%.8x", sha256.Sum256(line)))
}

func TestBodies(t *testing.T) {
	b := body{model: &model{[]float64{1, -2}, 41}, version: 7, hops: 3}
	const line = "41:7:3:AAAAAAAA8D8AAAAAAAAAwA=="
	assert.Equal(t, line, gossiptest.BodyText(b))
	assert.Equal(t, len(line), b.WireSize())
	parsed, err := Protocol.Packets[0].Parse([]byte(line))
	require.NoError(t, err)
	assert.Equal(t, b, parsed)
	assert.Equal(t, []float64{-1, 2}, b.Corrupted().(body).model.weights)
	for _, bad := range []string{"", "1:0:0:", "1:0:AAAAAAAA8D8=", "-1:0:0:AAAAAAAA8D8=", "1:0:0:AAAA",
		"1:0:0:AAAAAAAA8H8=", "1:0:0:AQAAAAAA+H8=", "9007199254740993:0:0:AAAAAAAA8D8="} {
		_, err := Protocol.Packets[0].Parse([]byte(bad))
		assert.Error(t, err, bad)
	}
}

func TestModelsThatDoNotFitAreIgnored(t *testing.T) {
	node := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, Protocol, ""), 2)
	receive := func(weights ...float64) float64 {
		p := gossip.Packet{Kind: gossiptest.KindOf(Protocol, modelKind),
			Control: &gossip.Control{Body: body{model: &model{weights, 100}}}}
		node.Do(gossip.Event{Kind: gossip.Receive, Peer: 2, Packet: &p})
		return node.Measurements()["learning_age"]
	}
	assert.Zero(t, receive(1, 2, 3), "it is for other data")
	assert.Zero(t, receive(1e300, 0))
	assert.EqualValues(t, 102, receive(1, 0))
}
