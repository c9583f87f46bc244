package form

import (
	"cmp"
	"slices"
	"strconv"
)

// step is an option of a slider.
type step struct {
	Option
	magnitude float64 // decides where the step is on the slider
}

// newSlider returns a slider with a step for each offered value, in ascending order. The current value can come from a
// URL or a preset, and gets a step among the others if it is not offered. stepOf must return the same Value for equal
// values.
func newSlider[T any](name, label, doc string, current T, offered []T, stepOf func(T) step) Control {
	var steps []step
	for _, value := range append(slices.Clip(offered), current) {
		if s := stepOf(value); !slices.ContainsFunc(steps, s.hasSameValue) {
			steps = append(steps, s)
		}
	}
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(a.magnitude, b.magnitude) })

	c := Control{Name: name, Kind: Slider, Label: label, Doc: doc, Value: stepOf(current).Value}
	for _, s := range steps {
		c.Options = append(c.Options, s.Option)
	}
	return c
}

func newStep(value, label string, magnitude float64) step {
	return step{Option{Value: value, Label: label}, magnitude}
}

func (s step) hasSameValue(other step) bool { return s.Value == other.Value }

// integerStep returns a step whose label is its value.
func integerStep(n int) step { return newStep(strconv.Itoa(n), strconv.Itoa(n), float64(n)) }
