package form

import (
	"math"
	"net/url"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/study/scenario"
)

// usualRate is the rate that is set when the user first asks for several messages, in messages per second.
const usualRate = "10"

func (d describer) messagesGroup() Group {
	load := d.setup.Load
	var counts []int
	for _, count := range []int{0, 1, 2, 3, 4, 6, 8} {
		if isAffordable(with(d.settings, "messages", strconv.Itoa(count))) {
			counts = append(counts, count)
		}
	}

	group := Group{Name: "messages", Title: "Messages", Summary: text.Count(load.Count, "message")}
	count := newSlider("messages", "Count", "", load.Count, counts, integerStep)
	group.Controls = []Control{count}
	if load.Count == 0 {
		return group
	}

	origins := newMenu("from", "Origin", d.flag("from", defaultOrigin(d.settings)), []Option{
		{"1", "Node 1", "A client gives each message to node 1."},
		{"random", "Random nodes", "A client gives each message to a random node."},
		{"hubs", "Largest hub", "A client gives each message to the node with the most peers."},
	})
	controls := []Control{origins}
	if load.Count > 1 {
		rate := newSlider("rate", "Rate", "", load.Rate, []float64{1, 2, 5, 10, 20, 50, 100, 0}, d.rateStep)
		controls = append(controls, rate)
	}
	group.Controls = append(group.Controls, d.usefulControls(controls...)...)

	size := newSlider("size", "Size", "It matters if the upload rate is limited, and for some protocols.",
		load.Size, []int{0, 1 << 10, 16 << 10, 128 << 10}, sizeStep)
	signed := newSwitch("signed", "Signed", "Nodes reject a message whose text was changed on its way.",
		strconv.FormatBool(d.setup.Node.Signed))
	group.More = d.usefulControls(size, signed)
	return group
}

// defaultOrigin returns the value that --from has if neither the user nor a preset gives it.
func defaultOrigin(settings url.Values) string {
	if scenario.HasAttack(settings["fault"], nodename.Table{}) {
		return "random"
	}
	return "1"
}

// rateStep returns the step for a value of settings.Load.Rate.
func (d describer) rateStep(rate float64) step {
	value := strconv.FormatFloat(rate, 'f', -1, 64)
	switch {
	case rate == 0:
		return newStep("", "all at once", math.Inf(1))
	case d.setup.Rounds.Synchronous:
		return newStep(value, value+" per round", rate)
	}
	return newStep(value, value+"/s", rate)
}

// sizeStep returns the step for a value of settings.Load.Size.
func sizeStep(bytes int) step {
	if bytes == 0 {
		return newStep("", "a few bytes", 0)
	}

	value := text.DecimalSize(int64(bytes))
	if bytes%(1<<10) == 0 && bytes%1000 != 0 {
		value = text.FormatSize(int64(bytes))
	}
	return newStep(value, withSpaceBeforeUnit(value), float64(bytes))
}

// valuesGroup takes the place of messagesGroup for a protocol that aggregates.
func (d describer) valuesGroup() Group {
	menu := newMenu("values", "Start with", d.flag("values", "ids"), []Option{
		{"ids", "The node's ID", "Node 1 starts with the value 1, node 2 with 2, and so on."},
		{"uniform:0..100", "Random values", "Each node starts with a random value from 0 to 100."},
		{"1", "1 at each node", "With pushsum and the weight one, the sum of these values counts the nodes."},
	})
	return Group{Name: "values", Title: "Values", Summary: menu.current().Label, Controls: []Control{menu}}
}
