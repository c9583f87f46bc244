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

	"gossip/internal/base/lazyre"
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

	mustBeValue = "%s must be a number, a string, a boolean, or an array of these"
)

// scenarioFile is a scenario file that is being read. Its keys set flags.
type scenarioFile struct {
	path     string
	text     string
	flags    *pflag.FlagSet
	scenario *Scenario
	skipped  []string // the keys that the command does not use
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
	if file.skipped != nil {
		s.InputNotes = append(s.InputNotes,
			fmt.Sprintf("%s: gossip %v does not use %s", path, s.Command, text.And(file.skipped)))
	}
	return nil
}

// setKey applies one key of the file to the scenario. A dotted key, such as params.k, has several parts. values holds
// the whole file.
func (s *scenarioFile) setKey(key []string, values map[string]any) error {
	name := key[0]
	if name == topologyKey {
		return s.setTopology(values[name])
	}
	if name != paramsKey {
		return s.setFlag(name, values[name])
	}

	if len(key) == 1 { // the table itself; each parameter follows with a key of its own
		if _, ok := values[name].(map[string]any); !ok {
			return s.keyError(name, "write [params], followed by lines such as k = 3", "%s must be a table", name)
		}
		return nil
	}
	if s.scenario.Skips("param") {
		s.skipped = appendNew(s.skipped, paramsKey)
		return nil
	}

	param := key[1]
	if s.scenario.Params.Has(flags.ParamName(param)) {
		return nil // the command line takes precedence
	}
	return s.setParam(param, values[paramsKey].(map[string]any)[param])
}

// decodeTOML returns the values of the file, and its keys in their order.
func (s *scenarioFile) decodeTOML() (values map[string]any, keys [][]string, _ error) {
	if err := s.refuseConsul(); err != nil {
		return nil, nil, err
	}
	if err := textfile.CheckTOML(s.text); err != nil {
		return nil, nil, problem.Usagef("%s, %v", s.path, err).WithHint("see gossip help scenarios for the format")
	}

	meta, err := toml.Decode(s.text, &values)
	if bad, ok := errors.AsType[toml.ParseError](err); ok {
		return nil, nil, s.syntaxError(bad)
	}
	if err != nil {
		return nil, nil, problem.Usagef("%s: %v", s.path, err)
	}

	for _, key := range meta.Keys() {
		keys = append(keys, key)
	}
	return values, keys, nil
}

// consulPattern matches the keys of a Consul agent's configuration, in HCL or JSON. A scenario has none of these keys.
var consulPattern = lazyre.New(`(?m)^(\s*|\s*\{.*)"?(gossip_[lw]an|datacenter|data_dir|retry_join)"?\s*[={:]`)

func (s *scenarioFile) refuseConsul() error {
	if !consulPattern().MatchString(s.text) {
		return nil
	}
	return problem.Usagef("%s is a configuration of Consul, not a scenario", s.path).
		WithHint("give each setting of its gossip_lan block as a parameter, like\n" +
			"--preset consul-lan --param probe_interval=2s --param suspicion_mult=6\n" +
			"for gossip_wan, use --preset consul-wan")
}

// syntaxError returns the error for invalid TOML. A large seed gets an error of its own, because seeds may exceed
// 2^63-1, the largest integer of TOML.
func (s *scenarioFile) syntaxError(bad toml.ParseError) error {
	if bad.LastKey == "seed" {
		start := min(max(bad.Position.Start, 0), len(s.text))
		end := min(start+max(bad.Position.Len, 0), len(s.text))
		literal := s.text[start:end]

		seed, err := strconv.ParseUint(literal, 0, 64)
		switch {
		case errors.Is(err, strconv.ErrRange):
			return s.set("seed", "seed", literal) // the flag refuses the number, and explains why
		case err == nil && seed > math.MaxInt64:
			return s.keyError("seed", fmt.Sprintf(`write it as a string: seed = "%d"`, seed),
				"seed: a TOML integer can be at most %d", int64(math.MaxInt64))
		}
	}
	return problem.Usagef("%s, line %d: %s", s.path, bad.Position.Line, bad.Message)
}

// keys returns the keys that a file may have: the settings, and the flags for the output of simulate and run.
var keys = sync.OnceValue(func() []string {
	names := []string{topologyKey, paramsKey}
	for _, f := range Simulation().All {
		if f.Name != "param" {
			names = append(names, f.Name)
		}
	}
	names = appendNew(names, displayFlags()...)
	return appendNew(names, "trace", "open")
})

// setFlag sets the flag with the name of a key.
func (s *scenarioFile) setFlag(key string, value any) error {
	if names := keys(); !slices.Contains(names, key) {
		hint := "valid keys are " + strings.Join(names, ", ")
		if near := text.Nearest(strings.ReplaceAll(key, "_", "-"), names); len(near) > 0 {
			hint = "did you mean " + text.Or(near) + "?"
		}
		return s.keyError(key, hint, "unknown scenario key %q", key)
	}

	if s.scenario.Command == settings.Advise && key == "messages" && fmt.Sprint(value) == "0" {
		return nil // the simulations of advise have no messages either
	}

	// The commands that sweep or advise have flags outside the table of settings, such as --plot.
	setting := s.scenario.Flag(key)
	hasOwnFlags := s.scenario.Command.Has(settings.Sweeps | settings.Advise)
	isOwnFlag := hasOwnFlags && setting == nil && s.flags.Lookup(key) != nil
	if !isOwnFlag && s.scenario.Skips(key) {
		s.skipped = appendNew(s.skipped, key)
		return nil
	}
	if s.flags.Changed(key) {
		return nil // the command line takes precedence
	}

	switch key {
	case "fault":
		texts, err := s.withFaultTexts(value)
		if err != nil {
			return err
		}
		return s.setTexts(key, texts)
	case "write", "legend":
		return s.setTexts(key, value)
	}

	arg, ok := scenarioValue(value)
	if !ok {
		return s.keyError(key, "see gossip help simulate", mustBeValue, key)
	}
	if list, isList := value.([]any); isList && key == "upload" && settings.HasClasses(arg) {
		arg = joinUploads(list)
	}
	if setting != nil && setting.Domain.NamesFile(arg) {
		var err error
		if arg, err = s.findInput(key, arg); err != nil {
			return err
		}
	}
	return s.set(key, key, arg)
}

// setTexts sets a flag that can be repeated: fault, write or legend. The value is one string, or a list of strings.
func (s *scenarioFile) setTexts(key string, value any) error {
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
			return s.keyError(key, hint, "a %s must be a string", key)
		}
		if err := s.set(key, key, text); err != nil {
			return err
		}
	}
	return nil
}

func (s *scenarioFile) setParam(name string, value any) error {
	text, ok := scenarioValue(value)
	if !ok || text == "" {
		return s.keyError(name, "see gossip describe-protocol", mustBeValue, name)
	}
	return s.set(name, "param", name+"="+text)
}

// set sets a flag to a text. Its error names the key of the file that the text came from.
func (s *scenarioFile) set(key, flag, text string) error {
	err := s.flags.Set(flag, text)
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		err = flags.ExplainError(s.flags.Lookup(flag), errors.Unwrap(invalid))
	}
	if err != nil {
		hint := fmt.Sprintf("correct it, or override it with --%s; see gossip help %v", flag, s.scenario.Command)
		return s.keyError(key, hint, "%s: %v", key, err)
	}
	return nil
}

// keyError returns an error about a key, which includes the key's line number.
func (s *scenarioFile) keyError(key, hint string, format string, args ...any) error {
	return problem.Usagef("%s: %s", s.position(key, 1), fmt.Sprintf(format, args...)).WithHint(hint)
}

// position returns the path of the file and the line of the nth occurrence of a key, counted from 1. If there is no
// such line, it returns only the path.
func (s *scenarioFile) position(key string, nth int) string {
	number, occurrences := 0, 0
	for line := range strings.Lines(s.text) {
		number++
		name, _, _ := strings.Cut(line, "=")
		if strings.Trim(name, " \t\r\n[]\"'") != key {
			continue
		}

		occurrences++
		if occurrences == nth {
			return fmt.Sprintf("%s, line %d", s.path, number)
		}
	}
	return s.path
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
