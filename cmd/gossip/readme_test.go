package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/human"
	"gossip/topology"
)

// readDocs returns the README and the files in doc, by name.
func readDocs(t *testing.T) map[string]string {
	paths, err := filepath.Glob("../../doc/*.md")
	require.NoError(t, err)
	docs := make(map[string]string)
	for _, path := range append(paths, "../../README.md") {
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		docs[filepath.Base(path)] = string(content)
	}
	return docs
}

// TestDocsAreComplete checks that the documentation has every command and every kind of topology, and that
// continuous integration runs the command that the README gives.
func TestDocsAreComplete(t *testing.T) {
	t.Parallel()
	docs := readDocs(t)
	root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
	for _, cmd := range root.Commands() {
		if cmd.Runnable() && !cmd.Hidden {
			assert.Contains(t, docs["networks.md"], "`"+cmd.Name())
		}
	}
	for _, kind := range topology.Kinds() {
		assert.Contains(t, docs["networks.md"], "`"+kind.Name)
	}
	g, err := topology.Generate(topology.Spec{Kind: topology.Random, N: 16,
		Values: map[string]float64{"degree": 3}, Seed: 7})
	require.NoError(t, err)
	for id := range g.IDs() {
		assert.Contains(t, docs["networks.md"], fmt.Sprintf("Starting Gossip-Node-%d with peers:   %s\n", id,
			human.Painter(nil).Numbers(g.NeighborIDs(id), ", ")))
	}
	ci, err := os.ReadFile("../../.ci/run")
	require.NoError(t, err)
	assert.Contains(t, strings.Split(string(ci), "\n"), "make ci")
	makefile, err := os.ReadFile("../../Makefile")
	require.NoError(t, err)
	assert.Regexp(t, `(?m)^ci:.* test `, string(makefile))
	firstScreen, _, _ := strings.Cut(docs["README.md"], "\n## ")
	assert.Contains(t, firstScreen, "make demo")
	assert.Contains(t, firstScreen, "make test")
}

// TestDocsHoldWhatTheyPromise parses each command line, and looks for each linked file and make target.
func TestDocsHoldWhatTheyPromise(t *testing.T) {
	t.Parallel()
	makefile, err := os.ReadFile("../../Makefile")
	require.NoError(t, err)
	commandLine := regexp.MustCompile(`(?m)^(?: {4}|\$ )(?:bin/)?gossip ([^#|>&\n]+)`)
	for name, text := range readDocs(t) {
		text = strings.ReplaceAll(text, "\\\n", " ")
		for _, line := range commandLine.FindAllStringSubmatch(text, -1) {
			root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
			cmd, args, err := root.Find(shellWords(line[1]))
			require.NoError(t, err, "%s: %s", name, line[0])
			assert.NoError(t, cmd.ParseFlags(args), "%s: %s", name, line[0])
		}
		dir := "../../doc"
		if name == "README.md" {
			dir = "../.."
		}
		for _, link := range regexp.MustCompile(`\]\(([\w./-]+)[)#]`).FindAllStringSubmatch(text, -1) {
			assert.FileExists(t, filepath.Join(dir, link[1]), name)
		}
		for _, target := range regexp.MustCompile("`make ([a-z0-9-]+)").FindAllStringSubmatch(text, -1) {
			assert.Contains(t, string(makefile), "\n"+target[1]+":", name)
		}
	}
}

func shellWords(line string) (words []string) {
	for _, word := range regexp.MustCompile(`"[^"]*"|'[^']*'|\S+`).FindAllString(line, -1) {
		words = append(words, strings.Trim(word, `"'`))
	}
	return words
}
