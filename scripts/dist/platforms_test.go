package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// TestLongProgramsHaveValidTypesWith32Bits finds constants that overflow an int, and system calls that a
// platform lacks. It only checks types, because compiling all dependencies would take minutes.
func TestLongProgramsHaveValidTypesWith32Bits(t *testing.T) {
	testenv.Long(t)
	testenv.DependOnSources(t)
	files, parsed := token.NewFileSet(), make(map[string]*ast.File)
	for _, arch := range []string{"386", "arm"} {
		out, err := output(t.Context(), platform{"linux", arch}.environment(),
			"go", "list", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap,Module", "gossip/cmd/...")
		require.NoError(t, err)
		checked := map[string]*types.Package{"unsafe": types.Unsafe}
		for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); { // imports come first
			var p struct {
				ImportPath, Dir string
				GoFiles         []string
				ImportMap       map[string]string
				Module          struct{ Main bool }
			}
			require.NoError(t, packages.Decode(&p))
			if p.ImportPath == "unsafe" {
				continue
			}
			var source []*ast.File
			for _, name := range p.GoFiles {
				path := filepath.Join(p.Dir, name)
				if parsed[path] == nil {
					parsed[path], err = parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
					require.NoError(t, err)
				}
				source = append(source, parsed[path])
			}
			config := types.Config{Importer: importer{checked, p.ImportMap}, Sizes: types.SizesFor("gc", arch),
				IgnoreFuncBodies: !p.Module.Main, Error: func(err error) { assert.NoError(t, err, arch) }}
			checked[p.ImportPath], _ = config.Check(p.ImportPath, files, source, nil)
		}
	}
}

type importer struct {
	checked  map[string]*types.Package
	vendored map[string]string // the full paths of the packages that the standard library vendors
}

func (i importer) Import(path string) (*types.Package, error) {
	return i.checked[cmp.Or(i.vendored[path], path)], nil
}
