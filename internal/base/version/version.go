// Package version identifies the build of the running program.
package version

import (
	"fmt"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
)

// Number is the version of gossip. Nodes tell it to each other.
const Number = "0.5.0"

// Build describes the build of a program. Its fields are the JSON output of the command "gossip version".
type Build struct {
	Version  string `json:"version"`
	Module   string `json:"module,omitempty"` // the user's module, if any; Commit then belongs to that module
	Commit   string `json:"commit,omitempty"` // the commit of the source, if it was built from a repository
	Modified bool   `json:"modified"`         // the source was changed since that commit
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

// Current returns the build of the running program.
func Current() Build {
	build := Build{
		Version:  Number,
		Module:   Module(),
		Go:       runtime.Version(),
		Platform: runtime.GOOS + "/" + runtime.GOARCH,
	}

	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			switch setting.Key {
			case "vcs.revision":
				build.Commit = setting.Value
			case "vcs.modified":
				build.Modified = setting.Value == "true"
			}
		}
	}
	return build
}

// Module returns the path of the user's module that the program was built from, with "@" and its version if Go knows
// one. It is "" for gossip itself.
func Module() string { return module() }

var module = sync.OnceValue(func() string {
	info, ok := debug.ReadBuildInfo()
	switch {
	case !ok || info.Main.Path == "gossip":
		return ""
	case strings.HasPrefix(info.Main.Version, "v"): // an unknown version is "(devel)" or ""
		return info.Main.Path + "@" + info.Main.Version
	default:
		return info.Main.Path
	}
})

// Source identifies the source code of the running program. It leaves out the platform, which does not affect the
// results of a simulation.
func Source() string { return source() }

var source = sync.OnceValue(func() string {
	b := Current()
	words := fmt.Sprintf("%s %s %.12s", b.Version, b.Module, b.Commit)
	if b.Modified {
		words += " modified"
	}
	return strings.Join(strings.Fields(words), " ") // an empty module or commit has left a surplus space
})

// String returns what --version prints after the name of the program.
func (b Build) String() string {
	source := ""
	switch {
	case b.Commit != "" && b.Modified:
		source = fmt.Sprintf(" (%.12s, modified)", b.Commit)
	case b.Commit != "":
		source = fmt.Sprintf(" (%.12s)", b.Commit)
	}
	if b.Module != "" {
		source = " in module " + b.Module + source
	}
	return fmt.Sprintf("%s%s %s %s", b.Version, source, b.Go, b.Platform)
}

// IdentifiesSource reports whether a result of Build.String names an unmodified commit. Otherwise two builds
// with the same description may come from different sources.
func IdentifiesSource(description string) bool {
	// String writes "(<commit>)" for an unmodified commit, and "(<commit>, modified)" otherwise.
	return regexp.MustCompile(`\([0-9a-f]+\)`).MatchString(description)
}
