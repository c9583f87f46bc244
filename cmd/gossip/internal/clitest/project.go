package clitest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// ReadProjectFile returns the content of a file of this module.
func ReadProjectFile(t *testing.T, path string) string {
	content, err := os.ReadFile(testenv.ProjectPath(path))
	require.NoError(t, err)
	return string(content)
}

// ReadDocs returns the README, the changelog and the pages of the manual, by their paths in the project.
func ReadDocs(t *testing.T) map[string]string {
	pages, err := filepath.Glob(testenv.ProjectPath("doc/*/*.md"))
	require.NoError(t, err)
	paths := []string{"README.md", "CHANGELOG.md", "doc/README.md"}
	for _, page := range pages {
		paths = append(paths, strings.TrimPrefix(page, testenv.ProjectPath("")+"/"))
	}
	docs := make(map[string]string)
	for _, path := range paths {
		docs[path] = ReadProjectFile(t, path)
	}
	return docs
}
