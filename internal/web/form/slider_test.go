package form

import (
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// labelsOf lists the labels of a control, with the current one in brackets.
func labelsOf(c Control) string {
	var labels []string
	for _, option := range c.Options {
		if option.Value == c.Value {
			option.Label = "[" + option.Label + "]"
		}
		labels = append(labels, option.Label)
	}
	return "| " + strings.Join(labels, " | ") + " |"
}

func TestTheCurrentValueHasItsPlaceOnASlider(t *testing.T) {
	for _, test := range testenv.Sample(5, []struct{ query, control, labels string }{
		{"", "latency", "| 1–4 ms | 2–10 ms | [5–20 ms] | 5–100 ms | 50–200 ms | 100–400 ms |"},
		{"latency=1ms", "latency", "| [1 ms] | 1–4 ms | 2–10 ms |"},
		{"latency=0", "latency", "| [0 ms] | 1–4 ms |"},
		{"latency=250us", "latency", "| [0.25 ms] | 1–4 ms |"},
		{"latency=10ms..50ms", "latency", "| 5–20 ms | [10–50 ms] | 5–100 ms |"},
		{"latency=0.005s..0.02s", "latency", "| 2–10 ms | [5–20 ms] | 5–100 ms |"},
		{"latency=500ms..1.5s", "latency", "| 100–400 ms | [500 ms–1.5 s] |"},
		{"latency=1s..90s", "latency", "| 100–400 ms | [1–90 s] |"},
		{"latency=40ms+exp:20ms", "latency", "| 5–100 ms | [40 ms + exp 20 ms] | 50–200 ms |"},
		{"latency=normal:10ms,2ms", "latency", "| 2–10 ms | [normal 10 ms ± 2 ms] | 5–20 ms |"},

		{"num-nodes=1234", "num-nodes", "| 1,000 | [1,234] | 2,000 |"},
		{"topology=random 7", argumentControl, "| 6 | [7] | 8 |"},
		{"loss=0.035", "loss", "| 2% | [3.5%] | 5% |"},
		{"loss=0.3", "loss", "| 20% | [30%] | 40% |"},

		{"", "upload", "| 1 Mbit/s | 10 Mbit/s | 50 Mbit/s | 100 Mbit/s | 1 Gbit/s | [unlimited] |"},
		{"upload=1MB", "upload", "| 1 Mbit/s | [8 Mbit/s] | 10 Mbit/s |"},
		{"upload=1000Mbit", "upload", "| 100 Mbit/s | [1 Gbit/s] | unlimited |"},
		{"upload=56kbit", "upload", "| [56 kbit/s] | 1 Mbit/s |"},
		{"upload=25%=1Gbit,rest=20Mbit", "upload", "| 10 Mbit/s | [from 20 Mbit/s] | 50 Mbit/s |"},

		{"messages=5", "messages", "| 4 | [5] | 6 |"},
		{"messages=3&rate=6", "rate", "| 5/s | [6/s] | 10/s |"},
		{"messages=3&rate=1e3", "rate", "| 100/s | [1000/s] | all at once |"},
		{"messages=3", "rate", "| 100/s | [all at once] |"},
		{"size=100", "size", "| a few bytes | [100 B] | 1 KiB |"},
		{"size=1024", "size", "| a few bytes | [1 KiB] | 16 KiB |"},
		{"size=128KB", "size", "| 16 KiB | [128 kB] | 128 KiB |"},

		{"protocol=flood&relays=02", "relays", "| 1 | [2] | 3 | 4 |"},
		{"protocol=rumor&param=fanout=9", "param.fanout", "| 8 peers | [9 peers] | 10 peers |"},
		{"protocol=rumor&param=interval=0.07s", "param.interval", "| 50 ms | [70 ms] | 100 ms |"},
	}) {
		t.Run(test.control+" with "+test.query, func(t *testing.T) {
			settings := parse(t, test.query)
			slider := controlOf(t, settings, test.control)
			assert.Contains(t, labelsOf(slider), test.labels)

			// The step must also work as a new value, and lead to itself.
			after, _, err := Apply(settings, Change{slider.Name, slider.Value})
			require.NoError(t, err)
			assert.Equal(t, slider, controlOf(t, after, test.control))
		})
	}
}
