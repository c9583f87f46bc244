package web

import (
	"context"
	"encoding/json"
	"fmt"
	"mime"
	"net/http"
	"net/url"
	"path"

	"gossip/internal/web/recording"
)

// generator returns the content of a file.
type generator func(context.Context) ([]byte, error)

// generatedFiles returns a generator for each file that the page loads but that is not in the folder "page". The keys
// are the file names.
func generatedFiles(isSite bool) map[string]generator {
	return map[string]generator{
		"first-run.json": firstRun,
		// The catalog is a JavaScript module, so that a saved page includes it in the same way as the other modules.
		"catalog.js": func(context.Context) ([]byte, error) {
			data, err := json.Marshal(newMenus(isSite))
			return fmt.Appendf(nil, "export const catalog = %s;\n", data), err
		},
	}
}

func serveGenerated(name string, generate generator) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		content, err := generate(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		_, _ = w.Write(content) // the browser may have disconnected
	}
}

// firstRun returns the run that the page shows first. The run is served as a file, so that the static site can play
// it while the simulator is still loading.
func firstRun(ctx context.Context) ([]byte, error) {
	settings := url.Values{"topology": {"random-regular"}, "num-nodes": {"100"}, "protocol": {"dedup"}, "seed": {"3"}}
	run, err := recording.Recorder{}.Run(ctx, settings)
	if err != nil {
		return nil, err
	}

	places, err := placeNodes(run)
	if err != nil {
		return nil, err
	}
	return json.Marshal(map[string]any{"settings": settings.Encode(), "recording": run, "map": places})
}
