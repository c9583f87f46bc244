package ui

import (
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web/recording"
)

// citiesFile writes a line of the nodes 1 (<b>Bonn</b>), 2 (Gare to Gare) and 3 (New York).
func citiesFile(t testing.TB) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cities.csv")
	const edges = "source,target\n<b>Bonn</b>,Gare to Gare\nGare to Gare,New York\n"
	require.NoError(t, os.WriteFile(path, []byte(edges), 0o600))
	return path
}

func TestARecordingHasTheNamesOfItsFile(t *testing.T) {
	reply := post(t, Options{}, "/run", url.Values{"topology": {"file " + citiesFile(t)}, "num-nodes": {"16"},
		"from": {"New York"}}.Encode())
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	var r recording.Recording
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	assert.Equal(t, []string{"<b>Bonn</b>", "Gare to Gare", "New York"}, r.Names)
	assert.Equal(t, 2, r.Messages[0].Origin)
	assert.Contains(t, r.Note, "header")
}

func showNames(p tab) {
	showRun(p, "topology=file "+url.QueryEscape(citiesFile(p)))
	p.wait("gossip.sides[0].view.names.length === 3")
	assert.Contains(p, p.text(".note"), "header")
	assert.Contains(p, value[string](p, "gossip.sides[0].view.toSVG(0)"), ">&lt;b&gt;Bonn&lt;/b&gt;</text>")
	p.press("n")
	assert.Equal(p, "Node 1 (<b>Bonn</b>)", p.text("#node h2"))
	p.press("nn" + kb.End)
	assert.Contains(p, p.text("#node p"), "<b>Bonn</b> ➜ Gare to Gare ➜ New York")
	p.press(kb.Home)
	assert.True(p, value[bool](p, `gossip.addFault('crash "Gare to Gare" for 1s')`))
	assert.Equal(p, `crash "Gare to Gare" at 0.001ms for 1s`, value[string](p, "gossip.settings.get('fault')"))
}
