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

// pageOnlyNames are the parts of a URL of the page that do not describe a run.
var pageOnlyNames = []string{"token", "show", "lesson", "step", "theme", "projector", "keys", "at", "node",
	"diagram"}

var percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)

// readLessonSettings reads the settings of a step, and completes them. Paths become absolute; dir is the
// directory of the lesson file, with its final separator.
func readLessonSettings(written, dir string) (url.Values, error) {
	settings := ParseQuery(written)
	known := scenario.Simulation()
	for name, values := range settings {
		own := strings.TrimPrefix(name, form.RightPrefix)
		if own == "processes" {
			if slices.ContainsFunc(values, func(value string) bool { return value != "" && value != "false" }) {
				return nil, problem.Usagef("a lesson cannot start real processes").
					WithHint("remove " + name + " from the settings")
			}
			continue
		}
		if own != "topology" && !known.Supports(own) {
			return nil, unknownSetting(own, known)
		}
		for i, value := range values {
			values[i] = withAbsolutePath(known.Flag(own), value, dir)
		}
	}
	AddPageDefaults(settings)
	return settings, nil
}

// ParseQuery reads a URL of the page, or its query. Like a browser, it accepts a percent sign that begins
// no escape. A line break separates settings as an ampersand does.
func ParseQuery(written string) url.Values {
	if before, query, found := strings.Cut(written, "?"); found && !strings.Contains(before, "=") {
		written, _, _ = strings.Cut(query, "#")
	}
	unescape := func(s string) string {
		return percentEscape.ReplaceAllStringFunc(strings.ReplaceAll(strings.TrimSpace(s), "+", " "),
			func(escape string) string {
				char, _ := url.QueryUnescape(escape) // the pattern matches only valid escapes
				return char
			})
	}
	settings := make(url.Values)
	for pair := range strings.FieldsFuncSeq(written, func(r rune) bool { return r == '&' || r == '\n' }) {
		name, value, _ := strings.Cut(pair, "=")
		if name = unescape(name); name != "" && !slices.Contains(pageOnlyNames, name) {
			settings.Add(name, unescape(value))
		}
	}
	return settings
}

func unknownSetting(name string, known *scenario.Scenario) error {
	names := []string{"topology"}
	for _, f := range known.All {
		if known.Supports(f.Name) {
			names = append(names, f.Name)
		}
	}
	hint := "write NAME=VALUE&NAME=VALUE with the flags of gossip simulate, or copy the URL of a run from the web UI"
	if near := text.Nearest(name, names); len(near) > 0 {
		hint = "did you mean " + text.Or(near) + "?"
	}
	return problem.Usagef("unknown setting %q", text.Excerpt(name, 40)).WithHint(hint)
}

// withAbsolutePath returns the value of a flag, or of the topology if flag is nil, with the file that it names
// found by findBeside.
func withAbsolutePath(flag *settings.Flag, value, dir string) string {
	if flag == nil {
		if words := scenario.SplitTopology(value); len(words) == 2 && words[0] == topology.File {
			return topology.File + " " + findBeside(dir, words[1])
		}
	} else if flag.Domain.NamesFile(value) {
		return findBeside(dir, value)
	}
	return value
}

// findBeside returns the absolute path of a file in dir, or else in the working directory, as for a scenario.
func findBeside(dir, path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	_, besideErr := os.Stat(dir + path) // filepath.Join would remove "..", which is wrong after a symbolic link
	if _, err := os.Stat(path); besideErr == nil || err != nil {
		path = dir + path
	}
	if working, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		return working + string(filepath.Separator) + path
	}
	return path
}

// AddPageDefaults sets what withDefaults in settings.js would set, so that the checked run is the shown one.
func AddPageDefaults(settings url.Values) {
	defaults := map[string]string{"topology": "random 3", "num-nodes": "16", "protocol": "dedup", "seed": "3"}
	preset, err := scenario.LookupPreset(settings.Get("preset"))
	if err == nil { // the run reports an unknown one
		defaults["num-nodes"] = "100"
	}
	membership := cmp.Or(settings.Get("membership"), preset.Flag("membership"))
	for _, info := range catalog.Memberships() {
		if setup, _ := info.Setup(nil); info.Name == membership && !setup.StandingLinks { // the defaults are valid
			defaults["protocol"] = catalog.DefaultPeriodicProtocol
		}
	}
	if preset.Topology != "" {
		delete(defaults, "topology")
	}
	for name, value := range defaults {
		if settings.Get(name) == "" && preset.Flag(name) == "" {
			settings.Set(name, value)
		}
	}
}
