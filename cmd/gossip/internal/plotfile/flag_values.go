package plotfile

import (
	"fmt"
	"strconv"
	"unicode/utf8"

	"github.com/spf13/pflag"
)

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

// Or returns the text of the flag, or fallback if the flag was not given.
func (t *plotText) Or(fallback string) string {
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

// Or returns the value of the flag, or fallback if the flag was not given.
func (s *plotSwitch) Or(fallback bool) bool {
	if s.given {
		return s.isOn
	}
	return fallback
}
