package note

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoOtherFileWritesALabel(t *testing.T) {
	label := regexp.MustCompile(`(?i)(^.|\n|\\n|%s)\s*(note|warning):`) // at the start of a literal, or of its lines
	project := os.DirFS("../../..")
	check := func(path string, _ fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
		if err != nil || !isSource || path == "internal/base/note/note.go" {
			return err
		}

		source, err := fs.ReadFile(project, path)
		for _, literal := range stringLiterals(source) {
			if label.MatchString(literal) {
				t.Errorf("%s has the label in %s; use package note", path, literal)
			}
		}
		return err
	}

	for _, folder := range []string{"cmd", "internal", "protocol", "topology"} {
		require.NoError(t, fs.WalkDir(project, folder, check))
	}
}

// stringLiterals returns the strings in Go source, with their quotation marks.
func stringLiterals(source []byte) (literals []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	for {
		switch _, kind, literal := s.Scan(); kind {
		case token.EOF:
			return literals
		case token.STRING:
			literals = append(literals, literal)
		}
	}
}
