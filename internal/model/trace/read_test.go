package trace

import (
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"testing/iotest"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// floodTrace returns a golden trace of the simulator.
func floodTrace(t testing.TB) string {
	t.Helper()
	text, err := os.ReadFile("../../sim/testdata/flood.trace")
	require.NoError(t, err)
	return string(text)
}

func readTrace(in io.Reader) (records int, err error) {
	r, err := NewReader(in)
	if err != nil {
		return 0, err
	}
	for ; err == nil; records++ {
		_, err = r.Next()
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return records - 1, err
}

const (
	goodHeader = `{"format":"gossip-simulation-2","seed":7,"num_nodes":3,"topology":"line",` +
		`"protocol":"flood","params":{},"synchronous":false,"messages":1,"faults":0}` + "\n"
	goodStart = `{"t":0,"event":"published","node":1}
{"t":0,"event":"delivered","node":1,"message":1,"text":"m1","hop":0,"path":[1]}
{"t":0,"event":"sent","node":1,"peer":2,"packet":"relay","message":1,"hop":1}
`
)

// TestBadTraces checks what the reader refuses, and which line it names.
func TestBadTraces(t *testing.T) {
	header := func(old, with string) string { return strings.Replace(goodHeader, old, with, 1) }
	line := func(text string) string { return goodHeader + goodStart + text + "\n" }
	judged := func(fields string) string { return header(`"messages":1`, `"messages":1,"judged":{`+fields+`}`) }
	for name, c := range map[string]struct{ text, want string }{
		"unknown node lacks the value": {judged(`"missing":[{"node":4}]`), "unknown node 4"},
		"node lacks the value twice":   {judged(`"missing":[{"node":2},{"node":2}]`), "in ascending order"},
		"unknown node is paused":       {judged(`"faults":[{"paused":[0]}]`), "unknown node 0"},
		"judged packet without an ID": {judged("") +
			`{"t":1,"event":"sent","node":1,"peer":2,"packet":"relay"}` + "\n", "line 2: packet_id is missing"},
		"unknown sender with a peer": {judged("") +
			`{"t":1,"event":"delivered","node":1,"peer":2,"sender_unknown":true}` + "\n", "cannot have a peer"},
		"nothing": {"", "line 1: the file is empty"},
		"another file": {"# README\n",
			"line 1: invalid trace header: unsupported format \"\""},
		"another version": {header("-2", "-1"),
			`unsupported format "gossip-simulation-1"; this program reads gossip-simulation-2`},
		"no nodes":            {header(`"num_nodes":3`, `"num_nodes":0`), "num_nodes is 0"},
		"too many nodes":      {header(`"num_nodes":3`, `"num_nodes":99999999`), "num_nodes is 99999999"},
		"no protocol":         {header("flood", ""), "the topology or the protocol is missing"},
		"rounds without time": {header(`:false`, `:true`), "round_ns must be positive"},
		"negative messages":   {header(`"messages":1`, `"messages":-1`), "cannot be negative"},
		"header cut":          {goodHeader[:40], "line 1: the line is truncated"},
		"header twice": {strings.TrimSpace(goodHeader) + goodHeader,
			"line 1: invalid trace header"},
		"no end": {goodHeader + goodStart, "line 4: the trace is truncated after this line"},
		"cut in the middle": {(goodHeader + goodStart)[:len(goodHeader)+20],
			"line 2: the line is truncated"},
		"empty line": {line(""), "line 5: invalid trace record"},
		"not JSON": {line("hello"),
			"line 5: invalid trace record: invalid character 'h'"},
		"negative node": {line(`{"t":1,"event":"timer","node":-1}`), "invalid trace record"},
		"huge time": {line(`{"t":99999999999999999999,"event":"timer","node":1}`),
			"invalid trace record"},
		"back in time": {line(`{"t":5,"event":"timer","node":1}` + "\n" + `{"t":4,"event":"timer","node":1}`),
			"line 6: time goes backward, from 5 to 4 ns"},
		"negative time": {line(`{"t":-1,"event":"timer","node":1}`), "time goes backward, from 0 to -1 ns"},
		"unknown event": {line(`{"t":1,"event":"party","node":1}`), `unknown event "party"`},
		"no event":      {line(`{"t":1,"node":1}`), `unknown event ""`},
		"unknown node": {line(`{"t":1,"event":"timer","node":4}`),
			"line 5: unknown node 4: node IDs range from 1 to 3"},
		"no node":      {line(`{"t":1,"event":"timer"}`), "a node ID is missing or 0"},
		"unknown peer": {line(`{"t":1,"event":"link-up","node":1,"peer":9}`), "unknown node 9"},
		"unknown packet": {line(`{"t":1,"event":"sent","node":1,"peer":2,"packet":"bomb"}`),
			`unknown packet type "bomb"`},
		"unknown node on a path": {line(`{"t":1,"event":"delivered","node":1,"peer":2,"path":[4,2,1]}`),
			"unknown node 4"},
		"a part in a relay": {line(`{"t":1,"event":"sent","node":1,"peer":2,"packet":"relay","needed":2}`),
			"a packet of type relay cannot have a part"},
		"index of a part": {line(`{"t":1,"event":"sent","node":1,"peer":2,"packet":"relay","part":256,"needed":2}`),
			"part 256 with 2 needed: part must be 0 to 255, and needed 1 to 256"},
		"a user's kind with the name of a built-in one": {header(`"flood"`, `"mine","module":"example.com/lab"`) +
			`{"t":1,"event":"sent","node":1,"peer":2,"packet":"push","part":0,"needed":2}` + "\n",
			`the packet type "push" is from the module "example.com/lab"`},
		"no packet": {line(`{"t":1,"event":"sent","node":1,"peer":2}`), `unknown packet type ""`},
		"not ASCII": {line(`{"t":1,"event":"delivered","node":1,"message":2,"text":"ä"}`),
			"contains non-ASCII characters"},
		"control character": {line(`{"t":1,"event":"delivered","node":1,"message":2,"text":"` +
			"\x1b" + `[31m"}`),
			"invalid character"},
		"end for no reason": {line(`{"t":0,"event":"end","reason":"bored",` +
			`"records":3,"header_sha256":"","sha256":""}`),
			`unknown end reason "bored"`},
		"end elsewhere": {line(`{"t":1,"event":"end","reason":"quiet","records":3,"header_sha256":"` +
			hashOf([]byte(goodHeader)) + `","sha256":"` + hashOf([]byte(goodStart)) + `"}`),
			"the end record and the last event have different times"},
		"end of another kind": {line(`{"t":0,"event":"end","reason":7}`),
			"line 5: invalid end record"},
		"a record missing": {line(`{"t":0,"event":"end","reason":"quiet",` +
			`"records":4,"header_sha256":"","sha256":""}`),
			"counts 4 records, but the trace has 3"},
		"no hash of a header": {line(`{"t":0,"event":"end","reason":"quiet","records":3,"sha256":"00"}`),
			"line 5: the header was modified: hash mismatch"},
		"a record changed": {line(`{"t":0,"event":"end","reason":"quiet","records":3,"header_sha256":"` +
			hashOf([]byte(goodHeader)) + `","sha256":"00"}`),
			"the records were modified: hash mismatch"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := readTrace(strings.NewReader(c.text))
			require.ErrorContains(t, err, c.want)
			var bad *Error
			assert.ErrorAs(t, err, &bad)
			_, again := readTrace(iotest.OneByteReader(strings.NewReader(c.text)))
			assert.Equal(t, err.Error(), again.Error(), "whatever pieces it comes in")
		})
	}
}

func TestTraceBehindItsEnd(t *testing.T) {
	text := floodTrace(t)
	records, err := readTrace(strings.NewReader(text))
	require.NoError(t, err)
	assert.Equal(t, 41, records)
	_, err = readTrace(strings.NewReader(text + "\n"))
	require.ErrorContains(t, err, "line 44: unexpected data after the end record")
	half := strings.NewReader(text[:len(text)/2])
	_, err = readTrace(io.MultiReader(half, iotest.ErrReader(io.ErrNoProgress)))
	require.ErrorIs(t, err, io.ErrNoProgress)
	require.ErrorContains(t, err, "read the trace after line")
}

func TestTraceSavedOnWindows(t *testing.T) {
	text := floodTrace(t)
	records, err := readTrace(strings.NewReader("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")))
	require.NoError(t, err)
	assert.Equal(t, 41, records)
}

// TestChangedTraces: the reader notices changes that leave a valid trace, such as another seed or time.
func TestChangedTraces(t *testing.T) {
	text := floodTrace(t)
	for name, c := range map[string]struct{ old, with, want string }{
		"seed":     {`"seed":7`, `"seed":8`, "the header was modified"},
		"latency":  {`"latency":"5ms..20ms"`, `"latency":"5ms..21ms"`, "the header was modified"},
		"messages": {`"messages":1`, `"messages":2`, "the header was modified"},
		"a hop":    {`"hop":1`, `"hop":2`, "the records were modified"},
	} {
		t.Run(name, func(t *testing.T) {
			changed := strings.Replace(text, c.old, c.with, 1)
			require.NotEqual(t, text, changed)
			_, err := readTrace(strings.NewReader(changed))
			assert.ErrorContains(t, err, c.want)
			r, err := NewReader(strings.NewReader(changed))
			for err == nil {
				err = r.Skip()
			}
			assert.ErrorContains(t, err, c.want, "without a look at the records")
		})
	}
}

// TestTraceLinesHaveALimit checks that the reader stops at its limit.
func TestTraceLinesHaveALimit(t *testing.T) {
	long := strings.NewReader(strings.Repeat("1", maxTraceLine+1<<20))
	_, err := readTrace(io.MultiReader(strings.NewReader(goodHeader), long))
	require.ErrorContains(t, err, "line 2: the line is longer than 16777216 bytes")
	assert.Greater(t, long.Len(), 1<<19, "it stops reading")
}

// FuzzTrace reads any text: errors name their line, and records are valid.
func FuzzTrace(f *testing.F) {
	f.Add([]byte(goodHeader + goodStart))
	f.Add([]byte(floodTrace(f)))
	for _, record := range []string{
		`{"t":5,"event":"sent","node":1,"peer":2,"packet":"push","sum":1.5,"weight":0.5}`,
		`{"t":5,"event":"lost","node":1,"peer":2,"packet":"graft","messages":[],"values":[]}`,
	} {
		f.Add([]byte(goodHeader + record + "\n"))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := NewReader(strings.NewReader(string(text)))
		if err != nil {
			return
		}
		n := r.Header().NumNodes
		for {
			record, err := r.Next()
			if err != nil {
				var bad *Error
				if !errors.Is(err, io.EOF) && (!errors.As(err, &bad) || bad.Line < 1) {
					t.Fatalf("%v", err)
				}
				return
			}
			if record.Node < 1 || int(record.Node) > n || int(record.Peer) > n ||
				eventNames[record.Kind] == "" || record.Kind.hasPacket() && record.Packet == nil {
				t.Fatalf("%+v", record)
			}
		}
	})
}

// TestLongEveryByteCounts changes each byte of the records in turn, and cuts the trace after each byte.
func TestLongEveryByteCounts(t *testing.T) {
	testenv.Long(t)
	good := floodTrace(t)
	for i := range good {
		_, err := readTrace(strings.NewReader(good[:i]))
		require.Error(t, err, "cut behind %d bytes", i)
		if i < strings.Index(good, "\n") {
			continue // the hash covers the records
		}
		for _, other := range "0}]\"\n" {
			if changed := good[:i] + string(other) + good[i+1:]; changed != good {
				_, err := readTrace(strings.NewReader(changed))
				require.Error(t, err, "%q at byte %d", other, i)
			}
		}
	}
}
