package cli

import (
	"encoding/json"
	"errors"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/test/testenv"
)

// groups lists the folders of internal, and the public packages, from the lowest layer up. A group may
// import itself and those in its row; tests are exempt. doc/dev/architecture.md says what each is for.
func groups() [][2]string {
	const toModel = "base protocol core plugin files model"
	return [][2]string{
		{"base", ""},
		{"protocol", "base"},
		{"core", "base protocol"},
		{"plugin", "base protocol core"},
		{"files", "base core"},
		{"topology", "base files"},
		{"model", "base core plugin files topology"},
		{"sim", toModel + " topology"},
		{"study", toModel + " topology sim"},
		{"web", toModel + " topology sim study"},
		{"real", toModel},
		{"cluster", toModel + " topology real"},
		{"judge", toModel + " topology real"},
		{"live", toModel + " topology sim study web real cluster"},
		{"test", "base protocol core plugin"},
		{"protocoltest", "base protocol plugin sim study test"},
	}
}

// groupOf returns the group of a package of this module.
func groupOf(path string) string {
	group, _, _ := strings.Cut(strings.TrimPrefix(shortName(path), "protocol/"), "/")
	return group
}

// impure lists standard packages that the protocol core must not import, because they touch the outside world
// or behave differently on each run.
func impure() []string {
	return []string{"net", "os", "io", "sync", "syscall", "context", "log", "runtime", "crypto", "unsafe",
		"reflect"}
}

type listedPackage struct {
	ImportPath                         string
	Imports, TestImports, XTestImports []string
	Deps                               []string // all packages that it imports, directly or not
}

// listModule runs go list once for all tests.
var listModule = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "list", "-buildvcs=false", "-json=ImportPath,Imports,TestImports,XTestImports,Deps",
		"gossip/...").Output()
})

// packages lists the packages of this module.
func packages(t *testing.T) []listedPackage {
	t.Helper()
	testenv.DependOnSources(t)
	out, err := listModule()
	require.NoError(t, err)
	var all []listedPackage
	for decoder := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p listedPackage
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return all
		} else {
			require.NoError(t, err)
		}
		all = append(all, p)
	}
}

const harness = "gossip/cmd/gossip/internal/clitest"

func TestGroupsImportOnlyLowerOnes(t *testing.T) {
	t.Parallel()
	allowed, page := make(map[string][]string), clitest.ReadProjectFile(t, "doc/dev/architecture.md")
	for _, row := range groups() {
		for lower := range strings.FieldsSeq(row[1]) {
			assert.Contains(t, allowed, lower, "the row of %s comes too early", row[0])
		}
		allowed[row[0]] = append(strings.Fields(row[1]), row[0])
		assert.Contains(t, page, "| `"+row[0]+"` |", "the architecture describes each group")
	}
	for _, p := range packages(t) {
		group := groupOf(p.ImportPath)
		for _, imported := range p.Imports {
			switch {
			case !ours(imported):
			case p.ImportPath == harness: // only tests import it
			case group == "cmd" || group == "scripts":
				assert.NotEqual(t, "test", groupOf(imported), p.ImportPath)
				assert.NotEqual(t, harness, imported, p.ImportPath)
			default:
				assert.Contains(t, allowed[group], groupOf(imported), "%s must not import %s", p.ImportPath, imported)
			}
		}
	}
}

func TestTheDocOfEachGroupNamesItsPackages(t *testing.T) {
	t.Parallel()
	for _, p := range packages(t) {
		group, name, isInside := strings.Cut(shortName(p.ImportPath), "/")
		if isInside && strings.HasPrefix(p.ImportPath, "gossip/internal/") {
			name, _, _ = strings.Cut(name, "/")
			assert.Regexp(t, `(?m)^//\t`+name+`\b`, clitest.ReadProjectFile(t, "internal/"+group+"/doc.go"))
		}
	}
}

func TestOnlyTheTableImportsTheCommands(t *testing.T) {
	t.Parallel()
	const commands = "gossip/cmd/gossip/internal/commands"
	doc := clitest.ReadProjectFile(t, "cmd/gossip/internal/commands/doc.go")

	for _, p := range packages(t) {
		if strings.HasPrefix(p.ImportPath, "gossip/cmd/gossip/internal/") && p.ImportPath != commands {
			assert.Regexp(t, `(?m)^//\t`+filepath.Base(p.ImportPath)+`\b`, doc)
		}
		for _, imported := range p.Imports {
			if strings.HasPrefix(imported, commands) {
				assert.Equal(t, "gossip/cmd/gossip/cli", p.ImportPath, "it imports %s", imported)
			}
		}
	}
}

// TestNodesNeedNoLargeLibrary checks indirect imports too: each node of a network would run their initializers.
func TestNodesNeedNoLargeLibrary(t *testing.T) {
	t.Parallel()
	dependencies := make(map[string][]string)
	for _, p := range packages(t) {
		dependencies[shortName(p.ImportPath)] = p.Deps
	}
	for name, forbidden := range map[string]string{
		"base/text":       "spf13/(cobra|pflag)",
		"real/node":       "spf13/(cobra|pflag)",
		"cmd/gossip-node": "spf13/cobra|gonum|gossip/topology|prometheus|hashicorp|toml|klauspost",
	} {
		require.NotEmpty(t, dependencies[name], name)
		for _, dependency := range dependencies[name] {
			assert.NotRegexp(t, forbidden, dependency, name)
		}
	}
}

// ours reports whether a package belongs to this module.
func ours(path string) bool { return strings.HasPrefix(path, "gossip/") }

// shortName returns the path of a package below internal.
func shortName(path string) string {
	return strings.TrimPrefix(strings.TrimPrefix(path, "gossip/"), "internal/")
}

// TestTheCoreIsPure checks the core, the protocols, the memberships. The codec, the keys and the data sets
// are exempt: drivers call them. So is package declare, which uses reflection for bodies.
func TestTheCoreIsPure(t *testing.T) {
	t.Parallel()
	core := slices.DeleteFunc(packages(t), func(p listedPackage) bool {
		group, name := groupOf(p.ImportPath), shortName(p.ImportPath)
		return group != "core" && group != "plugin" && group != "protocol" ||
			slices.Contains([]string{"core/wire", "core/signing", "core/dataset", "plugin/declare"}, name)
	})
	require.Greater(t, len(core), 20)
	for _, p := range core {
		for _, imported := range p.Imports {
			for _, bad := range impure() {
				assert.False(t, imported == bad || strings.HasPrefix(imported, bad+"/"),
					"%s imports %s", p.ImportPath, imported)
			}
		}
	}
}

// Users vary these protocols in a copy of the directory, in a module of their own.
func TestTheCopyableProtocolsImportNothingInternal(t *testing.T) {
	t.Parallel()
	imports := make(map[string][]string)
	for _, p := range packages(t) {
		imports[shortName(p.ImportPath)] = slices.Concat(p.Imports, p.TestImports, p.XTestImports)
	}
	for _, name := range []string{"dedup", "rumor", "plumtree", "gossipsub", "inv", "bimodal", "probabilistic"} {
		own := slices.DeleteFunc(imports["plugin/protocol/"+name], func(path string) bool { return !ours(path) })
		assert.Equal(t, []string{"gossip/protocol"}, slices.Compact(own), name)
	}
}

// TestTheRecordIsPlainData checks that the methods of a record cannot reach a file, a socket or a process.
func TestTheRecordIsPlainData(t *testing.T) {
	t.Parallel()
	pure := []string{"cmp", "encoding/json", "errors", "fmt", "maps", "math", "slices", "strconv", "strings",
		"time"}
	all := packages(t)
	i := slices.IndexFunc(all, func(p listedPackage) bool { return shortName(p.ImportPath) == "cluster/record" })
	require.NotEqual(t, -1, i)
	for _, dependency := range all[i].Deps {
		assert.NotRegexp(t, "^gossip/internal/(real|cluster)", dependency)
	}
	assert.Subset(t, pure, slices.DeleteFunc(all[i].Imports, ours))
}
