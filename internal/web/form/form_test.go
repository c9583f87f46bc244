package form

import (
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

const usual = "topology=random 3&num-nodes=16&protocol=dedup&seed=3"

// parse reads a query in which later settings replace those of the usual run.
func parse(t testing.TB, query string) url.Values {
	t.Helper()
	settings, _ := url.ParseQuery(usual)
	if strings.Contains(query, "preset=") {
		settings = without(settings, "topology", "protocol")
	}
	own, err := url.ParseQuery(strings.NewReplacer("%", "%25", "+", "%2B").Replace(query))
	require.NoError(t, err)
	for name, values := range own {
		settings[name] = values
	}
	return settings
}

func controlsOf(t testing.TB, settings url.Values) (controls []Control) {
	t.Helper()
	form, err := Describe(settings)
	require.NoError(t, err)
	for _, group := range form.Groups {
		controls = slices.Concat(controls, group.Controls, group.More)
	}
	return controls
}

func controlOf(t testing.TB, settings url.Values, name string) Control {
	t.Helper()
	controls := controlsOf(t, settings)
	i := slices.IndexFunc(controls, func(c Control) bool { return c.Name == name })
	require.GreaterOrEqual(t, i, 0, "no control %s for %v", name, settings)
	return controls[i]
}

func valuesOf(c Control) (values []string) {
	for _, option := range c.Options {
		values = append(values, option.Value)
	}
	return values
}

func TestTheDegreeSliderAtAnOddSize(t *testing.T) {
	slider := controlOf(t, parse(t, "topology=random&num-nodes=7"), argumentControl)
	assert.Equal(t, "3", slider.Value)
	assert.Equal(t, []string{"2", "3", "4", "6"}, valuesOf(slider))
	assert.Contains(t, slider.Doc, "One node has two")
}

func TestTheColumnsSlider(t *testing.T) {
	for topology, want := range map[string]string{"grid": "square", "grid 2": "2"} {
		slider := controlOf(t, parse(t, "num-nodes=5&topology="+topology), argumentControl)
		assert.Equal(t, want, slider.Value)
		assert.Equal(t, []string{"square", "1", "2", "3", "4", "5"}, valuesOf(slider))
		assert.Equal(t, "Number of nodes per row.", slider.Doc)
	}
}

func TestAChangeAdaptsOtherSettings(t *testing.T) {
	for _, test := range []struct {
		before string
		change Change
		after  string
		note   string
	}{
		{"num-nodes=2000", Change{"topology", "torus"}, "topology=torus&num-nodes=2025", "now has 2,025 nodes"},
		{"num-nodes=10000", Change{"topology", "full"}, "topology=full&num-nodes=400", "now has 400 nodes"},
		{"topology=random 20&num-nodes=100", Change{"num-nodes", "8"}, "topology=random-regular 7&num-nodes=8",
			"random-regular 7"},
		{"num-nodes=100", Change{"protocol", "gossipsub"},
			"num-nodes=100&protocol=gossipsub&topology=random-regular 20", "random-regular 20"},
		{"topology=torus&num-nodes=25", Change{"topology", "random"}, "topology=random-regular&num-nodes=25", ""},
		{"topology=random", Change{"num-nodes", "5"}, "topology=random&num-nodes=5", ""},
		{"topology=random 4&num-nodes=25", Change{"topology.param", "3"}, "topology=random-regular&num-nodes=25", ""},
		{"topology=random&num-nodes=99", Change{"protocol", "gossipsub"},
			"num-nodes=99&protocol=gossipsub&topology=random-regular 20", "random-regular 20"},
		{"topology=grid 4", Change{"topology.param", "square"}, "topology=grid", ""},
		{"topology=grid 50&num-nodes=100", Change{"num-nodes", "8"}, "topology=grid 8&num-nodes=8", "grid 8"},
		{"topology=grid", Change{"protocol", "gossipsub"}, "topology=grid&protocol=gossipsub", ""},
		{"protocol=gossipsub&topology=random 20&num-nodes=100", Change{"protocol", "rumor"},
			"protocol=rumor&topology=random-regular 4&num-nodes=100", "random-regular 4"},
		{"topology=full", Change{"protocol", "flood"}, "topology=full&protocol=flood", ""},
		{"right.protocol=flood", Change{"protocol", "flood"}, "protocol=flood&right.protocol=dedup", ""},
		{"membership=swim&fault=crash 1 node at 1s", Change{"membership", "static"}, "", "Removed the fault"},
		{"protocol=rumor&param=k=2", Change{"protocol", "dedup"}, "", ""},
		{"", Change{"membership", "sampling"}, "membership=sampling&protocol=hybrid", "protocol is now hybrid"},
		{"membership=sampling&protocol=hybrid&fault=lie 10%", Change{"protocol", "dedup"}, "",
			`now static, because dedup needs permanent links. Removed the fault "lie 10%"`},
		{"", Change{"membership", "swim"}, "membership=swim&fault=crash 1 node at 1s", "a failure to detect"},
		{"fault=crash 15&fault=drop 10%", Change{"num-nodes", "8"}, "num-nodes=8&fault=drop 10%", `"crash 15"`},
		{"membership=swim&messages=0", Change{"membership", "static"}, "", "Removed the setting messages"},
		{"protocol=antientropy&param=digest=bloom&param=bloom_hashes=2", Change{"param.digest", "ranges"},
			"protocol=antientropy", ""},
		{"protocol=rumor&param=fanout=2", Change{"against", "right.protocol=dedup"},
			"protocol=rumor&param=fanout=2&right.protocol=dedup&right.param=", ""},
		{"protocol=rumor&right.protocol=dedup", Change{"param.fanout", "3"},
			"protocol=rumor&param=fanout=3&right.protocol=dedup&right.param=", ""},
		{"", Change{"messages", "4"}, "messages=4&rate=10", ""},
		{"loss=5%", Change{"loss", "0%"}, "", ""},
		{"loss=5%", Change{"preset", "bitcoin"}, "preset=bitcoin&num-nodes=100&loss=5%&latency=world", ""},
		{"preset=ethereum&latency=world", Change{"preset", "libp2p"}, "preset=libp2p&num-nodes=100", ""},
		{"latency=world", Change{"preset", "libp2p"}, "preset=libp2p&num-nodes=100&latency=world", ""},
		{"latency=world", Change{"topology", "grid"}, "topology=grid&latency=world", ""},
		{"", Change{"latency.source", "world"}, "latency=world", ""},
		{"preset=ethereum&num-nodes=100&latency=world", Change{"latency.source", "5ms..20ms"},
			"preset=ethereum&num-nodes=100", ""},
		{"preset=ethereum&num-nodes=100", Change{"preset", ""},
			"topology=random-regular 20&protocol=gossipsub&num-nodes=100", ""},
		{"param=k=3&loss=5%", Change{}, "loss=5%", ""},
	} {
		after, notes, err := Apply(parse(t, test.before), test.change)
		require.NoError(t, err, test)
		assert.Equal(t, parse(t, test.after), after, test)
		if test.note == "" {
			assert.Empty(t, notes, test)
		}
		assert.Contains(t, strings.Join(notes, " "), test.note, test)
	}
}

func TestAnImpossibleValueIsRefused(t *testing.T) {
	for change, want := range map[Change]string{
		{"seed", "abc"}:            "seed",
		{"protocol", "rumer"}:      `no protocol "rumer"`,
		{"topology", "moebius"}:    "moebius",
		{"num-nodes", "many"}:      "num-nodes",
		{"param.fanout", "3"}:      "fanout",
		{"topology", "file /none"}: "/none",
		{"protocol", "learning"}:   "how nodes learn",
	} {
		_, _, err := Apply(parse(t, ""), change)
		assert.ErrorContains(t, err, want, change)
	}
}

func TestControlsComeFromTheCatalog(t *testing.T) {
	offered := valuesOf(controlOf(t, parse(t, ""), "protocol"))
	for _, info := range catalog.Protocols() {
		assert.Equal(t, !info.Learns(), slices.Contains(offered, info.Name), info.Name)
	}
	rumor := parse(t, "protocol=rumor&param=mode=pull&param=interval=70ms")
	fanout := controlOf(t, rumor, "param.fanout")
	assert.Equal(t, []string{"1", "2", "3", "4", "5", "6", "7", "8", "10"}, valuesOf(fanout))
	assert.Equal(t, Option{Value: "2", Label: "2 peers"}, fanout.Options[1])
	assert.Equal(t, "Direction of an exchange: every node asks for rumors.", controlOf(t, rumor, "param.mode").Doc)
	assert.Equal(t, []string{"5ms", "10ms", "20ms", "50ms", "70ms", "100ms", "200ms", "500ms"},
		valuesOf(controlOf(t, rumor, "param.interval")))
	assert.Equal(t, "8", controlOf(t, parse(t, "preset=ethereum"), "param.d").Value)
	assert.Equal(t, []string{"8", "27", "64", "125", "216", "343", "512", "1000", "2197", "4913", "10648"},
		valuesOf(controlOf(t, parse(t, "topology=grid3d&num-nodes=27"), "num-nodes")))
}

func TestTheMenuOfSourcesReplacesTheLatencySlider(t *testing.T) {
	for query, want := range map[string]string{"": "latency", "latency=world": "latency.source"} {
		form, err := Describe(parse(t, query))
		require.NoError(t, err)
		shown := form.Groups[1].Controls
		assert.Equal(t, want, shown[len(shown)-2].Name, query)
		assert.Equal(t, []string{"5ms..20ms", "world"}, valuesOf(controlOf(t, parse(t, query), "latency.source")))
	}
}

func TestAChangedGraphFileIsReadAgain(t *testing.T) {
	path := filepath.Join(t.TempDir(), "net.txt")
	settings := url.Values{"topology": {"file " + path}}
	require.NoError(t, os.WriteFile(path, []byte("1 2\n"), 0o600))
	assert.Equal(t, 2, setupOf(settings).Topology.N)
	assert.Same(t, setupOf(settings).Graphs, setupOf(settings).Graphs, "an unchanged file is read once")
	require.NoError(t, os.WriteFile(path, []byte("1 2\n2 3\n"), 0o600))
	assert.Equal(t, 3, setupOf(settings).Topology.N)
}

func TestCommands(t *testing.T) {
	assert.Equal(t, []string{
		"gossip simulate random-regular 3 -n 16 --protocol rumor --param k=2 --fault 'crash 30% at 0s' " +
			"--signed --seed 3 --runs 1",
		"gossip run random-regular 3 -n 16 --protocol rumor --param k=2 --signed=false --seed 3 --runs 1",
	}, Commands(parse(t, "protocol=rumor&param=k=2&fault=crash 30% at 0s&signed=true&"+
		"right.processes=true&right.fault=&right.signed=false")))
}

func TestFaultsFollowTheirGrammar(t *testing.T) {
	form, err := Describe(parse(t, ""))
	require.NoError(t, err)
	var texts []string
	for _, kind := range form.Faults {
		texts = append(texts, kind.Text+kind.Ending)
	}
	assert.Equal(t, []string{
		"crash {nodes} at {start} for {length}",
		"leave {nodes} at {start} for {length}",
		"join {nodes} at {start}",
		"churn {nodes} every {length} from {start}", "pause {nodes} at {start} for {length}",
		"lag {nodes} by 2s from {start} to {end}",
		"partition {nodes} from {start} to {end}", "cut {nodes} -> all from {start} to {end}",
		"slow {nodes} by 10 from {start} to {end}", "reset {nodes} at {start}", "drop {nodes} from {start} to {end}",
		"corrupt {nodes} from {start} to {end}",
	}, texts, "restart and lie have no effect here")
}

// TestLongEveryOptionIsValid applies each option of each menu, and both ends of each slider. Package web runs
// random combinations of them.
func TestLongEveryOptionIsValid(t *testing.T) {
	testenv.Long(t)
	for _, query := range []string{
		"protocol=rumor&membership=sampling&fault=lie 10%&messages=0", "preset=bitcoin&num-nodes=100&fault=crash 99",
		"topology=torus&membership=hyparview&right.processes=true",
	} {
		settings := parse(t, query)
		for _, control := range controlsOf(t, settings) {
			if control.Kind == Slider {
				control.Options = slices.Delete(control.Options, 1, len(control.Options)-1)
			}
			for _, option := range control.Options {
				change := Change{control.Name, option.Value}
				after, _, err := Apply(settings, change)
				require.NoError(t, err, "%s: %v", query, change)
				require.NoError(t, Check(after), "%s: %v", query, change)
				require.True(t, isAffordable(after), "%s: %v", query, change)
			}
		}
	}
}
