package fault

import (
	"slices"
	"testing"
	"time"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// someIDs generates a list of ids and ranges up to n.
func someIDs(t *rapid.T, n int) Nodes {
	var s Nodes
	for range rapid.IntRange(1, 3).Draw(t, "ranges") {
		first := rapid.IntRange(1, n).Draw(t, "first")
		s.Ranges = append(s.Ranges, Range{first, rapid.IntRange(first, n).Draw(t, "last")})
	}
	return s
}

// someChoice generates a choice of nodes up to n, among the given ways.
func someChoice(t *rapid.T, n int, ways ...Selection) Nodes {
	switch which := rapid.SampledFrom(ways).Draw(t, "which"); which {
	case Named:
		return someIDs(t, n)
	case Percentage:
		return Nodes{Which: Percentage, Percent: float64(rapid.IntRange(0, 1000).Draw(t, "share")) / 10}
	default:
		return Nodes{Which: which}
	}
}

// someFault generates a fault that Parse would take, for ids up to n.
func someFault(t *rapid.T, n int, clock Clock, names ...string) Fault {
	kind, err := LookupKind(rapid.SampledFrom(names).Draw(t, "kind"))
	require.NoError(t, err)
	unit := max(clock.Round, time.Millisecond)
	f := Fault{Kind: kind.Name, clock: clock}
	f.from = unit * time.Duration(rapid.IntRange(0, 20).Draw(t, "from"))
	if kind.end != "" && rapid.Bool().Draw(t, "has an end") {
		f.to = f.from + unit*time.Duration(rapid.IntRange(1, 20).Draw(t, "length"))
	}
	switch kind.separator {
	case "":
		f.targets = []Nodes{someChoice(t, n, Named, Percentage, All)}
	case arrow:
		f.targets = []Nodes{someChoice(t, n, Named, Percentage, All),
			someChoice(t, n, Named, Percentage, All, Rest)}
	case bar:
		// Random groups would often overlap. So we divide the ids, and put about every second part into a
		// group.
		if rapid.Bool().Draw(t, "drawn") {
			f.targets = []Nodes{share(50), share(25)}
		}
		for first := 1; first <= n; first += 2 {
			last := rapid.IntRange(first, n).Draw(t, "last")
			if len(f.targets) == 0 || last-first < n/8 {
				f.targets = append(f.targets, span(first, last))
			}
			first = last
		}
	}
	if kind.redraws {
		f.targets = []Nodes{someChoice(t, n, Percentage)}
		f.every = unit * time.Duration(rapid.IntRange(1, 5).Draw(t, "every"))
		f.length = f.every
	}
	if kind.Name == "cut" {
		f.amount, f.isBothWays = allPackets, rapid.Bool().Draw(t, "both ways")
	}
	if kind.Name == "lag" {
		f.amount = float64(rapid.IntRange(0, 1e9).Draw(t, "delay"))
	}
	if kind.Name == "slow" {
		f.amount = rapid.Float64Range(1, 1000).Draw(t, "factor")
	}
	return f
}

func allNames() []string {
	var names []string
	for _, r := range Kinds() {
		names = append(names, r.Name)
	}
	return names
}

func TestParseReadsWhatStringWrites(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		clock := rapid.SampledFrom([]Clock{{}, {Round: time.Second}, {Round: 1}}).Draw(t, "clock")
		f := someFault(t, 1_000_000, clock, allNames()...)
		read, err := Parse(f.String(), clock)
		require.NoError(t, err)
		assert.Equal(t, f, read)
	})
}

func TestFormatWritesEveryDuration(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		d := time.Duration(rapid.Int64Min(0).Draw(t, "ns"))
		read, err := Clock{}.Parse(Clock{}.Format(d))
		require.NoError(t, err)
		assert.Equal(t, d, read)
	})
}

// TestTimelinesHoldTogether checks what the comments of Timeline and Change say, for any accepted plan.
func TestTimelinesHoldTogether(t *testing.T) {
	accepted := 0
	property.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 40).Draw(t, "n")
		var p Plan
		for range rapid.IntRange(0, 8).Draw(t, "faults") {
			p = append(p, someFault(t, n, Clock{}, append(allNames(), "crash", "restart")...))
		}
		seed := rapid.Uint64().Draw(t, "seed")
		if p.Validate(n) != nil {
			return
		}
		line, err := p.Timeline(n, seed)
		require.NoError(t, err)
		accepted++
		again, err := p.Timeline(n, seed)
		require.NoError(t, err)
		assert.Equal(t, line, again, "the same seed gives the same timeline")
		checkTimeline(t, p, line, n)
	})
	assert.NotZero(t, accepted)
}

// changeKinds has the changes that begin and end each kind of fault.
var changeKinds = map[string]struct{ begin, end ChangeKind }{
	"crash": {Down, Up}, "restart": {Up, 0}, "partition": {Split, SplitEnd}, "cut": {Cut, CutEnd},
	"slow": {Slow, RuleEnd}, "reset": {Reset, 0}, "pause": {Pause, Resume},
	"drop": {Drop, ConductEnd}, "corrupt": {Corrupt, ConductEnd}, "lie": {Lie, ConductEnd},
	"leave": {Down, Up}, "lag": {Lag, RuleEnd}, "join": {Join, 0},
}

// checkTimeline walks a timeline as a driver would.
func checkTimeline(t *rapid.T, p Plan, line Timeline, n int) {
	down := make([]bool, n+1)
	open := map[int]Change{} // beginnings without an end yet, by number
	for i, c := range line {
		f := p[c.Number]
		kinds := changeKinds[f.Kind]
		if i > 0 {
			assert.LessOrEqual(t, line[i-1].At, c.At)
		}
		for _, list := range append([][]int{c.Nodes, c.Others}, c.Groups...) {
			checkIDs(t, list, n)
		}
		begun, isOpen := open[c.Number]
		switch {
		case f.every > 0 && c.Kind == Down:
			require.Zero(t, (c.At-f.from)%f.every, "churn crashes nodes only at its occurrences")
			open[c.Number] = c
		case !isOpen:
			require.Equal(t, kinds.begin, c.Kind)
			require.Equal(t, f.from, c.At)
			open[c.Number] = c
		case c.Kind == Up:
			require.Subset(t, begun.Nodes, c.Nodes, "a crash ends only for nodes that it took")
			delete(open, c.Number)
		default:
			begun.At, begun.Kind = f.to, kinds.end
			require.Equal(t, begun, c, "an end repeats its beginning")
			delete(open, c.Number)
		}
		if c.Kind == Down || c.Kind == Up {
			for _, id := range c.Nodes {
				require.Equal(t, c.Kind == Up, down[id], "node %d goes down and up in turn", id)
				down[id] = c.Kind == Down
			}
		}
		if c.Kind == Pause {
			for _, id := range c.Nodes {
				require.False(t, down[id], "a dead node cannot be paused")
			}
		}
	}
	for number, c := range open {
		if c.Kind != Down { // all nodes of a crash may have been restarted before its end
			assert.Zero(t, p[number].to, "a fault with an end has ended")
		}
	}
}

func checkIDs(t *rapid.T, list []int, n int) {
	require.True(t, slices.IsSorted(list))
	require.Len(t, slices.Compact(slices.Clone(list)), len(list), "nobody is named twice")
	if len(list) > 0 {
		require.Positive(t, list[0])
		require.LessOrEqual(t, list[len(list)-1], n)
	}
}

// TestNobodyIsLeftExactlyWhereItIsRefused uses plans that only name nodes, or only draw them. These leave the
// same number alive with every seed.
func TestNobodyIsLeftExactlyWhereItIsRefused(t *testing.T) {
	refused := 0
	property.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 6).Draw(t, "n")
		way := rapid.SampledFrom([]Selection{Named, Percentage}).Draw(t, "way")
		var p Plan
		for i := range rapid.IntRange(1, 6).Draw(t, "faults") {
			name := "crash"
			if i > 0 {
				name = rapid.SampledFrom([]string{"crash", "crash", "restart"}).Draw(t, "kind")
			}
			f := Fault{Kind: name, targets: []Nodes{someChoice(t, n, way, All)}, from: seconds(i)}
			p = append(p, f)
		}
		alive := 0
		net, buildErr := p.build(n, rapid.Uint64().Draw(t, "seed"))
		if buildErr == nil {
			alive = net.alive
		}
		err := p.Validate(n)
		switch {
		case err == nil:
			assert.Positive(t, alive)
		case alive > 0:
			assert.NotContains(t, err.Error(), "would leave no live node")
		default:
			refused++
		}
	})
	assert.NotZero(t, refused)
}
