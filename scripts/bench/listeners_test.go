package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Shell scripts replace the listener, which would take too long to build.
func TestBaselineCountsOnlyIfAllListenersReport(t *testing.T) {
	dir := t.TempDir()
	reports, fails := filepath.Join(dir, "reports"), filepath.Join(dir, "fails")
	require.NoError(t, os.WriteFile(reports, []byte("#!/bin/sh\necho; exec >&-; read line\n"), 0o700))
	require.NoError(t, os.WriteFile(fails, []byte("#!/bin/sh\nexit 1\n"), 0o700))

	took, err := timeListeners(t.Context(), reports, 3)
	require.NoError(t, err)
	assert.Positive(t, took)

	_, err = timeListeners(t.Context(), fails, 3)
	assert.EqualError(t, err, "only 0 of 3 listeners became ready")

	_, err = timeListeners(t.Context(), filepath.Join(dir, "missing"), 3)
	assert.ErrorContains(t, err, "start listener 1")
}
