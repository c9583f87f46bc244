package render

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func placesOfTexts(f *figure) map[string]point {
	places := make(map[string]point)
	for _, l := range f.lines {
		places[l.text] = l.at
	}
	return places
}

func TestALabelIsNearestToItsPoint(t *testing.T) {
	s := Series{X: []float64{1, 2, 2.2, 9}, Y: []float64{1, 5, 5.3, 6}, Labels: []string{"a", "b", "c", "d"}}
	f, p, err := layOut(Chart{Points: true, Series: []Series{s}})
	require.NoError(t, err)

	for own, label := range s.Labels {
		at, found := placesOfTexts(f)[label]
		require.True(t, found, label)
		nearest, least := -1, math.Inf(1)
		for _, c := range p.curve(s)[0] {
			if distance := p.on(c.middle()).distance(at); distance < least {
				nearest, least = c.index, distance
			}
		}
		assert.Equal(t, own, nearest, label)
	}
}

func TestCrowdedNamesTakeTurnsInRows(t *testing.T) {
	names := []string{"random-regular", "small-world", "power-law", "complete graph", "hypercube"}
	c := Chart{X: Axis{Names: names}, Points: true, Series: []Series{{X: []float64{1}, Y: []float64{1}, Apart: true}}}
	_, p, err := layOut(c)
	require.NoError(t, err)
	assert.Zero(t, p.x.extraRows)

	c.Size, err = ParseSize("3.3x2.4in")
	require.NoError(t, err)
	f, _, err := layOut(c)
	require.NoError(t, err)
	at := placesOfTexts(f)
	assert.InDelta(t, tickRowHeight, at[names[1]].y-at[names[0]].y, 1e-9)
	assert.Equal(t, at[names[0]].y, at[names[2]].y)
}

func TestADistributionRisesInSteps(t *testing.T) {
	p := plot{x: scale{high: 9}}
	steps := p.asSteps(Series{X: []float64{1, 4}, Y: []float64{0.25, 0.75}})
	assert.Equal(t, []float64{1, 1, 4, 4, 9}, steps.X)
	assert.Equal(t, []float64{0, 0.25, 0.25, 0.75, 0.75}, steps.Y)
}

func TestEachSubplotMayHaveItsOwnAxis(t *testing.T) {
	subplot := func(ys ...float64) Subplot {
		return Subplot{Y: new(Axis), Series: []Series{{X: []float64{0, 1}, Y: ys}}}
	}
	plots := []Subplot{subplot(1, 1000), subplot(0, 0)}
	c := Chart{Series: plots[0].Series, Panels: []Panel{{Plots: plots}}}

	c.SetLogY(true)
	assert.Equal(t, []string{"the y axis is linear, because it has no value above 0"}, c.FitLogAxes())
	assert.True(t, plots[0].Y.Log)
	assert.False(t, plots[1].Y.Log)
	assert.NoError(t, c.check())
}

func TestALowSubplotShowsItsScale(t *testing.T) {
	labelsOf := func(y Axis, values ...float64) (labels []string) {
		part := Chart{Y: y, Series: []Series{{X: []float64{0, 1, 2}, Y: values}}}
		for _, tick := range newOwnScale(part, 45).ticks {
			if tick.label != "" {
				labels = append(labels, tick.label)
			}
		}
		return labels
	}
	assert.Equal(t, []string{"98", "100", "102", "104"}, labelsOf(Axis{}, 99.4, 100, 103.3))
	assert.GreaterOrEqual(t, len(labelsOf(Axis{Log: true}, 1.2, 5e-5, 0)), 3, "0 and two powers of ten")
}
