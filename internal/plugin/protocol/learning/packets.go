package learning

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"math"
	"strconv"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// The packets of learning. On the wire, each has AGE:VERSION:HOPS:WEIGHTS after its verb. The weights are little-endian
// IEEE 754 doubles in base64, so they arrive exactly, and the size of a packet does not depend on their values.
var (
	modelKind  = newKind("model", "/MODEL")   // the sender's model, for merging
	globalKind = newKind("global", "/GLOBAL") // federated: the model of the server
	resultKind = newKind("result", "/RESULT") // federated: the global model after a node has trained it
)

func newKind(name, verb string) *protocol.Kind {
	return &protocol.Kind{Name: name, Verb: verb, Body: body{}}
}

// body is the content of all three kinds.
type body struct {
	model *model

	// Only federated learning uses the remaining fields.
	version time.Duration // the version of the global model

	// hops limits the forwarding of results. In a result, hops is the number of times that the result may still be
	// forwarded. In a global model, hops is the initial value for the results that nodes train from the model. A global
	// model with hops 0 means that the server reaches all nodes itself, so nodes forward neither the model nor results.
	hops int
}

// maxHops bounds body.hops: twice the number of nodes in the largest possible network.
const maxHops = 2 * gossip.MaxNodeID

const weightSize = 8 // bytes

// appendNumbers appends "AGE:VERSION:HOPS:".
func (b body) appendNumbers(line []byte) []byte {
	for _, number := range [...]int64{b.model.age, int64(b.version), int64(b.hops)} {
		line = strconv.AppendInt(line, number, 10)
		line = append(line, ':')
	}
	return line
}

func (b body) AppendText(line []byte) ([]byte, error) {
	raw := make([]byte, 0, weightSize*len(b.model.weights))
	for _, w := range b.model.weights {
		raw = binary.LittleEndian.AppendUint64(raw, math.Float64bits(w))
	}

	line = b.appendNumbers(line)
	return base64.StdEncoding.AppendEncode(line, raw), nil
}

// WireSize implements gossip.SizedBody.
func (b body) WireSize() int {
	var space [64]byte
	numbers := b.appendNumbers(space[:0])
	return len(numbers) + base64.StdEncoding.EncodedLen(weightSize*len(b.model.weights))
}

// Corrupted implements gossip.ModelBody. It negates the weights, so that the model predicts the opposite class.
func (b body) Corrupted() any {
	negated := &model{weights: make([]float64, len(b.model.weights)), age: b.model.age}
	for i, w := range b.model.weights {
		negated.weights[i] = -w
	}
	b.model = negated
	return b
}

var errBody = errors.New("expected AGE:VERSION:HOPS:WEIGHTS, with up to 10,001 finite doubles in base64")

func (b *body) UnmarshalText(text []byte) error {
	var numbers [3]int64
	limits := [...]int64{maxAge, math.MaxInt64, maxHops} // for AGE, VERSION and HOPS
	for i, largest := range limits {
		digits, rest, found := bytes.Cut(text, []byte(":"))
		number, err := strconv.ParseUint(string(digits), 10, 63) // 63 bits, so that the number fits into an int64
		if !found || err != nil || int64(number) > largest {
			return errBody
		}
		numbers[i] = int64(number)
		text = rest
	}
	age, version, hops := numbers[0], numbers[1], numbers[2]

	weights, err := parseWeights(text)
	if err != nil {
		return err
	}
	*b = body{model: &model{weights: weights, age: age}, version: time.Duration(version), hops: int(hops)}
	return nil
}

// parseWeights decodes the WEIGHTS of a body.
func parseWeights(text []byte) ([]float64, error) {
	raw, err := base64.StdEncoding.Strict().AppendDecode(nil, text)
	if err != nil || len(raw)%weightSize != 0 {
		return nil, errBody
	}
	count := len(raw) / weightSize
	if count < 1 || count > dataset.MaxFeatures+1 { // one weight for each feature, and the bias
		return nil, errBody
	}

	weights := make([]float64, count)
	for i := range weights {
		w := math.Float64frombits(binary.LittleEndian.Uint64(raw[weightSize*i:]))
		if math.IsNaN(w) || math.IsInf(w, 0) {
			return nil, errBody
		}
		weights[i] = w
	}
	return weights, nil
}
