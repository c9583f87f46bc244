package webui

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachSystemHasItsWayToOpenABrowser(t *testing.T) {
	windows := [][]string{{"wslview"}, {"rundll32.exe", "url.dll,FileProtocolHandler"}}
	desktop := [][]string{{"xdg-open"}}
	for name, test := range map[string]struct {
		system string
		env    map[string]string
		want   [][]string
	}{
		"macOS":            {"darwin", nil, [][]string{{"open"}}},
		"a desktop":        {"linux", map[string]string{"WAYLAND_DISPLAY": "w"}, desktop},
		"a server":         {"linux", nil, nil},
		"WSL":              {"linux", map[string]string{"WSL_DISTRO_NAME": "Debian"}, windows},
		"WSL with WSLg":    {"linux", map[string]string{"WSL_INTEROP": "x", "DISPLAY": ":0"}, append(windows, desktop...)},
		"WSL with BROWSER": {"linux", map[string]string{"WSL_INTEROP": "x", "BROWSER": "b"}, append(desktop, windows...)},
	} {
		assert.Equal(t, test.want, browserOpeners(test.system, func(name string) string { return test.env[name] }), name)
	}
}

func TestTheNextOpenerIsTriedIfOneIsMissing(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	wsl := func(name string) string { return map[string]string{"WSL_DISTRO_NAME": "Debian"}[name] }
	assert.Error(t, openBrowser("http://127.0.0.1:1/", wsl))
	require.NoError(t, os.Symlink("/usr/bin/true", filepath.Join(dir, "rundll32.exe")))
	require.NoError(t, os.Symlink("/usr/bin/true", filepath.Join(dir, "open")))
	assert.NoError(t, openBrowser("http://127.0.0.1:1/", wsl))
}
