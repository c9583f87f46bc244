package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/study/render"
)

// figureFlagNames lists the flags that change a plot, for the sections of the help.
const figureFlagNames = "title subtitle caption x-label y-label log-x log-y"

// figureOptions are the flags for a figure with curves.
type figureOptions struct {
	plot string // the file; "": none
	figureStyle
}

// figureStyle holds the flags that replace the defaults of a figure.
type figureStyle struct {
	headings
	caption, xLabel, yLabel plotText
	logX, logY              axisScale
}

// headings are the flags for the text above a figure or a drawing.
type headings struct{ title, subtitle plotText }

func (h *headings) addFlags(fs *pflag.FlagSet) {
	fs.Var(&h.title, "title", "use this `text` as the title of the plot; '' omits it")
	fs.Var(&h.subtitle, "subtitle", "use this `text` below the title of the plot; '' omits it")
}

// addFlags declares the flags for the texts and the x axis.
func (s *figureStyle) addFlags(fs *pflag.FlagSet) {
	s.headings.addFlags(fs)
	fs.Var(&s.caption, "caption",
		"use this `text` below the plot, where it says what the intervals are; '' omits it")
	fs.Var(&s.xLabel, "x-label", "use this `text` as the label of the x axis")
	fs.Var(&s.yLabel, "y-label", "use this `text` as the label of the y axis")
	s.logX.addFlag(fs, "x")
}

// firstGiven returns the name of a flag that was given, or "".
func (s *figureStyle) firstGiven() string {
	given := []bool{s.title.given, s.subtitle.given, s.caption.given, s.xLabel.given, s.yLabel.given,
		s.logX.given, s.logY.given}
	for i, name := range strings.Fields(figureFlagNames) {
		if given[i] {
			return name
		}
	}
	return ""
}

// checkPlot refuses, before any run, a figure that could not be written.
func (o *figureOptions) checkPlot() error {
	_, err := render.FormatFromPath(o.plot)
	switch given := o.firstGiven(); {
	case o.plot == "" && given == "":
		return nil
	case o.plot == "":
		return problem.Usagef("--%s requires --plot", given).WithHint("add --plot FILE")
	case err != nil:
		return problem.Usagef("cannot plot to %q: unsupported file extension", o.plot).
			WithHint("use .svg, .png or .pdf")
	}
	return checkWritable("the plot", o.plot)
}

// savePlot applies the flags to a chart, and writes it.
func (o *figureOptions) savePlot(c *cli, chart render.Chart) error {
	chart.X.Log, chart.Y.Log = o.logX.or(chart.X.Log), o.logY.or(chart.Y.Log)
	for _, note := range chart.FitLogAxes() {
		chart.Caption += " " + strings.ToUpper(note[:1]) + note[1:] + "."
		if o.logX.isLog || o.logY.isLog || o.caption.given {
			c.note("note: %s", note)
		}
	}
	chart.Title, chart.Subtitle = o.title.or(chart.Title), o.subtitle.or(chart.Subtitle)
	chart.X.Label, chart.Y.Label = o.xLabel.or(chart.X.Label), o.yLabel.or(chart.Y.Label)
	chart.Caption, chart.Warn = o.caption.or(chart.Caption), c.warnOnce
	format, _ := render.FormatFromPath(o.plot) // checkPlot has found it valid
	return saveFile(o.plot, func(w io.Writer) error { return render.DrawChart(w, chart, format) })
}

// maxPlotText bounds a text of a figure, in characters, because the figure grows with it.
const maxPlotText = 2000

// plotText is a flag that replaces a text of a figure. An empty one omits the text.
type plotText struct {
	text  string
	given bool
}

func (t *plotText) Set(text string) error {
	if utf8.RuneCountInString(text) > maxPlotText {
		return fmt.Errorf("it must have at most %d characters", maxPlotText)
	}
	t.text, t.given = text, true
	return nil
}

func (t *plotText) String() string { return t.text }
func (t *plotText) Type() string   { return "string" }

// or returns the text of the flag, or else the default.
func (t *plotText) or(preset string) string {
	switch {
	case !t.given:
		return preset
	case t.text == "":
		return " " // for a drawing, "" would select its default
	}
	return t.text
}

// axisScale is a boolean flag that makes an axis logarithmic or linear. Without it, the values decide.
type axisScale struct{ isLog, given bool }

func (s *axisScale) addFlag(fs *pflag.FlagSet, axis string) {
	usage := fmt.Sprintf("make the %s axis of the plot logarithmic, or linear with --log-%[1]s=false "+
		"(default: chosen from the values)", axis)
	fs.VarPF(s, "log-"+axis, "", usage).NoOptDefVal = "true"
}

func (s *axisScale) Set(text string) (err error) {
	s.isLog, err = strconv.ParseBool(text)
	s.given = true
	return err
}

func (s *axisScale) String() string   { return strconv.FormatBool(s.isLog) }
func (s *axisScale) Type() string     { return "bool" }
func (s *axisScale) IsBoolFlag() bool { return true }

// or returns whether the axis is logarithmic, given what the values suggest.
func (s *axisScale) or(preset bool) bool {
	if s.given {
		return s.isLog
	}
	return preset
}
