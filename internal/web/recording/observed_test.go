package recording

import (
	"net/url"
	"os"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/web/form"
	"gossip/protocol"
)

// TestObserver runs in a process of its own, because nothing removes an observer from the catalog.
func TestObserver(t *testing.T) {
	if os.Getenv("TEST_OBSERVER") == "" {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestObserver$")
		child.Env = append(os.Environ(), "TEST_OBSERVER=1")
		output, err := child.CombinedOutput()
		require.NoError(t, err, "%s", output)
		return
	}

	row, err := declare.Observer(protocol.Observer{
		Name:    "spy",
		Params:  []protocol.Param{{Name: "share", Default: 0.1}},
		Metrics: []protocol.Metric{{Name: "echo", Unit: "fraction", Doc: "the share"}},
		Measure: func(_ protocol.Network, v protocol.Values, _ string) float64 { return v.Float("share") },
	})
	require.NoError(t, err)
	catalog.AddObserver(row)

	settings := url.Values{"topology": {"random 3"}, "num-nodes": {"8"}, "seed": {"1"}}
	described, err := form.Describe(settings)
	require.NoError(t, err)
	group := slices.IndexFunc(described.Groups, func(g form.Group) bool { return g.Title == "Observer spy" })
	require.Positive(t, group)
	control := described.Groups[group].Controls[0]
	assert.Equal(t, "Share", control.Label)

	for _, change := range []form.Change{
		{Name: control.Name, Value: "0.5"},
		{Name: "protocol", Value: "plumtree"},
		{Name: "membership", Value: "sampling"},
		{Name: "against", Value: "right.protocol=dedup"},
	} {
		settings, _, err = form.Apply(settings, change)
		require.NoError(t, err)
	}

	sides := form.Sides(settings)
	require.Len(t, sides, 2)
	want := finalMetric{Name: "spy_echo", Label: "Spy echo", Doc: "The share", Unit: "fraction", Value: new(0.5)}
	for _, side := range sides {
		recording, err := Recorder{}.Run(t.Context(), side)
		require.NoError(t, err)
		assert.Equal(t, []finalMetric{want}, recording.Observed)
		assert.Equal(t, "spy_echo", recording.Findings.Metrics[0].Name)
		assert.Equal(t, "50%", recording.Findings.Metrics[0].Text)
		require.Len(t, recording.Curves, 1)
		assert.Equal(t, "Spy echo", recording.Curves[0].Title)
		assert.Equal(t, new(0.5), recording.Curves[0].Value[0])
	}

	settings, _, err = form.Apply(settings, form.Change{Name: "against", Value: "right.processes=true"})
	require.NoError(t, err)
	assert.Empty(t, form.Sides(settings)[1]["param"], "real processes have no observers")

	settings, _, err = form.Apply(settings, form.Change{Name: control.Name, Value: "0.1"})
	require.NoError(t, err)
	assert.Empty(t, settings["param"], "the default needs no setting")
}
