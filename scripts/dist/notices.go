package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

const noticesIntro = `Third-party software in gossip

The programs contain the components below, each under the terms that follow its name. None of them is
modified. The source of a Go module is available with: go mod download MODULE@VERSION

The modules under the Mozilla Public License 2.0 also have their source at https://MODULE, and
github.com/hashicorp/nomad/api in the directory api of https://github.com/hashicorp/nomad.

This software is based in part on the work of the FreeType Team: it uses github.com/golang/freetype
under the FreeType License, not under the GNU General Public License. Portions of this software are
copyright The FreeType Project (www.freetype.org). All rights reserved.
`

// A component is a part of the programs that has its own license.
type component struct {
	root string // the directory of the component's source

	// used holds the directories whose code is linked into the programs, and their parent directories. The paths are
	// relative to root.
	used map[string]bool
}

// newComponent returns a component of which only the root directory is used so far.
func newComponent(root string) component {
	return component{root: root, used: map[string]bool{".": true}}
}

// notices returns the license texts of all components that are linked into the given programs. The argument programs is
// a Go package pattern, such as "./cmd/...".
func notices(ctx context.Context, p platform, programs string) ([]byte, error) {
	components, err := listComponents(ctx, p, programs)
	if err != nil {
		return nil, err
	}

	text := bytes.NewBufferString(noticesIntro)
	for _, name := range slices.Sorted(maps.Keys(components)) {
		source := os.DirFS(components[name].root)
		paths, err := licenseFiles(source, components[name].used)
		if err != nil {
			return nil, fmt.Errorf("look for the licence of %s: %w", name, err)
		}
		if len(paths) == 0 {
			return nil, fmt.Errorf("%s has no licence file in %s, so it cannot be packaged",
				name, components[name].root)
		}

		for _, path := range paths {
			content, err := fs.ReadFile(source, path)
			if err != nil {
				return nil, err
			}
			rule := strings.Repeat("=", 80)
			license := asUTF8(bytes.TrimSpace(content))
			fmt.Fprintf(text, "\n%s\n%s: %s\n%s\n\n%s\n", rule, name, path, rule, license)
		}
	}
	return text.Bytes(), nil
}

// asUTF8 returns text as UTF-8. If text is not valid UTF-8, it is decoded as Latin-1, the encoding of the FreeType
// License.
func asUTF8(text []byte) string {
	if utf8.Valid(text) {
		return string(text)
	}
	chars := make([]rune, len(text))
	for i, b := range text {
		chars[i] = rune(b)
	}
	return string(chars)
}

// listComponents returns the modules that the programs import, Go itself, and the third-party files in the web UI.
// The keys are the names, followed by the version for a module.
func listComponents(ctx context.Context, p platform, programs string) (map[string]component, error) {
	out, err := output(ctx, p.environment(), "go", "list", "-deps", "-json=Dir,Module", programs)
	if err != nil {
		return nil, err
	}

	components := map[string]component{
		"world-atlas": newComponent("internal/web/page/picture/land"),
	}
	packages := json.NewDecoder(bytes.NewReader(out))
	for packages.More() {
		var listed struct {
			Dir    string
			Module *struct {
				Path, Version, Dir string
				Main               bool
			}
		}
		if err := packages.Decode(&listed); err != nil {
			return nil, fmt.Errorf("read the output of go list: %w", err)
		}
		m := listed.Module
		if m == nil || m.Main {
			continue // the package is in the standard library or in this project
		}

		name := m.Path + " " + m.Version
		if _, exists := components[name]; !exists {
			components[name] = newComponent(m.Dir)
		}

		// Mark the directory of the package and its parents, up to the root of the module.
		dir, _ := filepath.Rel(m.Dir, listed.Dir)
		for dir != "." {
			components[name].used[dir] = true
			dir = path.Dir(dir)
		}

		// Go itself needs a notice too, but some distributions of Go omit its LICENSE and PATENTS files. The module
		// x/sync has identical files, so it stands in for Go.
		if m.Path == "golang.org/x/sync" {
			components["Go and its standard library"] = newComponent(m.Dir)
		}
	}
	return components, nil
}

var (
	licenseFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)([-.].*)?$`)
	licenseDir  = regexp.MustCompile(`(?i)^(third.party.)?licen[cs]es$`)
)

// licenseFiles returns the paths of the license texts in the used directories of a source, in a fixed order. All files
// in a directory with a name such as "licenses" count as license texts, except for Go files.
func licenseFiles(source fs.FS, used map[string]bool) (paths []string, _ error) {
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			if used[name] || licenseDir.MatchString(entry.Name()) {
				return nil
			}
			return fs.SkipDir
		}
		if path.Ext(name) == ".go" {
			return nil
		}

		parent := path.Base(path.Dir(name))
		if licenseFile.MatchString(entry.Name()) || licenseDir.MatchString(parent) {
			paths = append(paths, name)
		}
		return nil
	})
	return paths, err
}
