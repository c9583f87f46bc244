package cli

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/test/testenv"
)

// The tests in this file read the manual. Those that run its commands are in internal/test/e2e.

func TestCIRunsTheCommandOfTheReadme(t *testing.T) {
	t.Parallel()
	firstScreen, rest, _ := strings.Cut(clitest.ReadProjectFile(t, "README.md"), "\n## ")
	commands := regexp.MustCompile(`(?m)^make \w+`).FindAllString(firstScreen, -1)
	assert.Equal(t, []string{"make demo", "make test"}, commands)
	assert.True(t, strings.HasPrefix(rest, "Install\n\n```sh\nmake install "), "installing comes next")

	assert.Contains(t, strings.Split(clitest.ReadProjectFile(t, ".ci/run"), "\n"), "make ci")
	assert.Regexp(t, `(?m)^ci:.* test `, clitest.ReadProjectFile(t, "Makefile"))
}

// make test runs the same tests as plain go test ./..., and only builds them differently.
func TestMakeTestAddsOnlyBuildFlags(t *testing.T) {
	t.Parallel()
	makefile := clitest.ReadProjectFile(t, "Makefile")
	assert.Subset(t, strings.Split(makefile, "\n"), []string{
		"BUILD_FLAGS = -trimpath -gcflags=all=-dwarf=false -ldflags=-w -buildvcs=$(BUILDVCS)",
		"RELEASE_ENV = CGO_ENABLED=0 GOFLAGS='$(shell $(GO) env GOFLAGS) $(BUILD_FLAGS)'",
		"RELEASE_GO = $(RELEASE_ENV) $(GO)",
		"TEST = $(RELEASE_GO) test -vet=off$(if $(COUNT), -count=$(COUNT))",
	})
	assert.Regexp(t, `(?m)^test: ##.*\n\t\$\(TEST\) \./\.\.\.\n\n`, makefile)

	exports := regexp.MustCompile(`(?m)^[^#\n]*\bexport\b.*`).FindAllString(makefile, -1)
	assert.Equal(t, []string{"ci: export COUNT = 1"}, exports)
}

// CI must notice a test that passes only with the build flags of make test.
func TestCIAlsoRunsPlainGoTest(t *testing.T) {
	t.Parallel()
	assert.Contains(t, clitest.ReadProjectFile(t, ".ci/run"),
		`make test-processes TEST="go test -count=1 \$(ALL_CASES) -exec '$PWD/.ci/as-plain-user'"`)
	assert.Contains(t, clitest.ReadProjectFile(t, ".github/workflows/ci.yml"), "- run: go test ./...\n")
}

// TestManualLinks checks that every link has a target, that a link to a page shows its title, and that every page is
// in an index: the guides in the README, and the others in doc/README.md.
func TestManualLinks(t *testing.T) {
	t.Parallel()
	docs := clitest.ReadDocs(t)
	link := regexp.MustCompile(`\[([^\]]+)\]\(([\w./-]*)(?:#([\w-]+))?\)`)
	for name, text := range docs {
		for _, match := range link.FindAllStringSubmatch(text, -1) {
			label, target, anchor := strings.Join(strings.Fields(match[1]), " "), name, match[3]
			if match[2] != "" {
				target = path.Join(path.Dir(name), match[2])
			}
			page, isPage := docs[target]
			switch {
			case !isPage:
				assert.FileExists(t, testenv.ProjectPath(target), name)
				assert.Regexp(t, `^(doc|scripts/examples)/`, target, "%s links to a file that is not installed", name)
			case anchor != "":
				assert.Contains(t, anchors(page), anchor, "%s links to %s", name, target)
			default:
				title, _, _ := strings.Cut(page, "\n")
				assert.Equal(t, title, "# "+label, "%s links to %s", name, target)
			}
		}
		switch path.Dir(name) {
		case ".", "doc":
		case "doc/guides":
			assert.True(t, strings.Contains(docs["README.md"], "]("+name+") |"), "README.md lacks %s", name)
		default:
			row := "](" + strings.TrimPrefix(name, "doc/") + ") |"
			assert.True(t, strings.Contains(docs["doc/README.md"], row), "doc/README.md lacks %s", name)
		}
	}
}

// The help, the messages and the comments of the program name pages of the manual.
func TestTheSourceNamesPagesThatExist(t *testing.T) {
	t.Parallel()
	docs := clitest.ReadDocs(t)
	pageName := regexp.MustCompile(`\bdoc/[\w/-]+\.md`)

	var named []string
	for _, dir := range []string{"cmd", "internal", "protocol", "topology"} {
		err := filepath.WalkDir(testenv.ProjectPath(dir), func(file string, _ fs.DirEntry, err error) error {
			isSource := filepath.Ext(file) == ".go" && !strings.HasSuffix(file, "_test.go")
			if err != nil || !isSource {
				return err
			}

			source, err := os.ReadFile(file)
			named = append(named, pageName.FindAllString(string(source), -1)...)
			return err
		})
		require.NoError(t, err)
	}

	require.NotEmpty(t, named)
	assert.Subset(t, slices.Collect(maps.Keys(docs)), named)
}

func TestTheArchitectureNamesFilesThatExist(t *testing.T) {
	t.Parallel()
	fullPath := regexp.MustCompile("`((?:cmd|internal|topology)/[\\w/]+\\.go)`")
	files := fullPath.FindAllStringSubmatch(clitest.ReadProjectFile(t, "doc/dev/architecture.md"), -1)

	require.NotEmpty(t, files)
	for _, file := range files {
		assert.FileExists(t, testenv.ProjectPath(file[1]))
	}
}

// anchors returns the anchors that GitHub gives the headings of a page.
func anchors(page string) (all []string) {
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.*)`).FindAllStringSubmatch(page, -1) {
		words := regexp.MustCompile(`[^\w -]`).ReplaceAllString(strings.ToLower(heading[1]), "")
		all = append(all, strings.ReplaceAll(words, " ", "-"))
	}
	return all
}

// TestManualNamesWhatExists checks the commands, flags and make targets in the text, and in the blocks that
// no test can run.
func TestManualNamesWhatExists(t *testing.T) {
	t.Parallel()
	makefile := clitest.ReadProjectFile(t, "Makefile")
	commandLine := regexp.MustCompile("(?m)^gossip ([^ #|>&\n][^#|>&\n]*)|`gossip ([a-z][^`|]*)`")
	for name, text := range clitest.ReadDocs(t) {
		text = strings.ReplaceAll(text, "\\\n", " ")
		text = regexp.MustCompile("(?s)```console.*?```").ReplaceAllString(text, "")
		for _, line := range commandLine.FindAllStringSubmatch(text, -1) {
			words := clitest.ShellWords(line[1] + line[2])
			root := newRootCommand(clitest.NewCommand(), commandGroups(words))
			root.InitDefaultHelpCmd()
			cmd, args, err := root.Find(separateArguments(root, words))
			require.NoError(t, err, "%s: %s", name, line[0])
			assert.True(t, cmd.HasParent(), "%s: %s: no such command", name, line[0])
			assert.NoError(t, cmd.ParseFlags(args), "%s: %s", name, line[0])
		}
		for _, target := range regexp.MustCompile("(?m)(?:^|`)make ([a-z0-9-]+)").FindAllStringSubmatch(text, -1) {
			assert.Contains(t, makefile, "\n"+target[1]+":", name)
		}
	}
}

// The manual has one word for a copy of a message, and one name for each topology.
func TestManualUsesOneWordForEachThing(t *testing.T) {
	otherWords := regexp.MustCompile(`powerlaw|\brandom\s\d|updates/node|(?i:payload\spacket|relayed)`)
	for name, text := range clitest.ReadDocs(t) {
		assert.Empty(t, otherWords.FindAllString(text, -1), name)
	}
}
