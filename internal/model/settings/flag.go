package settings

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
)

// A Flag is a setting of one command: the row with the overrides for that command, and the values of the setting.
// Unless the row has a Var, the Flag is also the pflag.Value of the command-line flag.
type Flag struct {
	*Row // other commands share the row, so it must not be changed

	Text   string  // the argument as it was typed; the arguments of a repeated list flag are joined by commas
	Values []Value // the given values, or else the default

	command  Command
	declared *pflag.Flag // the entry in the command's FlagSet
}

// sectionAnnotation holds the Section of a flag.
const sectionAnnotation = "gossip_section"

// SectionOf returns the section of a flag, or "" if the flag is not a setting.
func SectionOf(f *pflag.Flag) Section {
	return Section(strings.Join(f.Annotations[sectionAnnotation], "")) // the annotation has one element or none
}

// everydayAnnotation marks a flag that --help lists.
const everydayAnnotation = "gossip_everyday"

// MarkEveryday marks flags as ones that --help lists. It is for a command's own flags; settings use Row.Everyday.
func MarkEveryday(fs *pflag.FlagSet, names ...string) {
	for _, name := range names {
		if err := fs.SetAnnotation(name, everydayAnnotation, []string{}); err != nil {
			panic(err)
		}
	}
}

// IsEveryday reports whether a flag is marked as one that most users of its command need.
func IsEveryday(f *pflag.Flag) bool { return f.Annotations[everydayAnnotation] != nil }

// TypedValues returns the settings that were given, as they were typed.
func TypedValues(fs *pflag.FlagSet) map[string]string {
	typed := make(map[string]string)
	fs.Visit(func(given *pflag.Flag) {
		if f, ok := given.Value.(*Flag); ok {
			typed[f.Name] = f.Text
		}
	})
	return typed
}

// Key returns the name of the setting in results.
func (f *Flag) Key() string { return strings.ReplaceAll(f.Name, "-", "_") }

// IsList reports whether the flag takes several values. Repeating such a flag adds to its values.
func (f *Flag) IsList() bool { return f.Var == nil && f.Form == List && Sweeps.Has(f.command) }

func (f *Flag) isGiven() bool { return f.declared.Changed }

func (f *Flag) isSwitch() bool { return f.Domain.kind == BoolValue }

func (f *Flag) isNeutral() bool { return f.Neutral != "" && f.String() == f.Neutral }

// Set implements pflag.Value.
func (f *Flag) Set(arg string) (err error) {
	switch {
	case f.Form == Repeated:
		f.Values = append(f.Values, Value{Text: arg})
		return nil
	case f.IsList(), f.hasOwnCommas():
		// Repeating the flag extends its text. At the first use, the text is empty, and needs no comma.
		f.Text = strings.TrimPrefix(f.Text+","+arg, ",")
	default:
		f.Text = arg
	}

	f.Values, err = f.parse(f.Text)
	return err
}

// Replace is like Set, but discards the list that the flag has so far.
func (f *Flag) Replace(arg string) error {
	f.Text = ""
	return f.Set(arg)
}

// hasOwnCommas reports whether the text so far is one value that may contain commas, such as classes of --upload.
func (f *Flag) hasOwnCommas() bool {
	return f.Domain.hasOwnCommas != nil && f.Domain.hasOwnCommas(f.Text)
}

func (f *Flag) parse(arg string) ([]Value, error) {
	if isOn, err := strconv.ParseBool(arg); err == nil && f.isSwitch() {
		arg = strconv.FormatBool(isOn) // the domain knows only true and false, and not 1, T and so on
	}

	if f.Form == Single {
		v, err := f.Domain.ParseValue(arg)
		return []Value{v}, withoutValue(err, arg)
	}

	values, err := f.Domain.Parse(arg)
	if len(values) > 1 && !f.IsList() {
		return nil, cmp.Or(f.Domain.ThousandsError(arg), f.command.OneValueError())
	}
	return values, err
}

// OneValueError returns the error for a list of values that was given to a command that does not sweep.
func (c Command) OneValueError() error {
	return fmt.Errorf("gossip %v takes one value; only simulate and run take a list", c)
}

// Texts returns the text of each value.
func (f *Flag) Texts() (texts []string) {
	for _, v := range f.Values {
		texts = append(texts, v.Text)
	}
	return texts
}

func (f *Flag) String() string {
	switch {
	case f.Var != nil:
		return f.Var.String()
	case f.hasOwnCommas():
		return f.Text
	}
	return strings.Join(f.Texts(), ",")
}

// Type implements pflag.Value. Cobra's shell completion offers a flag again if its type contains "Array".
func (f *Flag) Type() string {
	switch {
	case f.isSwitch():
		return "bool"
	case f.Form == Repeated:
		return "stringArray"
	case f.Domain.kind == Whole && !f.IsList():
		return "int"
	}
	return "number"
}
