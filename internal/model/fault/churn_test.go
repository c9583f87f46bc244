package fault

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestChurnOccurrences(t *testing.T) {
	for _, c := range []struct {
		text        string
		clock       Clock
		occurrences []int // in seconds
		end         time.Duration
	}{
		{"churn 20% every 2s", Clock{}, []int{0, 2, 4, 6, 8, 10, 12, 14, 16, 18}, seconds(20)},
		{"churn 20% every 2s from 1s to 6s", Clock{End: time.Hour}, []int{1, 3, 5}, seconds(6)},
		{"churn 20% every 2s for 4s", Clock{}, []int{0, 2}, seconds(4)},
		{"churn 20% every 1h to 1s", Clock{}, []int{0}, seconds(1)},
		{"churn 20% every 3s", Clock{End: seconds(6)}, []int{0, 3}, seconds(6) + 1},
		{"churn 20% every 3s from 9s", Clock{End: seconds(6)}, []int{9}, seconds(9) + 1},
		{"churn 20% every 3", Clock{Round: time.Second, End: seconds(6)}, []int{0, 3}, seconds(7)},
	} {
		t.Run(c.text, func(t *testing.T) {
			line, err := plan(t, c.text, c.clock).Timeline(100, 1, 7)
			require.NoError(t, err)
			require.Len(t, line, 2*len(c.occurrences))
			for i, at := range c.occurrences {
				nodes, back := line[2*i].Nodes, c.end
				if i+1 < len(c.occurrences) {
					back = seconds(c.occurrences[i+1])
					assert.NotEqual(t, nodes, line[2*i+2].Nodes, "each occurrence draws again")
				}
				assert.Len(t, nodes, 20)
				assert.NotContains(t, nodes, 7, "it is spared")
				assert.Equal(t, Change{At: seconds(at), Kind: Down, Nodes: nodes}, line[2*i])
				assert.Equal(t, Change{At: back, Kind: Up, Nodes: nodes}, line[2*i+1])
			}
		})
	}
}

func TestBadChurn(t *testing.T) {
	for text, want := range map[string]string{
		"churn 5%":                 `needs an interval after "every"`,
		"churn 5% every 0s":        "the churn interval is 0",
		"churn 5% every -1s":       "negative",
		"churn 5% every 2000000h":  "end time is out of range",
		"churn 5% every 1ms to 1h": "3600000 churn intervals, but the maximum is 100",
		"churn 100% every 1s":      "it would crash every node",
		"churn 3,7 every 1s":       "not a percentage",
		"reset 5% every 1s":        `takes no interval after "every"`,
	} {
		f, err := Parse(text, Clock{})
		if err == nil {
			err = Plan{f}.Validate(1_000_000)
		}
		require.ErrorContains(t, err, want, text)
		assert.NotEmpty(t, hintOf(t, err), text)
	}
}
