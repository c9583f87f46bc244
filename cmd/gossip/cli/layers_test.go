package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestFilesAreLayered checks that no two files of a package use each other, directly or through others. So readers can
// go from main.go or from the file of a command down.
func TestFilesAreLayered(t *testing.T) {
	t.Parallel()
	require.Contains(t, usesOfFiles(t, ".")["main.go"], "root.go")

	for _, p := range packages(t) {
		dir, isBelowCmd := strings.CutPrefix(p.ImportPath, "gossip/cmd/gossip/")
		if isBelowCmd && dir != "internal/suggest" && dir != "internal/cmdline" {
			checkNoCycle(t, usesOfFiles(t, filepath.Join("..", dir)))
		}
	}
}

// usesOfFiles returns a map in which uses[a][b] is a name that file a of a folder takes from file b.
func usesOfFiles(t *testing.T, dir string) map[string]map[string]string {
	fset := token.NewFileSet()
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	require.NoError(t, err)
	var files []*ast.File
	for _, path := range paths {
		if !strings.HasSuffix(path, "_test.go") {
			file, err := parser.ParseFile(fset, path, nil, parser.SkipObjectResolution)
			require.NoError(t, err)
			files = append(files, file)
		}
	}
	info := &types.Info{Uses: make(map[*ast.Ident]types.Object)}
	config := types.Config{Importer: noPackages{}, Error: func(error) {}} // other packages do not matter here
	here, _ := config.Check("gossip/cmd/gossip", fset, files, info)
	uses := make(map[string]map[string]string)
	for name, object := range info.Uses {
		method, ok := object.(*types.Func)
		if object.Pkg() != here || object.Parent() != here.Scope() &&
			(!ok || method.Signature().Recv() == nil) {
			continue
		}
		from, to := fset.Position(name.Pos()).Filename, fset.Position(object.Pos()).Filename
		if uses[from] == nil {
			uses[from] = make(map[string]string)
		}
		if from != to {
			uses[from][to] = object.Name()
		}
	}
	return uses
}

func checkNoCycle(t *testing.T, uses map[string]map[string]string) {
	done := make(map[string]bool)
	var visit func(file string, above []string)
	visit = func(file string, above []string) {
		if i := slices.Index(above, file); i >= 0 {
			assert.Fail(t, "files use each other", "%s", strings.Join(append(above[i:], file), " -> "))
		} else if !done[file] {
			for to := range uses[file] {
				visit(to, append(slices.Clone(above), file))
			}
			done[file] = true
		}
	}
	for file := range uses {
		visit(file, nil)
	}
}

// noPackages imports every package as an empty one.
type noPackages struct{}

func (noPackages) Import(of string) (*types.Package, error) {
	p := types.NewPackage(of, path.Base(of))
	p.MarkComplete()
	return p, nil
}
