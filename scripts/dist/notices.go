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

// component is a part of the programs that has a licence of its own.
type component struct {
	root string          // the directory of its source
	used map[string]bool // the directories in it whose code is linked, and those above them; relative
}

// notices returns the licence texts of all that is linked into the programs that a pattern of packages names.
func notices(ctx context.Context, p platform, programs string) ([]byte, error) {
	components, err := listComponents(ctx, p, programs)
	if err != nil {
		return nil, err
	}
	text := bytes.NewBufferString(noticesIntro)
	for _, name := range slices.Sorted(maps.Keys(components)) {
		source := os.DirFS(components[name].root)
		paths, err := licenceFiles(source, components[name].used)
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
			fmt.Fprintf(text, "\n%s\n%s: %s\n%s\n\n%s\n", rule, name, path, rule,
				asUTF8(bytes.TrimSpace(content)))
		}
	}
	return text.Bytes(), nil
}

// asUTF8 reads a text that is not UTF-8 as Latin-1, which the FreeType License is.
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

// listComponents returns the modules that the programs import, Go itself, and the library in the web UI, by
// name and version.
func listComponents(ctx context.Context, p platform, programs string) (map[string]component, error) {
	out, err := output(ctx, p.environment(), "go", "list", "-deps", "-json=Dir,Module", programs)
	if err != nil {
		return nil, err
	}
	components := map[string]component{
		"uPlot":       {"internal/web/page/vendor", map[string]bool{".": true}},
		"world-atlas": {"internal/web/page/picture/land", map[string]bool{".": true}},
	}
	for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); {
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
			continue
		}
		name := m.Path + " " + m.Version
		if components[name].used == nil {
			components[name] = component{m.Dir, map[string]bool{".": true}}
		}
		for dir, _ := filepath.Rel(m.Dir, listed.Dir); dir != "."; dir = path.Dir(dir) {
			components[name].used[dir] = true
		}
		// It has the same LICENSE and PATENTS as Go, whose own files some distributions leave out.
		if m.Path == "golang.org/x/sync" {
			components["Go and its standard library"] = component{m.Dir, map[string]bool{".": true}}
		}
	}
	return components, nil
}

var (
	licenceFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)([-.].*)?$`)
	licenceDir  = regexp.MustCompile(`(?i)^(third.party.)?licen[cs]es$`)
)

// licenceFiles lists the licence texts in the used directories of a source, in a fixed order.
func licenceFiles(source fs.FS, used map[string]bool) (paths []string, _ error) {
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && !used[name] && !licenceDir.MatchString(entry.Name()):
			return fs.SkipDir
		case entry.IsDir() || path.Ext(name) == ".go":
		case licenceFile.MatchString(entry.Name()) || licenceDir.MatchString(path.Base(path.Dir(name))):
			paths = append(paths, name)
		}
		return nil
	})
	return paths, err
}
