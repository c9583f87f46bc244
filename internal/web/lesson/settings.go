package lesson

import (
	"cmp"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
	"gossip/topology"
)

// pageOnlyNames are the query parameters in a URL of the page that do not describe a run.
var pageOnlyNames = []string{
	"token", "show", "lesson", "step", "picks", "theme", "projector", "keys", "at", "node", "diagram", "details",
}

var percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)

// readSettings reads and checks the settings of a step or of its task. Paths become absolute; dir is the directory of
// the lesson file, with its final separator.
func readSettings(written, dir string) (url.Values, error) {
	settings := ParseQuery(written)
	known := scenario.Simulation()
	for name, values := range settings {
		flag := strings.TrimPrefix(name, form.RightPrefix)
		if flag == "processes" { // a setting of the page, which gossip simulate does not know
			isOn := func(value string) bool { return value != "" && value != "false" }
			if slices.ContainsFunc(values, isOn) {
				return nil, problem.Usagef("a lesson cannot start real processes").
					WithHint("remove " + name + " from the settings")
			}
			continue
		}

		if flag != "topology" && !known.Supports(flag) {
			return nil, unknownSetting(flag, known)
		}
		for i, value := range values {
			values[i] = withAbsolutePath(known.Flag(flag), value, dir) // Flag returns nil for the topology
		}
	}
	return settings, nil
}

// ParseQuery parses a URL of the page, or only its query. A line break separates settings as an ampersand does.
func ParseQuery(written string) url.Values {
	before, query, hasQuery := strings.Cut(written, "?")
	isURL := hasQuery && !strings.Contains(before, "=") // after an "=", the "?" is part of a value
	if isURL {
		written, _, _ = strings.Cut(query, "#")
	}

	settings := make(url.Values)
	for pair := range strings.FieldsFuncSeq(written, func(r rune) bool { return r == '&' || r == '\n' }) {
		name, value, _ := strings.Cut(pair, "=")
		name = unescape(name)
		if name != "" && !slices.Contains(pageOnlyNames, name) {
			settings.Add(name, unescape(value))
		}
	}
	return settings
}

// unescape trims and decodes a name or a value of a query. Like a browser, and unlike url.QueryUnescape, it accepts a
// percent sign that does not begin an escape.
func unescape(s string) string {
	s = strings.ReplaceAll(strings.TrimSpace(s), "+", " ")
	return percentEscape.ReplaceAllStringFunc(s, func(escape string) string {
		char, _ := url.QueryUnescape(escape) // the pattern matches only valid escapes
		return char
	})
}

func unknownSetting(name string, known *scenario.Scenario) error {
	names := []string{"topology"}
	for _, f := range known.All {
		if known.Supports(f.Name) {
			names = append(names, f.Name)
		}
	}

	hint := text.Suggest(name, names,
		"write NAME=VALUE&NAME=VALUE with the flags of gossip simulate, or copy the URL of a run from the web UI")
	return problem.Usagef("unknown setting %q", text.Excerpt(name, 40)).WithHint(hint)
}

// withAbsolutePath makes the path in a value absolute, using findBeside. A value that names no file is returned
// unchanged. flag is the flag that has the value, or nil if the value is the topology.
func withAbsolutePath(flag *settings.Flag, value, dir string) string {
	if flag == nil {
		if words := scenario.SplitTopology(value); len(words) == 2 && words[0] == topology.File {
			return topology.File + " " + findBeside(dir, words[1])
		}
		return value
	}

	if flag.Domain.NamesFile(value, dir) {
		return findBeside(dir, value)
	}
	return value
}

// findBeside returns the absolute path of a file. It looks for the file in dir, and then in the working directory,
// as is done for the files of a scenario. A file that is in neither place is assumed to be in dir. dir must be empty,
// or end with a separator.
func findBeside(dir, path string) string {
	if filepath.IsAbs(path) {
		return path
	}

	// Concatenate the paths. filepath.Join would simplify "link/..", which is wrong if link is a symbolic link.
	isInDir, isInWorkingDir := exists(dir+path), exists(path)
	if isInDir || !isInWorkingDir {
		path = dir + path
	}

	if working, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		return working + string(filepath.Separator) + path
	}
	return path
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// AddPageDefaults adds the defaults that the page would add to the settings; see withDefaults in
// page/experiment/settings.js. This way, a lesson is checked with the same run that the page shows.
func AddPageDefaults(settings url.Values) {
	defaults := map[string]string{"topology": "random-regular", "num-nodes": "16", "protocol": "dedup", "seed": "3"}

	preset, err := scenario.LookupPreset(settings.Get("preset"))
	if err == nil { // there is a preset; an unknown one is reported when the run is made
		defaults["num-nodes"] = "100"
	}
	if preset.Topology != "" {
		delete(defaults, "topology")
	}

	// dedup needs standing links. With a membership that has none, the default is another protocol.
	membership := cmp.Or(settings.Get("membership"), preset.Flag("membership"))
	for _, info := range catalog.Memberships() {
		setup, _ := info.Setup(nil) // the default parameters are valid
		if info.Name == membership && !setup.StandingLinks {
			defaults["protocol"] = catalog.DefaultPeriodicProtocol
		}
	}

	for name, value := range defaults {
		if settings.Get(name) == "" && preset.Flag(name) == "" {
			settings.Set(name, value)
		}
	}
}
