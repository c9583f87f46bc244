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
	read          *call // nil if there is none; otherwise half of the operations, and the final reads
	// drawArgument returns the argument of a write. If ok is false, the operation is drawn again. It is nil if
	// the writes are numbered.
	drawArgument func(*rand.Rand) (argument int, ok bool)
	judge        func(*history.History) verdict.Verdict
}

// call is a type of request, and the shape of its reply.
type call struct {
	name string // the type of the request; that of the reply ends in _ok
	// argument returns the field with the argument. It may be nil.
	argument func(*history.History, int) string
	result   string // the field of the reply with the result; "" if it has none
	shape    shape  // of the result
	// record stores the result in the operation. It may be nil.
	record func(*history.History, *history.Operation, gjson.Result)
}

// shape is what JSON a result must be.
type shape uint8

const (
	anything shape = iota
	list           // or null, which is how Go encodes a nil slice
	integer
)

func workloads() []*workload {
	add := &call{name: "add", argument: func(_ *history.History, delta int) string {
		return `"delta":` + strconv.Itoa(delta)
	}}
	readCounter := &call{name: "read", result: "value", shape: integer, record: recordCount}
	return []*workload{
		{name: "broadcast", sendsTopology: true, judge: verdict.Set,
			write: &call{name: "broadcast", argument: valueField("message")},
			read:  &call{name: "read", result: "messages", shape: list, record: recordValues}},
		{name: "g-set", judge: verdict.Set,
			write: &call{name: "add", argument: valueField("element")},
			read:  &call{name: "read", result: "value", shape: list, record: recordValues}},
		{name: "g-counter", write: add, read: readCounter, drawArgument: deltasFrom(0), judge: verdict.Counter},
		{name: "pn-counter", write: add, read: readCounter, drawArgument: deltasFrom(-5), judge: verdict.Counter},
		{name: "echo", judge: verdict.Echo,
			write: &call{name: "echo", argument: echoField, result: "echo", record: recordEcho}},
		{name: "unique-ids", judge: verdict.UniqueIDs,
			write: &call{name: "generate", result: "id", record: recordID}},
	}
}

// Workloads returns the names of all workloads.
func Workloads() (names []string) {
	for _, w := range workloads() {
		names = append(names, w.name)
	}
	return names
}

// CheckWorkload refuses a name that is not that of a workload.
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
	isOther := func(other string) bool { return text.SameName(other, name) }
	if slices.ContainsFunc([]string{"kafka", "txn-rw-register", "txn-list-append", "lin-kv"}, isOther) {
		return nil, problem.Usagef("the workload %s needs Maelstrom: gossip judges no logs, transactions or "+
			"linearizable stores", name).WithHint("run it with maelstrom test, from " +
			"https://github.com/jepsen-io/maelstrom\nour workloads are " + text.And(Workloads()))
	}
	hint := "the workloads are " + text.And(Workloads())
	if near := text.Nearest(name, Workloads()); len(near) > 0 {
		hint = "did you mean " + text.Or(near) + "?"
	}
	return nil, problem.Usagef("unknown workload %q", name).WithHint(hint)
}

func (w *workload) hasValues() bool { return w.read != nil && w.read.shape == list }

// deltasFrom draws deltas from -5 to 4 as Maelstrom does, and rejects those below lowest.
func deltasFrom(lowest int) func(*rand.Rand) (int, bool) {
	return func(random *rand.Rand) (int, bool) {
		delta := random.IntN(10) - 5
		return delta, delta >= lowest
	}
}

func valueField(name string) func(*history.History, int) string {
	return func(h *history.History, index int) string {
		return `"` + name + `":` + strconv.FormatInt(h.Value(index), 10)
	}
}

func echoField(_ *history.History, argument int) string {
	return `"echo":` + strconv.Quote(verdict.EchoText(argument))
}

// recordValues sorts the entries of a read into values that clients have submitted, and invented ones.
func recordValues(h *history.History, op *history.Operation, result gjson.Result) {
	if !result.IsArray() {
		return
	}
	var indexes []int32
	has := make([]bool, len(h.Adds))
	result.ForEach(func(_, entry gjson.Result) bool {
		write := func() string { return excerpt(entry.Raw, 40) }
		switch value, err := strconv.ParseInt(entry.Raw, 10, 64); {
		case err != nil || value < h.FirstValue || value >= h.Value(len(has)):
			op.Invented.Add(write)
		case has[value-h.FirstValue]:
			op.Duplicated.Add(write)
		default:
			has[value-h.FirstValue], indexes = true, append(indexes, int32(value-h.FirstValue))
		}
		return true
	})
	op.Values = history.NewSet(indexes...)
}

func recordCount(_ *history.History, op *history.Operation, result gjson.Result) {
	op.Count = result.Int()
}

func recordEcho(_ *history.History, op *history.Operation, result gjson.Result) {
	if result.Type != gjson.String || result.Str != verdict.EchoText(op.Argument) {
		op.Reply = excerpt(result.Raw, 40)
	}
}

func recordID(_ *history.History, op *history.Operation, result gjson.Result) {
	digest := sha256.Sum256([]byte(service.Canonical([]byte(result.Raw))))
	op.Digest, op.Reply = string(digest[:]), excerpt(result.Raw, 40)
}
