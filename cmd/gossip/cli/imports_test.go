package cli

import (
	"encoding/json"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// arrows lists, from the lowest layer up, which packages each package may import, and which libraries besides
// the standard one. Packages in internal have only their last name. A new package needs a row here, unless
// it is a protocol or a membership: these share the row plugIns. doc/architecture.md says what each is for.
func arrows() [][2]string {
	return [][2]string{
		{"problem", ""},
		{"version", ""},
		{"testenv", ""},
		{"e2e", ""},
		{"peercred", "sys"},
		{"journal", ""},
		{"spool", ""},
		{"levenshtein", ""},
		{"lazyre", ""},
		{"textfile", "encodings drawing"},
		{"ctxtime", ""},
		{"poll", ""},
		{"parallel", ""},
		{"proc", "problem poll sys"},
		{"spread", ""},
		{"advise/spreadtime", ""},
		{"keytls", "sys"},
		{"slab", ""},
		{"decimal", ""},
		{"filler", ""},
		{"param", ""},
		{"bloom", ""},
		{"crdt", "btree xxhash"},
		{"tag", "lazyre crdt"},
		{"dataset", ""},
		{"gossip", "slab decimal param crdt dataset xxhash"},
		{"sample", "gossip"},
		{"signing", "gossip"},
		{"ring", "gossip xxhash"},
		{"plug-ins", "slab param bloom dataset gossip sample ring"},
		{"graphfile", "textfile encodings drawing"},
		{"topology", "levenshtein textfile graphfile gonum"},
		{"text", "problem levenshtein lazyre gossip"},
		{"nodename", "problem levenshtein lazyre text"},
		{"flags", "param text pflag"},
		{"datafile", "problem textfile dataset gossip text flags pflag"},
		{"catalog", "problem param gossip plug-ins text"},
		{"fault", "problem lazyre param gossip text nodename"},
		{"netmodel/lookup", ""},
		{"netmodel", "problem lazyre param graphfile topology text nodename flags fault gonum pflag " +
			"netmodel/lookup encodings drawing"},
		{"netmodel/uplink", "gossip"},
		{"wire", "decimal crdt tag gossip sample ring"},
		{"gossip/gossiptest", "testenv slab param dataset gossip wire testify"},
		{"render", "topology text encodings drawing"},
		{"client", "spool keytls crdt tag wire"},
		{"node", "peercred journal keytls param crdt tag dataset gossip sample ring catalog fault " +
			"netmodel/uplink wire sys rate"},
		{"maelstrom", "textfile crdt gossip wire"},
		{"sim", "textfile spread crdt gossip signing topology nodename catalog fault netmodel netmodel/uplink " +
			"wire dataset"},
		{"judge/program", "problem poll proc text sys"},
		{"judge/judgetest", "judge/program"},
		{"judge/service", "problem lazyre text"},
		{"judge/history", "text"},
		{"judge/verdict", "text nodename judge/history"},
		{"judge/explain", "text judge/history"},
		{"judge/tracefile", "gossip topology text fault sim judge/explain"},
		{"judge", "problem topology text nodename flags fault netmodel/uplink sim judge/program judge/service " +
			"judge/history judge/verdict judge/explain judge/tracefile gjson"},
		{"cluster/record", "problem tag gossip text nodename flags catalog fault netmodel/lookup wire"},
		{"cluster/layout", "problem gossip topology nodename wire cluster/record"},
		{"cluster/statedir", "problem journal poll parallel proc keytls text nodename wire client " +
			"cluster/record sys"},
		{"cluster/handover", "problem poll proc gossip signing wire cluster/record cluster/statedir"},
		{"cluster/host", "problem version peercred journal poll parallel proc keytls text catalog fault " +
			"wire client cluster/record cluster/statedir cluster/handover sys"},
		{"cluster/slice", "problem poll parallel proc keytls text cluster/record cluster/statedir " +
			"cluster/host sys rate"},
		{"nomad", "problem text wire cluster/record cluster/statedir hashicorp"},
		{"cluster", "problem ctxtime poll parallel proc keytls tag gossip signing topology text fault wire client " +
			"cluster/record cluster/layout cluster/statedir cluster/host cluster/slice nomad dataset sync sys"},
		{"nodecmd", "problem version keytls tag gossip signing text flags catalog wire node " +
			"cluster/record cluster/handover dataset datafile pflag"},
		{"exporter", "problem wire cluster prometheus"},
		{"experiment", "problem parallel lazyre textfile param crdt gossip topology text nodename flags catalog fault " +
			"filler netmodel render sim dataset datafile gonum sync sys pflag toml"},
		{"observe", "problem ctxtime parallel spread gossip ring text nodename flags wire client " +
			"cluster/record cluster/statedir cluster"},
		{"load", "problem textfile ctxtime proc spread gossip text wire client cluster/record cluster " +
			"filler observe"},
		{"advise/tuning", "problem param gossip plug-ins topology text netmodel experiment gonum"},
		{"advise", "problem proc advise/spreadtime param topology text catalog fault sim cluster/host " +
			"experiment"},
		{"reproduce", "problem spread param gossip ring plug-ins topology text catalog render sim experiment " +
			"wire dataset datafile"},
		{"realrun", "problem ctxtime spread param gossip topology text flags catalog fault wire client " +
			"filler sim cluster/record cluster/layout cluster experiment observe parallel dataset"},
		{"web/form", "problem param gossip topology text flags catalog fault experiment realrun pflag"},
		{"web", "problem ctxtime proc gossip topology text nodename flags catalog fault wire render sim " +
			"cluster/record cluster/statedir cluster experiment observe realrun web/form textfile pflag toml"},
		{"scripts/bench/rawflood", ""},
		{"scripts/bench/listener", ""},
		{"scripts/bench/bareloop", ""},
		{"scripts/examples/flood", ""},
		{"scripts/examples/retry", ""},
		{"scripts/examples/batch", ""},
		{"scripts/dist", "version"},
		{"scripts/soak", "everything"},
		{"scripts/bench", "everything"},
		{"cmd/gossip-node", "nodecmd"},
		{"cmd/gossip", "everything"},
	}
}

// libraries maps the words of that table to the beginnings of import paths.
func libraries() map[string][]string {
	return map[string][]string{
		"gonum":      {"gonum.org/v1/gonum/"},
		"sync":       {"golang.org/x/sync/"},
		"sys":        {"golang.org/x/sys/"},
		"cobra":      {"github.com/spf13/cobra"},
		"pflag":      {"github.com/spf13/pflag"},
		"toml":       {"github.com/BurntSushi/toml"},
		"prometheus": {"github.com/prometheus/"},
		"hashicorp":  {"github.com/hashicorp/nomad/api"},
		"gjson":      {"github.com/tidwall/gjson"},
		"btree":      {"github.com/google/btree"},
		"xxhash":     {"github.com/cespare/xxhash/"},
		"testify":    {"github.com/stretchr/testify/"},
		"encodings": {"golang.org/x/text/encoding", "golang.org/x/text/transform",
			"golang.org/x/text/unicode/norm"},
		"rate": {"golang.org/x/time/rate"},
		"drawing": {"git.sr.ht/~sbinet/gg", "codeberg.org/go-pdf/fpdf", "codeberg.org/go-fonts/liberation/",
			"golang.org/x/image/", "golang.org/x/text/"},
	}
}

// impure lists standard packages that the protocol core must not import, because they touch the outside world
// or behave differently on each run.
func impure() []string {
	return []string{"net", "os", "io", "sync", "syscall", "context", "log", "runtime", "crypto", "unsafe",
		"reflect"}
}

type listedPackage struct {
	ImportPath string
	Imports    []string
	Deps       []string // all packages that it imports, directly or not
}

// listModule runs go list once for all tests.
var listModule = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "list", "-buildvcs=false", "-json=ImportPath,Imports,Deps", "gossip/...").Output()
})

// packages lists the packages of this module.
func packages(t *testing.T) []listedPackage {
	t.Helper()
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

func TestArrowsPointDown(t *testing.T) {
	t.Parallel()
	all := packages(t)
	imports := make(map[string][]string)
	for _, p := range all {
		name := shortName(p.ImportPath)
		if name == plugIns { // they may import each other
			p.Imports = slices.DeleteFunc(p.Imports, func(path string) bool { return isFrom(path, plugIns) })
		}
		imports[name] = append(imports[name], p.Imports...)
	}
	assert.Len(t, imports, len(arrows()), "each package has its row, and each row its package")
	var below []string // the packages in the rows before
	for _, row := range arrows() {
		name, uses := row[0], strings.Fields(row[1])
		require.Contains(t, imports, name)
		if row[1] == "everything" {
			uses = append(slices.Collect(maps.Keys(libraries())), below...)
		}
		for _, used := range uses {
			_, library := libraries()[used]
			assert.True(t, library || slices.Contains(below, used), "%s stands above %s in this table", name,
				used)
			needed := slices.ContainsFunc(imports[name],
				func(imported string) bool { return isFrom(imported, used) })
			assert.True(t, needed || row[1] == "everything", "%s does not use %s", name, used)
		}
		for _, imported := range imports[name] {
			first, _, _ := strings.Cut(imported, "/")
			standard := !strings.Contains(first, ".") && !ours(imported)
			permitted := slices.ContainsFunc(uses, func(used string) bool { return isFrom(imported, used) })
			assert.True(t, standard || permitted || row[1] == "everything" && !ours(imported),
				"%s must not import %s", name, imported)
		}
		below = append(below, name)
	}
}

// TestNodesNeedNoLargeLibrary checks indirect imports too, which the table of arrows does not restrict.
func TestNodesNeedNoLargeLibrary(t *testing.T) {
	t.Parallel()
	dependencies := make(map[string][]string)
	for _, p := range packages(t) {
		dependencies[shortName(p.ImportPath)] = p.Deps
	}
	for name, forbidden := range map[string][]string{
		"text":            {"cobra", "pflag"},
		"node":            {"cobra", "pflag"},
		"cmd/gossip-node": {"cobra", "gonum"}, // each node of a network would run their initializers
	} {
		require.NotEmpty(t, dependencies[name], name)
		for _, library := range forbidden {
			require.Contains(t, libraries(), library)
			for _, dependency := range dependencies[name] {
				assert.False(t, isFrom(dependency, library), "%s must not depend on %s", name, dependency)
			}
		}
	}
}

func TestTheArchitectureNamesEachPackage(t *testing.T) {
	t.Parallel()
	page := readProjectFile(t, "doc/architecture.md")
	for _, row := range arrows() {
		name := row[0]
		if name != plugIns && row[1] != "everything" && !strings.HasPrefix(name, "scripts/") {
			assert.Contains(t, page, strings.TrimSuffix(name, "/spreadtime"))
		}
	}
}

// ours reports whether a package belongs to this module.
func ours(path string) bool { return strings.HasPrefix(path, "gossip/") }

// plugIns is the name in the table of all packages in internal/plugin/protocol and internal/plugin/membership.
const plugIns = "plug-ins"

// shortName returns the name of a package in the table.
func shortName(path string) string {
	name := strings.TrimPrefix(strings.TrimPrefix(path, "gossip/"), "internal/")
	if strings.HasPrefix(name, "protocol/") || strings.HasPrefix(name, "membership/") {
		return plugIns
	}
	return name
}

// isFrom reports whether a package is the given one, or belongs to the given library.
func isFrom(imported, used string) bool {
	return ours(imported) && shortName(imported) == used ||
		slices.ContainsFunc(libraries()[used],
			func(path string) bool { return strings.HasPrefix(imported, path) })
}

// TestFilesAreLayered checks that no two files of this folder use each other, directly or through others. So
// readers can go from main.go down.
func TestFilesAreLayered(t *testing.T) {
	t.Parallel()
	fset := token.NewFileSet()
	paths, err := filepath.Glob("*.go")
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
	uses := make(map[string]map[string]string) // uses[a][b] is a name that file a takes from file b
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
	require.Contains(t, uses["main.go"], "root.go")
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

// TestTheCoreIsPure checks the core, the protocols, the memberships, and the packages that they import.
func TestTheCoreIsPure(t *testing.T) {
	t.Parallel()
	names := []string{"crdt", "slab", "param", "gossip", "sample", "tag", "ring", plugIns}
	core := slices.DeleteFunc(packages(t), func(p listedPackage) bool {
		return !slices.Contains(names, shortName(p.ImportPath))
	})
	require.Greater(t, len(core), len(names))
	for _, p := range core {
		for _, imported := range p.Imports {
			for _, bad := range impure() {
				assert.False(t, imported == bad || strings.HasPrefix(imported, bad+"/"),
					"%s imports %s", p.ImportPath, imported)
			}
		}
	}
}

// TestTheRecordIsPlainData checks that the methods of a record cannot reach a file, a socket or a process.
// Its row in arrows limits the packages of this module that it imports.
func TestTheRecordIsPlainData(t *testing.T) {
	t.Parallel()
	pure := []string{"cmp", "encoding/json", "errors", "fmt", "maps", "math", "slices", "strconv", "strings",
		"time"}
	all := packages(t)
	i := slices.IndexFunc(all, func(p listedPackage) bool { return shortName(p.ImportPath) == "cluster/record" })
	require.NotEqual(t, -1, i)
	assert.Subset(t, pure, slices.DeleteFunc(all[i].Imports, ours))
}
