package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

// figureFlagNames lists the flags that change a plot, for the sections of the help.
const figureFlagNames = "plot-size title subtitle caption x-label y-label legend bands log-x log-y"

// figureOptions are the flags for a figure with curves.
type figureOptions struct {
	plot string // the file; "": none
	figureStyle
}

// figureStyle holds the flags that replace the defaults of a figure.
type figureStyle struct {
	headings
	caption, xLabel, yLabel plotText
	logX, logY, bands       plotSwitch
	size                    render.Size
	legend                  []string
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
	s.logX.addScaleFlag(fs, "x")
}

// addCurveFlags declares the other flags, for a chart whose y axis has numbers.
func (s *figureStyle) addCurveFlags(fs *pflag.FlagSet) {
	s.logY.addScaleFlag(fs, "y")
	fs.Var(flags.New(&s.size, render.Size{}, "size", render.ParseSize, render.Size.String), "plot-size",
		"`size` of the whole plot, like 3.3x2.4in for the column of a paper (also cm, mm, pt and px); text stays "+
			"readable, and the default caption, subtitle and title are omitted if the plot would be too small")
	fs.StringArrayVar(&s.legend, "legend", nil, "comma-separated `names` of the curves, in the order of the legend; "+
		"repeat the flag instead if a name has a comma; '' omits the legend")
	fs.VarPF(&s.bands, "bands", "", "draw the confidence intervals, or omit them with --bands=false "+
		"(default true)").NoOptDefVal = "true"
}

// firstGiven returns the name of a flag that was given, or "".
func (s *figureStyle) firstGiven() string {
	given := []bool{s.size != render.Size{}, s.title.given, s.subtitle.given, s.caption.given, s.xLabel.given,
		s.yLabel.given, s.legend != nil, s.bands.given, s.logX.given, s.logY.given}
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
	case err != nil && !o.plotsCSV():
		return problem.Usagef("cannot plot to %q: unsupported file extension", o.plot).
			WithHint("use .svg, .png or .pdf, or .csv for the points")
	}
	return checkWritable("the plot", o.plot)
}

func (o *figureOptions) plotsCSV() bool { return strings.EqualFold(filepath.Ext(o.plot), ".csv") }

// savePlot applies the flags to a chart, and writes it.
func (o *figureOptions) savePlot(c *cli, chart render.Chart) error {
	if o.plotsCSV() {
		return saveFile(o.plot, chart.WriteCSV)
	}
	chart.X.Log, chart.Y.Log = o.logX.or(chart.X.Log), o.logY.or(chart.Y.Log)
	for _, note := range chart.FitLogAxes() {
		chart.Caption += " " + text.Capitalized(note) + "."
		if o.logX.isOn || o.logY.isOn || o.caption.given {
			c.note("note: %s", note)
		}
	}
	chart.Title, chart.Subtitle = o.title.or(chart.Title), o.subtitle.or(chart.Subtitle)
	chart.X.Label, chart.Y.Label = o.xLabel.or(chart.X.Label), o.yLabel.or(chart.Y.Label)
	chart.Caption, chart.Warn = o.caption.or(chart.Caption), c.warnOnce
	chart.Size = o.size
	o.omitDefaultTexts(c, &chart)
	format, _ := render.FormatFromPath(o.plot) // checkPlot has found it valid
	return saveFile(o.plot, func(w io.Writer) error { return render.DrawChart(w, chart, format) })
}

// omitDefaultTexts removes the default texts that crowd a small chart, and prints them for the caption in a paper.
func (s *figureStyle) omitDefaultTexts(c *cli, chart *render.Chart) {
	var omitted []string
	for _, each := range []struct {
		words *string
		flag  plotText
	}{{&chart.Caption, s.caption}, {&chart.Subtitle, s.subtitle}, {&chart.Title, s.title}} {
		if !each.flag.given && chart.IsCrowded() {
			omitted, *each.words = slices.Insert(omitted, 0, text.Printable(*each.words)), ""
		}
	}
	if omitted != nil {
		lines := text.Wrap(strings.Join(omitted, ". "), text.Width-2)
		c.note("note: this text does not fit into the plot; put it into your caption:\n%s",
			text.Indent(strings.Join(lines, "\n")))
	}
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

// plotSwitch is a boolean flag whose default depends on the figure.
type plotSwitch struct{ isOn, given bool }

func (s *plotSwitch) addScaleFlag(fs *pflag.FlagSet, axis string) {
	usage := fmt.Sprintf("make the %s axis of the plot logarithmic, or linear with --log-%[1]s=false "+
		"(default: chosen from the values)", axis)
	fs.VarPF(s, "log-"+axis, "", usage).NoOptDefVal = "true"
}

func (s *plotSwitch) Set(text string) (err error) {
	s.isOn, err = strconv.ParseBool(text)
	s.given = true
	return err
}

func (s *plotSwitch) String() string   { return strconv.FormatBool(s.isOn) }
func (s *plotSwitch) Type() string     { return "bool" }
func (s *plotSwitch) IsBoolFlag() bool { return true }

// or returns the value of the flag, or else the default.
func (s *plotSwitch) or(preset bool) bool {
	if s.given {
		return s.isOn
	}
	return preset
}
