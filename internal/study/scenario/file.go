package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/BurntSushi/toml"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

const (
	// The keys of a scenario file that are not flags.
	topologyKey = "topology"
	paramsKey   = "params"

	// mustBeValue is the format of the error for a key whose value no flag can take.
	mustBeValue = "%s must be a number, a string, a boolean, or an array of these"
)

// scenarioFile is a scenario file that is being read. Its keys set flags.
type scenarioFile struct {
	path     string
	text     string
	flags    *pflag.FlagSet
	scenario *Scenario
	skipped  []string // the keys that the command does not use
	isStored bool     // the file has earlier results
	inputs   []Input  // the input files that the JSON of earlier results lists; nil for TOML
}

// ReadFile fills the scenario from a TOML file, or from the JSON of earlier results. Flags that were given take
// precedence.
func (s *Scenario) ReadFile(path string, content []byte) error {
	content, _ = io.ReadAll(textfile.NewReader(bytes.NewReader(content))) // reading memory cannot fail
	if len(bytes.TrimSpace(content)) == 0 {
		return problem.Usagef("--scenario %s: the file is empty", path).
			WithHint("see gossip help scenarios for the format, or omit --scenario")
	}

	file := scenarioFile{path: path, text: string(content), flags: s.FlagSet, scenario: s}
	decode := file.decodeTOML
	if isJSON(content) {
		decode = file.decodeResults
		file.isStored = true
	}
	values, keys, err := decode()
	if err != nil {
		return err
	}

	for _, key := range keys {
		if err := file.setKey(key, values); err != nil {
			return err
		}
	}

	s.hasFile = true
	if s.Command == settings.Run && s.Preset.Name == "" { // the file describes the same network as in a simulation
		s.SetDefaultNodes(SimulatedNodes)
	}
	if file.skipped != nil {
		s.InputNotes = append(s.InputNotes,
			fmt.Sprintf("%s: gossip %v does not use %s", path, s.Command, text.And(file.skipped)))
	}
	return nil
}

// setKey applies one key of the file to the scenario. key holds the parts of a dotted key, such as "params" and "k".
// values holds the whole file.
func (f *scenarioFile) setKey(key []string, values map[string]any) error {
	name := key[0]
	if name == topologyKey {
		return f.setTopology(values[name])
	}
	if name != paramsKey {
		return f.setFlag(name, values[name])
	}

	if len(key) == 1 { // the table itself; each parameter follows with a key of its own
		if _, ok := values[name].(map[string]any); !ok {
			return f.keyError(name, "write [params], followed by lines such as k = 3", "%s must be a table", name)
		}
		return nil
	}
	if f.scenario.Skips("param") {
		f.skipped = appendNew(f.skipped, paramsKey)
		return nil
	}

	param := key[1]
	if f.scenario.Params.Has(flags.ParamName(param)) {
		return nil // the command line takes precedence
	}
	return f.setParam(param, values[paramsKey].(map[string]any)[param])
}

// decodeTOML returns the values of the file, and its keys in their order.
func (f *scenarioFile) decodeTOML() (values map[string]any, keys [][]string, _ error) {
	if err := f.refuseOtherSystems(); err != nil {
		return nil, nil, err
	}
	if err := textfile.CheckTOML(f.text); err != nil {
		return nil, nil, problem.Usagef("%s, %v", f.path, err).WithHint("see gossip help scenarios for the format")
	}

	meta, err := toml.Decode(f.text, &values)
	if bad, ok := errors.AsType[toml.ParseError](err); ok {
		return nil, nil, f.syntaxError(bad)
	}
	if err != nil {
		return nil, nil, problem.Usagef("%s: %v", f.path, err)
	}

	for _, key := range meta.Keys() {
		keys = append(keys, key)
	}
	return values, keys, nil
}

// syntaxError returns the error for invalid TOML. A large seed gets an error of its own, because seeds may exceed
// 2^63-1, the largest integer of TOML.
func (f *scenarioFile) syntaxError(bad toml.ParseError) error {
	if bad.LastKey == "seed" {
		// Cut the literal out of the file, without trusting that the position is within the text.
		start := min(max(bad.Position.Start, 0), len(f.text))
		end := min(start+max(bad.Position.Len, 0), len(f.text))
		literal := f.text[start:end]

		seed, err := strconv.ParseUint(literal, 0, 64)
		switch {
		case errors.Is(err, strconv.ErrRange):
			return f.set("seed", "seed", literal) // the flag refuses the number, and explains why
		case err == nil && seed > math.MaxInt64:
			return f.keyError("seed", fmt.Sprintf(`write it as a string: seed = "%d"`, seed),
				"seed: a TOML integer can be at most %d", int64(math.MaxInt64))
		}
	}
	return problem.Usagef("%s, line %d: %s", f.path, bad.Position.Line, bad.Message)
}

// validKeys returns the keys that a file may have: the settings, and the flags for the output of simulate and run.
var validKeys = sync.OnceValue(func() []string {
	names := []string{topologyKey, paramsKey}
	for _, f := range Simulation().All {
		if f.Name != "param" { // a file has the table params instead
			names = append(names, f.Name)
		}
	}
	names = appendNew(names, displayFlags()...)
	return appendNew(names, "trace", "open")
})

// setFlag sets the flag with the name of a key.
func (f *scenarioFile) setFlag(key string, value any) error {
	if names := validKeys(); !slices.Contains(names, key) {
		hint := text.Suggest(strings.ReplaceAll(key, "_", "-"), names,
			"the keys are topology, params and the flags of gossip simulate; see gossip help scenarios")
		return f.keyError(key, hint, "unknown scenario key %q", key)
	}

	// Skips is true for every name that is not in the table of settings. But the commands that sweep have flags of
	// their own outside that table, such as --plot, and these must not be skipped.
	isSetting := f.scenario.Flag(key) != nil
	hasOwnFlags := f.scenario.Command.Has(settings.Sweeps)
	isOwnFlag := hasOwnFlags && !isSetting && f.flags.Lookup(key) != nil
	if !isOwnFlag && f.scenario.Skips(key) {
		f.skipped = appendNew(f.skipped, key)
		return nil
	}
	if f.flags.Changed(key) {
		return nil // the command line takes precedence
	}

	if key == "fault" {
		texts, err := f.withFaultTexts(value)
		if err != nil {
			return err
		}
		return f.setTexts(key, texts)
	}
	if key == "write" || key == "legend" {
		return f.setTexts(key, value)
	}
	return f.setValue(key, value)
}

// setValue sets a flag that takes one argument. An array becomes a list, and the path of an input file is resolved.
func (f *scenarioFile) setValue(key string, value any) error {
	arg, ok := scenarioValue(value)
	if !ok {
		return f.keyError(key, "see gossip help simulate", mustBeValue, key)
	}
	if list, isList := value.([]any); isList && key == "upload" && settings.HasClasses(arg) {
		arg = joinUploads(list) // commas already separate the classes within each value
	}
	if f.namesFile(key, arg) {
		var err error
		if arg, err = f.findInput(key, arg); err != nil {
			return err
		}
	}
	return f.set(key, key, arg)
}

// setTexts sets a flag that can be repeated: fault, write or legend. The value is one string, or a list of strings.
func (f *scenarioFile) setTexts(key string, value any) error {
	texts, isList := value.([]any)
	if !isList {
		texts = []any{value}
	}

	for _, each := range texts {
		text, ok := each.(string)
		if !ok {
			hint := `write fault = ["crash 30% at 2s"] above the first table`
			if key != "fault" {
				hint = "put it in quotation marks"
			}
			return f.keyError(key, hint, "a %s must be a string", key)
		}
		if err := f.set(key, key, text); err != nil {
			return err
		}
	}
	return nil
}

func (f *scenarioFile) setParam(name string, value any) error {
	text, ok := scenarioValue(value)
	if !ok || text == "" {
		return f.keyError(name, "see gossip describe-protocol", mustBeValue, name)
	}
	return f.set(name, "param", name+"="+text)
}

// set sets a flag to a text. Its error names the key of the file that the text came from.
func (f *scenarioFile) set(key, flag, text string) error {
	if f.isStored {
		f.scenario.storedFlags = append(f.scenario.storedFlags, "--"+flag+" "+text)
	}

	err := f.flags.Set(flag, text)
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		err = flags.ExplainError(f.flags.Lookup(flag), errors.Unwrap(invalid))
	}
	if err != nil {
		hint := fmt.Sprintf("correct it, or override it with --%s; see gossip help %v", flag, f.scenario.Command)
		return f.keyError(key, hint, "%s: %v", key, err)
	}
	return nil
}

// keyError returns an error about a key, which includes the key's line number.
func (f *scenarioFile) keyError(key, hint string, format string, args ...any) error {
	return problem.Usagef("%s: %s", f.position(key, 1), fmt.Sprintf(format, args...)).WithHint(hint)
}

// position returns the path of the file and the line of the nth occurrence of a key, counted from 1. If there is no
// such line, it returns only the path.
func (f *scenarioFile) position(key string, nth int) string {
	number, occurrences := 0, 0
	for line := range strings.Lines(f.text) {
		number++
		name, _, _ := strings.Cut(line, "=")
		if strings.Trim(name, " \t\r\n[]\"'") != key { // a key may be quoted, or be the [[header]] of a table
			continue
		}

		occurrences++
		if occurrences == nth {
			return fmt.Sprintf("%s, line %d", f.path, number)
		}
	}
	return f.path
}

// scenarioValue converts a decoded value to the text that a flag takes. It reports false if no flag takes such a value.
func scenarioValue(value any) (string, bool) {
	switch v := value.(type) {
	case string:
		return v, true
	case int64, bool:
		return fmt.Sprint(v), true
	case float64:
		return strconv.FormatFloat(v, 'g', -1, 64), true
	case []any:
		words := make([]string, len(v))
		for i, each := range v {
			text, ok := scenarioValue(each)
			if _, nested := each.([]any); nested || !ok {
				return "", false
			}
			words[i] = text
		}
		return strings.Join(words, ","), len(words) > 0
	}
	return "", false
}
