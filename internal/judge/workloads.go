package judge

import (
	"crypto/sha256"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/tidwall/gjson"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
	"gossip/internal/judge/service"
	"gossip/internal/judge/verdict"
)

// workload is a row of the table of workloads.
type workload struct {
	name          string
	sendsTopology bool
	write         *call

	// read is the call for the final reads, and for about half of the operations. It is nil if there are no reads.
	read *call

	// drawArgument draws the argument of a write. If ok is false, the whole operation is drawn again. If
	// drawArgument is nil, the arguments are 0, 1, 2 and so on.
	drawArgument func(*rand.Rand) (argument int, ok bool)

	judge func(*history.History) verdict.Verdict
}

// call is a type of request, and the shape of its reply.
type call struct {
	name string // the type of the request; the type of the reply is name + "_ok"

	// argument returns the JSON field that carries the argument of a request. It is nil if there is no argument.
	argument func(*history.History, int) string

	result string // the name of the reply's field with the result; "" if there is no result
	shape  shape  // the JSON type of the result

	// record stores the result in the operation. It is nil if there is no result.
	record func(*history.History, *history.Operation, gjson.Result)
}

// shape is the JSON type that a result must have.
type shape uint8

const (
	anything shape = iota
	list           // an array, or null, which is how Go encodes a nil slice
	integer
)

func workloads() []*workload {
	add := &call{name: "add", argument: func(_ *history.History, delta int) string {
		return `"delta":` + strconv.Itoa(delta)
	}}
	readCounter := &call{name: "read", result: "value", shape: integer, record: recordCount}

	return []*workload{
		{
			name:          "broadcast",
			sendsTopology: true,
			write:         &call{name: "broadcast", argument: valueField("message")},
			read:          &call{name: "read", result: "messages", shape: list, record: recordValues},
			judge:         verdict.Set,
		},
		{
			name:  "g-set",
			write: &call{name: "add", argument: valueField("element")},
			read:  &call{name: "read", result: "value", shape: list, record: recordValues},
			judge: verdict.Set,
		},
		{name: "g-counter", write: add, read: readCounter, drawArgument: deltasFrom(0), judge: verdict.Counter},
		{name: "pn-counter", write: add, read: readCounter, drawArgument: deltasFrom(-5), judge: verdict.Counter},
		{
			name:  "echo",
			write: &call{name: "echo", argument: echoField, result: "echo", record: recordEcho},
			judge: verdict.Echo,
		},
		{
			name:  "unique-ids",
			write: &call{name: "generate", result: "id", record: recordID},
			judge: verdict.UniqueIDs,
		},
	}
}

// Workloads returns the names of all workloads.
func Workloads() (names []string) {
	for _, w := range workloads() {
		names = append(names, w.name)
	}
	return names
}

// CheckWorkload returns an error if there is no workload with the given name.
func CheckWorkload(name string) error {
	_, err := lookupWorkload(name)
	return err
}

func lookupWorkload(name string) (*workload, error) {
	for _, w := range workloads() {
		if text.SameName(w.name, name) {
			return w, nil
		}
	}

	onlyInMaelstrom := []string{"kafka", "txn-rw-register", "txn-list-append", "lin-kv"}
	if slices.ContainsFunc(onlyInMaelstrom, func(other string) bool { return text.SameName(other, name) }) {
		return nil, problem.Usagef("the workload %s needs Maelstrom: gossip judges no logs, transactions or "+
			"linearizable stores", name).WithHint("run it with maelstrom test, from " +
			"https://github.com/jepsen-io/maelstrom\nour workloads are " + text.And(Workloads()))
	}

	hint := text.Suggest(name, Workloads(), "the workloads are "+text.And(Workloads()))
	return nil, problem.Usagef("unknown workload %q", name).WithHint(hint)
}

// hasValues reports whether clients submit values that reads return as a list, as in broadcast and g-set.
func (w *workload) hasValues() bool { return w.read != nil && w.read.shape == list }

// deltasFrom returns a function for workload.drawArgument. It draws deltas from -5 to 4 as Maelstrom does, and rejects
// those below lowest.
func deltasFrom(lowest int) func(*rand.Rand) (int, bool) {
	return func(random *rand.Rand) (int, bool) {
		delta := random.IntN(10) - 5
		return delta, delta >= lowest
	}
}

// valueField returns a function for call.argument that puts the value with a given index into the named field.
func valueField(name string) func(*history.History, int) string {
	return func(h *history.History, index int) string {
		return `"` + name + `":` + strconv.FormatInt(h.Value(index), 10)
	}
}

func echoField(_ *history.History, argument int) string {
	return `"echo":` + strconv.Quote(verdict.EchoText(argument))
}

// recordValues classifies each entry of a read as a submitted value, an invented value or a duplicate.
func recordValues(h *history.History, op *history.Operation, result gjson.Result) {
	if !result.IsArray() { // null, which stands for an empty list
		return
	}

	var indexes, repeated []int32
	isSeen := make([]bool, len(h.Adds)) // by the index of the value
	result.ForEach(func(_, entry gjson.Result) bool {
		describe := func() string { return excerpt(entry.Raw, shortExcerptLength) }
		value, err := strconv.ParseInt(entry.Raw, 10, 64)
		isSubmitted := err == nil && h.FirstValue <= value && value < h.Value(len(h.Adds))
		index := value - h.FirstValue

		switch {
		case !isSubmitted:
			op.Invented.Add(describe)
		case isSeen[index]:
			op.Duplicated.Add(describe)
			repeated = append(repeated, int32(index))
		default:
			isSeen[index] = true
			indexes = append(indexes, int32(index))
		}
		return true
	})
	op.Values = history.NewSet(indexes...)
	op.Repeated = history.NewSet(repeated...)
}

func recordCount(_ *history.History, op *history.Operation, result gjson.Result) {
	op.Count = result.Int()
}

// recordEcho stores the reply only if it differs from the request.
func recordEcho(_ *history.History, op *history.Operation, result gjson.Result) {
	if result.Type != gjson.String || result.Str != verdict.EchoText(op.Argument) {
		op.Reply = excerpt(result.Raw, shortExcerptLength)
	}
}

func recordID(_ *history.History, op *history.Operation, result gjson.Result) {
	canonical := service.Canonical([]byte(result.Raw))
	digest := sha256.Sum256([]byte(canonical))
	op.Digest = string(digest[:])
	op.Reply = excerpt(result.Raw, shortExcerptLength)
}
