package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const checkout = "../.."

func TestPagesHaveOneBlockForEachSection(t *testing.T) {
	assert.NoError(t, checkPages(checkout))
}

func TestFillReplacesOnlyTheBlocks(t *testing.T) {
	const page = "a\n<!-- make bench: x -->\nold\n<!-- end -->\nb\n<!-- make doc: y -->\nc\n<!-- end -->\n"
	assert.Equal(t, strings.Replace(page, "old", "$1 new", 1), fill(page, map[string]string{"x": "$1 new\n"}))
}

func TestPagesAreWrittenOnlyIfTheirMarkersAgree(t *testing.T) {
	copies := t.TempDir()
	require.NoError(t, writePages(checkout, copies, map[string]string{"headline": "first\n"}))
	readme := filepath.Join(copies, "README.md")
	written, err := os.ReadFile(readme)
	require.NoError(t, err)
	assert.Contains(t, string(written), "\n<!-- make bench: headline -->\nfirst\n<!-- end -->\n")

	require.NoError(t, os.WriteFile(filepath.Join(copies, "doc/reference/measurements.md"), nil, 0o600))
	err = writePages(copies, copies, map[string]string{"headline": "second\n"})
	assert.ErrorContains(t, err, "have the blocks [headline]")
	after, err := os.ReadFile(readme)
	require.NoError(t, err)
	assert.Equal(t, written, after)
}

func TestBlocksComeFromOneCompleteRun(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	all := []section{
		{name: "works", measure: func(*bench, context.Context) (string, error) { return "figures\n", nil }},
		{name: "fails", measure: func(*bench, context.Context) (string, error) { return "", errors.New("no room") }},
		{name: "stops", measure: func(*bench, context.Context) (string, error) { interrupt(); return "half\n", nil }},
	}
	run := func(names ...string) (map[string]string, error) {
		return (&bench{options: options{sections: names}}).measure(ctx, all, io.Discard)
	}

	blocks, err := run("works")
	require.NoError(t, err)
	const notChosen = "Not measured in this run: this section was not chosen.\n"
	assert.Equal(t, map[string]string{"works": "figures\n", "fails": notChosen, "stops": notChosen}, blocks)

	_, err = run("works", "fails")
	assert.EqualError(t, err, "section fails: no room; no page was changed")
	_, err = run("works", "stops")
	assert.ErrorIs(t, err, context.Canceled)
}
