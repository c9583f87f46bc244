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
	"gossip/internal/files/outfile"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

// figureFlagNames lists the flags that change a plot, for the sections of the help.
const figureFlagNames = "plot-size title subtitle caption x-label y-label legend bands log-x log-y"

// figureOptions are the flags for a figure with curves.
type figureOptions struct {
	plot string // the file of --plot; empty if no plot is wanted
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

// addFlags declares the flags that apply to every chart: those for the texts and the x axis.
func (s *figureStyle) addFlags(fs *pflag.FlagSet) {
	s.headings.addFlags(fs)
	fs.Var(&s.caption, "caption",
		"use this `text` below the plot, where it says what the intervals are; '' omits it")
	fs.Var(&s.xLabel, "x-label", "use this `text` as the label of the x axis")
	fs.Var(&s.yLabel, "y-label", "use this `text` as the label of the y axis")
	s.logX.addScaleFlag(fs, "x")
}

// addCurveFlags declares the remaining flags, which apply only to a chart with a numeric y axis.
func (s *figureStyle) addCurveFlags(fs *pflag.FlagSet) {
	s.logY.addScaleFlag(fs, "y")
	fs.Var(flags.New(&s.size, render.Size{}, "size", render.ParseSize, render.Size.String), "plot-size",
		"`size` of the whole plot, like 3.3x2.4in for the column of a paper (also cm, mm, pt and px); text stays "+
			"readable, and the default caption, subtitle and title are omitted if the plot would be too small")
	fs.StringArrayVar(&s.legend, "legend", nil, "comma-separated `names` of the curves, in the order of the legend; "+
		"repeat the flag instead if a name has a comma; '' omits the legend")
	bands := fs.VarPF(&s.bands, "bands", "", "draw the confidence intervals, or omit them with --bands=false "+
		"(default true)")
	bands.NoOptDefVal = "true"
}

// firstGiven returns the name of the first style flag that was given, or "" if none was.
func (s *figureStyle) firstGiven() string {
	isGiven := map[string]bool{
		"plot-size": s.size != render.Size{},
		"title":     s.title.given,
		"subtitle":  s.subtitle.given,
		"caption":   s.caption.given,
		"x-label":   s.xLabel.given,
		"y-label":   s.yLabel.given,
		"legend":    s.legend != nil,
		"bands":     s.bands.given,
		"log-x":     s.logX.given,
		"log-y":     s.logY.given,
	}
	for name := range strings.FieldsSeq(figureFlagNames) {
		if isGiven[name] {
			return name
		}
	}
	return ""
}

// checkPlot checks, before any run is made, that the plot can be written. It refuses style flags without --plot.
func (o *figureOptions) checkPlot() error {
	if o.plot == "" {
		if name := o.firstGiven(); name != "" {
			return problem.Usagef("--%s requires --plot", name).WithHint("add --plot FILE")
		}
		return nil
	}

	if _, err := render.FormatFromPath(o.plot); err != nil && !o.plotsCSV() {
		return problem.Usagef("cannot plot to %q: unsupported file extension", o.plot).
			WithHint("use .svg, .png or .pdf, or .csv for the points")
	}
	return outfile.Check("the plot", o.plot)
}

func (o *figureOptions) plotsCSV() bool { return strings.EqualFold(filepath.Ext(o.plot), ".csv") }

// savePlot applies the flags to a chart, and writes it.
func (o *figureOptions) savePlot(c *cli, chart render.Chart) error {
	if o.plotsCSV() {
		return c.saveAndName("the points of the plot", o.plot, chart.WriteCSV)
	}

	for _, each := range chart.All() {
		o.scaleAxes(c, each)
		if o.title.given {
			each.Title = ""
		}
		if o.caption.given {
			each.Caption = ""
		}
	}

	last := chart.All()[len(chart.Below)]
	chart.Title = o.title.or(chart.Title)
	chart.Subtitle = o.subtitle.or(chart.Subtitle)
	chart.X.Label = o.xLabel.or(chart.X.Label)
	chart.Y.Label = o.yLabel.or(chart.Y.Label)
	last.Caption = o.caption.or(last.Caption)
	chart.Warn = c.warnOnce
	chart.Size = o.size
	o.omitDefaultTexts(c, &chart)

	format, _ := render.FormatFromPath(o.plot) // checkPlot has found it valid
	return c.saveAndName("the plot", o.plot, func(w io.Writer) error { return render.DrawChart(w, chart, format) })
}

// scaleAxes applies --log-x and --log-y to a chart, and adds to its caption what a logarithmic axis cannot show.
func (s *figureStyle) scaleAxes(c *cli, chart *render.Chart) {
	chart.X.Log = s.logX.or(chart.X.Log)
	if s.logY.given {
		chart.SetLogY(s.logY.isOn)
	}
	for _, note := range chart.FitLogAxes() {
		chart.Caption += " " + text.Capitalized(note) + "."

		// Also print the note if the user asked for a logarithmic axis, or if --caption will replace the caption that
		// has the note.
		if s.logX.isOn || s.logY.isOn || s.caption.given {
			c.note("%s", note)
		}
	}
}

// omitDefaultTexts makes room in a chart that is too small for its texts. It removes the caption, the subtitle and the
// title, in this order, until there is enough room, but keeps each text that a flag has set. It prints the removed
// texts, so that the user can put them into the caption in a paper.
func (s *figureStyle) omitDefaultTexts(c *cli, chart *render.Chart) {
	var omitted []string // in the order of the chart, from top to bottom
	omitIfCrowded := func(words *string, flag plotText) {
		if !flag.given && *words != "" && chart.IsCrowded() {
			omitted = slices.Insert(omitted, 0, text.Printable(*words))
			*words = ""
		}
	}
	for _, each := range slices.Backward(chart.All()) {
		omitIfCrowded(&each.Caption, s.caption)
		omitIfCrowded(&each.Subtitle, s.subtitle)
		omitIfCrowded(&each.Title, s.title)
	}

	if omitted != nil {
		const indentWidth = 2
		sentences := strings.ReplaceAll(strings.Join(omitted, ". "), ".. ", ". ") // a caption has its own period
		lines := text.Wrap(sentences, text.Width-indentWidth)
		indented := text.Indent(strings.Join(lines, "\n"))
		c.note("this text does not fit into the plot; put it into your caption:")
		c.inform("%s", indented)
	}
}

// maxPlotText is the maximum length of a text in a figure, in characters. The figure grows with its texts.
const maxPlotText = 2000

// plotText is a flag that replaces a text of a figure. An empty value omits the text.
type plotText struct {
	text  string
	given bool
}

func (t *plotText) Set(text string) error {
	if utf8.RuneCountInString(text) > maxPlotText {
		return fmt.Errorf("it must have at most %d characters", maxPlotText)
	}
	t.text = text
	t.given = true
	return nil
}

func (t *plotText) String() string { return t.text }
func (t *plotText) Type() string   { return "string" }

// or returns the text of the flag, or fallback if the flag was not given.
func (t *plotText) or(fallback string) string {
	switch {
	case !t.given:
		return fallback
	case t.text == "":
		return " " // a space omits the text, whereas a drawing would replace "" by its default text
	}
	return t.text
}

// plotSwitch is a boolean flag whose default depends on the figure.
type plotSwitch struct{ isOn, given bool }

func (s *plotSwitch) addScaleFlag(fs *pflag.FlagSet, axis string) {
	usage := fmt.Sprintf("make the %s axis of the plot logarithmic, or linear with --log-%[1]s=false "+
		"(default: chosen from the values)", axis)
	flag := fs.VarPF(s, "log-"+axis, "", usage)
	flag.NoOptDefVal = "true"
}

func (s *plotSwitch) Set(text string) (err error) {
	s.isOn, err = strconv.ParseBool(text)
	s.given = true
	return err
}

func (s *plotSwitch) String() string   { return strconv.FormatBool(s.isOn) }
func (s *plotSwitch) Type() string     { return "bool" }
func (s *plotSwitch) IsBoolFlag() bool { return true }

// or returns the value of the flag, or fallback if the flag was not given.
func (s *plotSwitch) or(fallback bool) bool {
	if s.given {
		return s.isOn
	}
	return fallback
}
