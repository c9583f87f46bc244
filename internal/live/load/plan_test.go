package load

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/model/filler"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/property"
)

func TestPresetMessages(t *testing.T) {
	for name, tt := range map[string]struct {
		nodes  int
		rate   float64
		cyclic bool
		want   int
	}{
		"a small network":         {16, 0, false, 10_000},
		"a large one":             {1000, 0, false, 400},
		"a huge one":              {1_000_000, 0, false, 1},
		"cycles":                  {16, 0, true, 2000},
		"cycles in a large one":   {1000, 0, true, 80},
		"a rate":                  {16, 100, false, 200},
		"a rate in cycles":        {16, 100, true, 200},
		"a rate beyond the limit": {16, 1e6, false, 10_000},
		"a tiny rate":             {16, 0.01, false, 1},
		"nobody":                  {0, 0, false, 10_000},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tt.want, defaultMessages(tt.nodes, tt.rate, tt.cyclic))
		})
	}
}

// The clients together publish each message once, evenly spaced, and all texts have the planned length.
func TestSource(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := Plan{Messages: rapid.IntRange(1, 300).Draw(t, "messages"),
			Size: rapid.IntRange(5, 5000).Draw(t, "size"), tag: "run"}
		clients := rapid.IntRange(1, 40).Draw(t, "clients")
		numbers, texts := make(map[int]bool), make(map[string]bool)
		for i := range clients {
			next := p.Source(time.Now(), i, clients)
			for m, more := next(context.Background()); more; m, more = next(context.Background()) {
				assert.Len(t, m.Text, p.Size)
				numbers[m.Number], texts[m.Text] = true, true
			}
		}
		require.Len(t, numbers, p.Messages)
		require.Len(t, texts, p.Messages)
	})
	p := Plan{Messages: 10, Rate: 1000}
	assert.Equal(t, 7*time.Millisecond, p.due(7))
	assert.Zero(t, Plan{Messages: 10}.due(3), "a window has no plan")
}

func TestBenchText(t *testing.T) {
	for want, size := range map[string]int{
		"bench mi0yk3 00000115 abcdefghijklmnopqrs": 41, "~^bch mi0yk3 00000115": 21, "115": 3,
	} {
		m, more := Plan{Messages: 116, Size: size, tag: "mi0yk3"}.Source(time.Now(), 115, 1)(t.Context())
		assert.True(t, more)
		assert.Equal(t, want, m.Text)
	}
}

func TestBenchPlan(t *testing.T) {
	options := func(change func(*Plan)) Plan {
		o := DefaultPlan()
		change(&o)
		return o
	}
	for name, tt := range map[string]struct {
		options Plan
		room    int
		want    Plan
		error   string
	}{
		"the preset": {options(func(*Plan) {}), 1 << 20,
			Plan{Messages: 10_000, Size: 64, Window: 32, Timeout: defaultTimeout, limit: publishLimit}, ""},
		"as many as there fit": {options(func(*Plan) {}), 77,
			Plan{Messages: 77, Size: 64, Window: 32, Timeout: defaultTimeout, limit: publishLimit}, ""},
		"a number": {options(func(o *Plan) { o.Messages = 5 }), 5,
			Plan{Messages: 5, Size: 64, Window: 32, Timeout: defaultTimeout}, ""},
		"a rate": {options(func(o *Plan) { o.Rate, o.Messages = 10, 5 }), 5,
			Plan{Messages: 5, Size: 64, Window: rateWindow, Rate: 10, Timeout: defaultTimeout}, ""},
		"too many":  {options(func(o *Plan) { o.Messages = 6 }), 5, Plan{}, "are too many"},
		"full":      {options(func(*Plan) {}), 0, Plan{}, "reached their store limit"},
		"full, one": {options(func(o *Plan) { o.Messages = 1 }), 0, Plan{}, "reached their store limit"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := tt.options.fit(catalog.Protocols()[0], 16, tt.room)
			if tt.error != "" {
				require.ErrorContains(t, err, tt.error)
				return
			}
			require.NoError(t, err)
			assert.NotEmpty(t, got.tag)
			got.tag = ""
			assert.Equal(t, tt.want, got)
		})
	}
}

func TestNodesRecognizeTheTextsOfABenchmark(t *testing.T) {
	for size := filler.MinMarkedSize; size < 100; size++ {
		for _, isRandom := range []bool{false, true} {
			text := Plan{Size: size, Entropy: 6, tag: "mi0yk3ab", isRandom: isRandom}.text(115)
			assert.Len(t, text, size)
			assert.True(t, filler.IsBench(text), text)
		}
	}
	for _, text := range []string{"bench", "bench press", "bench run 20261231", "bench run 20261231 aborted"} {
		assert.False(t, filler.IsBench(text), text)
	}
}
