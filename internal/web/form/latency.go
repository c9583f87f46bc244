package form

import (
	"slices"
	"strings"
)

const (
	usualLatency = "5ms..20ms"
	worldLatency = "world"

	latencySource = "latency.source" // a second control for --latency
)

// PresetLatency returns the value of --latency that the page adds when the user chooses a preset, or "". The
// presets of worldwide networks set no latency, and with the usual one they would seem much faster than they are.
func PresetLatency(preset string) string {
	if preset == "bitcoin" || preset == "ethereum" {
		return worldLatency
	}
	return ""
}

// latencySources are the values of --latency that give each link its own latency.
func latencySources() []Option {
	return []Option{
		{worldLatency, "Cities around the world", "Each node is in a random city, and the distance gives the latency."},
		{"geo", "From the coordinates", "A packet takes as long as light in a fiber between the two places."},
		{"edges", "From the edges", "The number on each edge of the file is its latency in milliseconds."},
	}
}

// latencyControls returns the control for --latency that is always shown, and the one that is shown on request. The
// slider is only for random latencies; without it, the menu of sources takes its place.
func (d describer) latencyControls() (main, more Control) {
	value := d.flag("latency", usualLatency)
	if slices.ContainsFunc(latencySources(), func(o Option) bool { return o.Value == value }) {
		return d.latencySourceMenu(value, usualLatency), Control{}
	}
	slider := newSlider("latency", "Latency", "", value,
		[]string{"1ms..4ms", "2ms..10ms", usualLatency, "5ms..100ms", "50ms..200ms", "100ms..400ms"},
		strings.NewReplacer("ms..", "–", "ms", " ms").Replace)
	return slider, d.latencySourceMenu(value, value)
}

// latencySourceMenu offers a random latency, and the sources that are possible with the other settings.
func (d describer) latencySourceMenu(value, random string) Control {
	options := []Option{{random, "Random", "Each packet takes a random time."}}
	for _, option := range latencySources() {
		if Check(withFlag(d.settings, "latency", option.Value)) == nil {
			options = append(options, option)
		}
	}
	return newMenu(latencySource, "Source of latencies", value, options)
}
