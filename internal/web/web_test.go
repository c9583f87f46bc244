package web

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web/recording"
)

// post sends a request as the page does, and returns the reply.
func post(t testing.TB, o Options, path, body string) *httptest.ResponseRecorder {
	t.Helper()
	o.Token = "secret"
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, path, strings.NewReader(body))
	r.Host = "127.0.0.1:8000"
	r.Header.Set("Authorization", "Bearer "+o.Token)
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	reply := httptest.NewRecorder()
	NewHandler(o).ServeHTTP(reply, r)
	return reply
}

func TestARunBecomesARecording(t *testing.T) {
	reply := post(t, Options{}, "/run", url.Values{"topology": {"circular"}, "num-nodes": {"8"},
		"protocol": {"dedup"}, "seed": {"1"}}.Encode())
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	var r recording.Recording
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	assert.Len(t, r.IDs, 8)
	assert.Len(t, r.Edges, 16)
	assert.Len(t, r.Deliveries.Node, 8)
	assert.Equal(t, []recording.Message{{Text: "m1", Origin: 0, At: 0}}, r.Messages)
	first := 0
	for _, kind := range r.Packets.Kind {
		if kind == recording.FirstCopy {
			first++
		}
	}
	assert.Equal(t, 7, first, "one for each node but the origin")
}

// A script imports only from its own folder and from earlier ones, and no scripts import each other in a circle.
func TestTheScriptsAreLayered(t *testing.T) {
	folders := []string{"catalog.js", "base", "run", "picture", "sequence", "stage", "experiment", "lessons",
		"live", "welcome.js", "app.js"}
	layerOf := func(name string) int { return slices.Index(folders, strings.Split(name, "/")[0]) }
	imports := regexp.MustCompile(`(?m)^(?:import|export) .* from '(.*)';$`)
	isDone := map[string]bool{"catalog.js": true} // the server makes it
	var visit func(name string, importers []string)
	visit = func(name string, importers []string) {
		require.NotContains(t, importers, name, "a circle")
		require.NotEqual(t, -1, layerOf(name), name)
		if isDone[name] {
			return
		}
		script, err := assets.ReadFile("page/" + name)
		require.NoError(t, err)
		for _, match := range imports.FindAllStringSubmatch(string(script), -1) {
			imported := path.Join(path.Dir(name), match[1])
			assert.LessOrEqual(t, layerOf(imported), layerOf(name), "%s imports %s", name, imported)
			visit(imported, append(importers, name))
		}
		isDone[name] = true
	}
	visit("app.js", nil)
	assert.Greater(t, len(isDone), 70)
}
