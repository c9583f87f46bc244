package plotfile

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/outfile"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

// ChartFlagNames lists the flags that change a plot, for the sections of the help.
const ChartFlagNames = "plot-size title subtitle caption x-label y-label legend bands log-x log-y"

// ChartOptions are the flags for a figure with curves.
type ChartOptions struct {
	Plot string // the file of --plot; empty if no plot is wanted
	ChartStyle
}

// ChartStyle holds the flags that replace the defaults of a figure.
type ChartStyle struct {
	Headings
	caption, xLabel, yLabel plotText
	logX, logY, Bands       plotSwitch
	size                    render.Size
	Legend                  []string
}

// Headings are the flags for the text above a figure or a drawing.
type Headings struct{ Title, Subtitle plotText }

// AddFlags declares --title and --subtitle.
func (h *Headings) AddFlags(fs *pflag.FlagSet) {
	fs.Var(&h.Title, "title", "use this `text` as the title of the plot; '' omits it")
	fs.Var(&h.Subtitle, "subtitle", "use this `text` below the title of the plot; '' omits it")
}

// AddFlags declares the flags that apply to every chart: those for the texts and the x axis.
func (s *ChartStyle) AddFlags(fs *pflag.FlagSet) {
	s.Headings.AddFlags(fs)
	fs.Var(&s.caption, "caption",
		"use this `text` below the plot, where it says what the intervals are; '' omits it")
	fs.Var(&s.xLabel, "x-label", "use this `text` as the label of the x axis")
	fs.Var(&s.yLabel, "y-label", "use this `text` as the label of the y axis")
	s.logX.addScaleFlag(fs, "x")
}

// AddCurveFlags declares the remaining flags, which apply only to a chart with a numeric y axis.
func (s *ChartStyle) AddCurveFlags(fs *pflag.FlagSet) {
	s.logY.addScaleFlag(fs, "y")
	fs.Var(flags.New(&s.size, render.Size{}, "size", render.ParseSize, render.Size.String), "plot-size",
		"`size` of the whole plot, like 3.3x2.4in for the column of a paper (also cm, mm, pt and px); text stays "+
			"readable, and the default caption, subtitle and title are omitted if the plot would be too small")
	fs.StringArrayVar(&s.Legend, "legend", nil, "comma-separated `names` of the curves, in the order of the legend; "+
		"repeat the flag instead if a name has a comma; '' omits the legend")
	bands := fs.VarPF(&s.Bands, "bands", "", "draw the confidence intervals, or omit them with --bands=false "+
		"(default true)")
	bands.NoOptDefVal = "true"
}

// FirstGiven returns the name of the first style flag that was given, or "" if none was.
func (s *ChartStyle) FirstGiven() string {
	isGiven := map[string]bool{
		"plot-size": s.size != render.Size{},
		"title":     s.Title.given,
		"subtitle":  s.Subtitle.given,
		"caption":   s.caption.given,
		"x-label":   s.xLabel.given,
		"y-label":   s.yLabel.given,
		"legend":    s.Legend != nil,
		"bands":     s.Bands.given,
		"log-x":     s.logX.given,
		"log-y":     s.logY.given,
	}
	for name := range strings.FieldsSeq(ChartFlagNames) {
		if isGiven[name] {
			return name
		}
	}
	return ""
}

// CheckPlot checks, before any run is made, that the plot can be written. It refuses style flags without --plot.
func (o *ChartOptions) CheckPlot() error {
	if o.Plot == "" {
		if name := o.FirstGiven(); name != "" {
			return problem.Usagef("--%s requires --plot", name).WithHint("add --plot FILE")
		}
		return nil
	}

	if _, err := render.FormatFromPath(o.Plot); err != nil && !o.PlotsCSV() {
		return problem.Usagef("cannot plot to %q: unsupported file extension", o.Plot).
			WithHint("use .svg, .png or .pdf, or .csv for the points")
	}
	return outfile.Check("the plot", o.Plot)
}

// PlotsCSV reports whether the file gets the points of the chart instead of an image.
func (o *ChartOptions) PlotsCSV() bool { return strings.EqualFold(filepath.Ext(o.Plot), ".csv") }

// SavePlot applies the flags to a chart, and writes it.
func (o *ChartOptions) SavePlot(c *running.Command, chart render.Chart) error {
	if o.PlotsCSV() {
		return c.SaveAndName("the points of the plot", o.Plot, chart.WriteCSV)
	}

	for _, each := range chart.All() {
		o.scaleAxes(c, each)
		if o.Title.given {
			each.Title = ""
		}
		if o.caption.given {
			each.Caption = ""
		}
	}

	last := chart.All()[len(chart.Below)]
	chart.Title = o.Title.Or(chart.Title)
	chart.Subtitle = o.Subtitle.Or(chart.Subtitle)
	chart.X.Label = o.xLabel.Or(chart.X.Label)
	chart.Y.Label = o.yLabel.Or(chart.Y.Label)
	last.Caption = o.caption.Or(last.Caption)
	chart.Warn = c.WarnOnce
	chart.Size = o.size
	o.omitDefaultTexts(c, &chart)

	format, _ := render.FormatFromPath(o.Plot) // CheckPlot has found it valid
	return c.SaveAndName("the plot", o.Plot, func(w io.Writer) error { return render.DrawChart(w, chart, format) })
}

// scaleAxes applies --log-x and --log-y to a chart, and adds to its caption what a logarithmic axis cannot show.
func (s *ChartStyle) scaleAxes(c *running.Command, chart *render.Chart) {
	chart.X.Log = s.logX.Or(chart.X.Log)
	if s.logY.given {
		chart.SetLogY(s.logY.isOn)
	}
	for _, note := range chart.FitLogAxes() {
		chart.Caption += " " + text.Capitalized(note) + "."

		// Also print the note if the user asked for a logarithmic axis, or if --caption will replace the caption that
		// has the note.
		if s.logX.isOn || s.logY.isOn || s.caption.given {
			c.Note("%s", note)
		}
	}
}

// omitDefaultTexts makes room in a chart that is too small for its texts. It removes the caption, the subtitle and the
// title, in this order, until there is enough room, but keeps each text that a flag has set. It prints the removed
// texts, so that the user can put them into the caption in a paper.
func (s *ChartStyle) omitDefaultTexts(c *running.Command, chart *render.Chart) {
	var omitted []string // in the order of the chart, from top to bottom
	omitIfCrowded := func(words *string, flag plotText) {
		if !flag.given && *words != "" && chart.IsCrowded() {
			omitted = slices.Insert(omitted, 0, text.Printable(*words))
			*words = ""
		}
	}
	for _, each := range slices.Backward(chart.All()) {
		omitIfCrowded(&each.Caption, s.caption)
		omitIfCrowded(&each.Subtitle, s.Subtitle)
		omitIfCrowded(&each.Title, s.Title)
	}

	if omitted != nil {
		const indentWidth = 2
		sentences := strings.ReplaceAll(strings.Join(omitted, ". "), ".. ", ". ") // a caption has its own period
		lines := text.Wrap(sentences, text.Width-indentWidth)
		indented := text.Indent(strings.Join(lines, "\n"))
		c.Note("this text does not fit into the plot; put it into your caption:")
		c.Inform("%s", indented)
	}
}
