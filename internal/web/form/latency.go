package form

import (
	"net/url"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/model/link"
)

const (
	usualLatency = "5ms..20ms"
	worldLatency = "world"

	latencySource = "latency.source" // the name of a second control for --latency
)

// withExplicitLatency returns the flags of a run for a command line. A URL without a latency always means usualLatency,
// whereas a command would use the latency of the preset.
func withExplicitLatency(side url.Values) url.Values {
	if presetOf(side).ReplacesLatency(side.Get) {
		return with(side, "latency", usualLatency)
	}
	return side
}

// latencySources returns the values of --latency that give each link its own latency. They are called sources, and
// the alternative to a source is a range from which each packet draws a random latency.
func latencySources() []Option {
	return []Option{
		{worldLatency, "Cities around the world", "Each node is in a random city, and the distance gives the latency."},
		{"geo", "From the coordinates", "A packet takes as long as light in a fiber between the two places."},
		{"edges", "From the edges", "The number on each edge of the file is its latency, by default in milliseconds."},
	}
}

// latencyControls returns two controls for --latency: main is always shown, and more is shown on request. If the
// latency is random, main is a slider of ranges and more is the menu of sources. If it comes from a source, main is
// that menu and more is the zero Control.
func (d describer) latencyControls() (main, more Control) {
	value := d.flag("latency", usualLatency)
	if indexOfValue(latencySources(), value) >= 0 {
		return d.latencySourceMenu(value, usualLatency), Control{}
	}

	var offered []link.Latency
	for _, text := range []string{"1ms..4ms", "2ms..10ms", usualLatency, "5ms..100ms", "50ms..200ms", "100ms..400ms"} {
		latency, _ := link.ParseLatency(text)
		offered = append(offered, latency)
	}
	slider := newSlider("latency", "Latency", "", d.setup.Links.Latency, offered, latencyStep)
	return slider, d.latencySourceMenu(value, value) // the option "Random" keeps the current range
}

// latencyStep returns the step for a distribution of latencies, which has the place of its mean.
func latencyStep(latency link.Latency) step {
	return newStep(latency.String(), latencyLabel(latency), float64(latency.Mean()))
}

// durationPattern matches what time.Duration.String returns.
var durationPattern = lazyre.New(`([\d.]+[hmnµs]+)+`)

// latencyLabel returns a label such as "1 ms", "5–20 ms" or "normal 10 ms ± 2 ms".
func latencyLabel(latency link.Latency) string {
	words := strings.NewReplacer("..", "–", ":", " ", ",", " ± ", "+", " + ").Replace(latency.String())
	label := durationPattern().ReplaceAllStringFunc(words, func(text string) string {
		duration, _ := time.ParseDuration(text)
		return durationLabel(duration)
	})

	// A range whose ends have the same unit names that unit once.
	unit := label[strings.LastIndex(label, " "):]
	return strings.Replace(label, unit+"–", "–", 1)
}

// latencySourceMenu offers a random latency, and the sources that are valid with the other settings. value is the
// current value of --latency, and random is the value that the option "Random" sets.
func (d describer) latencySourceMenu(value, random string) Control {
	options := []Option{{Value: random, Label: "Random", Doc: "Each packet takes a random time."}}
	for _, option := range latencySources() {
		if Check(withFlag(d.settings, "latency", option.Value)) == nil {
			options = append(options, option)
		}
	}
	return newMenu(latencySource, "Source of latencies", value, options)
}
