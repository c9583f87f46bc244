package verdict

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/history"
)

// script builds a history. Its times are in ms, and each operation takes 2 ms.
type script struct{ history.History }

func (s *script) do(node, at int, kind string, outcome history.Outcome) *history.Operation {
	began := time.Duration(at) * time.Millisecond
	op := &history.Operation{Node: node, Type: kind, BeganAt: began, EndedAt: began + 2*time.Millisecond,
		Outcome: outcome}
	s.Operations = append(s.Operations, op)
	return op
}

func (s *script) add(node, at int, outcome history.Outcome) {
	s.Adds = append(s.Adds, s.do(node, at, "add", outcome))
}

func (s *script) read(node, at int, purpose history.Purpose, indexes ...int32) *history.Operation {
	op := s.do(node, at, "read", history.OK)
	op.Purpose, op.Values = purpose, history.NewSet(indexes...)
	return op
}

func TestStableLatency(t *testing.T) {
	var s script
	s.add(1, 0, history.OK)        // known at 2
	s.add(1, 10, history.TimedOut) // known at 22, by a read
	s.read(1, 20, history.Workload, 0, 1)
	s.add(2, 30, history.OK)       // no read lacks it after 32
	s.add(2, 35, history.TimedOut) // never known
	s.read(2, 50, history.Workload, 1, 2)
	s.read(3, 102, history.Workload, 0, 2)
	s.read(3, 500, history.Probe)
	s.read(1, 1000, history.FinalRead, 0, 1, 2)
	s.read(3, 1000, history.FinalRead, 0, 1, 2)
	v := Set(&s.History)
	assert.Empty(t, v.Problems)
	assert.Equal(t, &Values{Attempted: 4, Acknowledged: 2, Known: 3, Stable: 3}, v.Values)
	assert.Equal(t, &Latency{Min: 0, Median: 48, P95: 80, P99: 80, Max: 80}, v.Latency)
	assert.Equal(t, 1, v.Slowest)
	assert.Equal(t, Operations{Total: 9, OK: 7, TimedOut: 2}, v.Operations)
}

func TestOnlyAValueThatNeverLeftIsExcused(t *testing.T) {
	for name, tt := range map[string]struct {
		change    func(*script)
		isExcused bool
	}{
		"it never left": {func(*script) {}, true},
		"its copy was dropped": {func(s *script) {
			s.Packets = []history.Packet{{From: 1, To: 2, EndedAt: 1, Cause: 1, NamedValues: history.NewSet(1)}}
		}, true},
		"its copy arrived": {func(s *script) {
			s.Packets = []history.Packet{{From: 1, To: 2, EndedAt: 1, NamedValues: history.NewSet(1)}}
		}, false},
		"another node had it":      {func(s *script) { s.read(2, 15, history.Workload, 0, 1) }, false},
		"it survived the crash":    {func(s *script) { s.read(1, 30, history.Workload, 0, 1) }, false},
		"the crash came before it": {func(s *script) { s.Crashes[0].At = time.Millisecond }, false},
		"another node crashed":     {func(s *script) { s.Crashes[0].Node = 2 }, false},
	} {
		var s script
		s.Crashes = []history.Crash{{Node: 1, At: 20 * time.Millisecond}}
		s.add(2, 0, history.OK)
		s.add(1, 10, history.OK)
		s.read(1, 12, history.Workload, 0, 1)
		tt.change(&s)
		s.read(2, 100, history.FinalRead, 0)
		v := Set(&s.History)
		assert.Equal(t, tt.isExcused, len(v.Problems) == 0, name)
		assert.Equal(t, tt.isExcused, v.Excused.Has(1), name)
	}
}

func TestCounter(t *testing.T) {
	judge := func(crashes []history.Crash, finals ...int64) Verdict {
		s := script{history.History{Crashes: crashes}}
		s.do(1, 0, "add", history.OK).Argument = 10
		s.do(2, 0, "add", history.TimedOut).Argument = -5
		for range 3 {
			s.do(2, 0, "add", history.Refused).Argument = 3
		}
		for i, value := range finals {
			s.read(i+1, 100, history.FinalRead).Count = value
		}
		return Counter(&s.History)
	}
	var possible []int64
	for value := range int64(25) {
		if len(judge(nil, 10, value).Problems) == 0 {
			possible = append(possible, value)
		}
	}
	assert.Equal(t, []int64{5, 8, 10, 11, 13, 14, 16, 19}, possible)

	crash := []history.Crash{{Node: 1, At: time.Millisecond}}
	assert.Empty(t, judge(crash, 10, 10).Problems)
	problems := judge(crash, 0, 10).Problems
	require.Len(t, problems, 1)
	assert.Equal(t, "the final reads differ: n0 returned 0, and n1 returned 10", problems[0].Text)
}

// TestCounterMustShowThatItCounts has the deltas 2 at n0 and 3 at n1, a read of n0, and then the crashes.
func TestCounterMustShowThatItCounts(t *testing.T) {
	const nothing = ", so the run shows nothing about the program"
	for name, tt := range map[string]struct {
		crashed     []int
		read, final int64
		problem     string
	}{
		"it always reads 0":             {[]int{1, 2}, 0, 0, "every read returned 0" + nothing},
		"it always reads a possible 3":  {[]int{1}, 3, 3, "every read returned 3" + nothing},
		"it counts, but shares nothing": {[]int{1, 2}, 2, 0, "no delta is in the final reads" + nothing},
		"one delta never left its node": {[]int{1}, 2, 3, ""},
		"one survives two crashes":      {[]int{1, 2}, 2, 3, ""},
		"both survive":                  {[]int{1, 2}, 5, 5, ""},
	} {
		var s script
		for _, node := range tt.crashed {
			s.Crashes = append(s.Crashes, history.Crash{Node: node, At: 50 * time.Millisecond})
		}
		s.do(1, 0, "add", history.OK).Argument = 2
		s.do(2, 0, "add", history.OK).Argument = 3
		s.read(1, 10, history.Workload).Count = tt.read
		s.read(1, 100, history.FinalRead).Count = tt.final
		want := []Problem{}
		if tt.problem != "" {
			want = []Problem{{Kind: NoSuccess, Text: tt.problem}}
		}
		assert.Equal(t, want, Counter(&s.History).Problems, name)
	}
}
