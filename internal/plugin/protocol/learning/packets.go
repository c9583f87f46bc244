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

// The packets. On the wire each has AGE:VERSION:HOPS:WEIGHTS after its verb, with the weights as little-endian
// IEEE 754 doubles in base64. So all their bits arrive, and the size does not depend on their values.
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
	model   *model
	version time.Duration // federated: identifies the global model
	hops    int           // federated: how often a result may be forwarded; 0: neither is the global model
}

const maxHops = 2 * gossip.MaxNodeID

const weightSize = 8 // bytes

func (b body) appendNumbers(line []byte) []byte {
	for _, number := range [...]int64{b.model.age, int64(b.version), int64(b.hops)} {
		line = append(strconv.AppendInt(line, number, 10), ':')
	}
	return line
}

func (b body) AppendText(line []byte) ([]byte, error) {
	raw := make([]byte, 0, weightSize*len(b.model.weights))
	for _, w := range b.model.weights {
		raw = binary.LittleEndian.AppendUint64(raw, math.Float64bits(w))
	}
	return base64.StdEncoding.AppendEncode(b.appendNumbers(line), raw), nil
}

// WireSize implements gossip.SizedBody.
func (b body) WireSize() int {
	var space [64]byte
	return len(b.appendNumbers(space[:0])) + base64.StdEncoding.EncodedLen(weightSize*len(b.model.weights))
}

// Corrupted implements gossip.ModelBody. The model with negated weights predicts the opposite class.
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
	for i, largest := range [...]int64{maxAge, math.MaxInt64, maxHops} {
		digits, rest, found := bytes.Cut(text, []byte(":"))
		number, err := strconv.ParseUint(string(digits), 10, 63)
		if !found || err != nil || int64(number) > largest {
			return errBody
		}
		numbers[i], text = int64(number), rest
	}
	raw, err := base64.StdEncoding.Strict().AppendDecode(nil, text)
	count := len(raw) / weightSize
	if err != nil || count < 1 || count > dataset.MaxFeatures+1 || len(raw) != count*weightSize {
		return errBody
	}
	m := &model{weights: make([]float64, count), age: numbers[0]}
	for i := range m.weights {
		m.weights[i] = math.Float64frombits(binary.LittleEndian.Uint64(raw[weightSize*i:]))
		if math.IsNaN(m.weights[i]) || math.IsInf(m.weights[i], 0) {
			return errBody
		}
	}
	*b = body{model: m, version: time.Duration(numbers[1]), hops: int(numbers[2])}
	return nil
}
