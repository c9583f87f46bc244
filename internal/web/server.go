package web

import (
	"embed"
	"encoding/json"
	"io/fs"
	"net/http"
	"os"

	"gossip/internal/base/problem"
	"gossip/internal/cluster"
)

//go:embed page
var assets embed.FS

// Options say what the page shows, and to whom.
type Options struct {
	StateDir cluster.StateDir // its Executable is the gossip program that nodes run
	Network  string
	Trace    string   // the file that POST /replay reads; "" if there is none
	Token    string   // whoever has it may use the page
	Uploads  *Uploads // for graph files that the user drops on the page; nil refuses them
	// OpenNodes makes the nodes of runs in real processes serve all callers.
	OpenNodes bool
	Lesson    *LessonFile // offered beside the built-in lessons; may be nil
}

// NewHandler returns the page with all that it asks for.
func NewHandler(o Options) http.Handler {
	page, err := fs.Sub(assets, "page")
	if err != nil {
		panic(err) // the files are in the program
	}
	mux := http.NewServeMux()
	mux.Handle("GET /", http.FileServerFS(page))
	mux.HandleFunc("GET /catalog.js", serveCatalog)
	mux.Handle("POST /run", answer(o.run))
	mux.Handle("POST /replay", answer(o.replay))
	mux.Handle("POST /map", answer(placeNodes))
	mux.Handle("POST /flags", answer(listFlags))
	mux.Handle("POST /form", answer(o.describeSettings))
	mux.Handle("POST /change", answer(o.changeSettings))
	mux.Handle("POST /graph", answer(o.storeGraph))
	o.addNetworkRoutes(mux)
	mux.Handle("POST /lessons", answer(o.listLessons))
	return guard(o.Token, mux)
}

// answer makes a handler of a function that returns what is sent as JSON.
func answer[T any](f func(*http.Request) (T, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reply, err := f(r)
		w.Header().Set("Content-Type", "application/json")
		if err == nil {
			_ = json.NewEncoder(w).Encode(reply) // the browser may have gone
			return
		}
		status := http.StatusInternalServerError
		if problem.KindOf(err) == problem.Invalid {
			status = http.StatusBadRequest
		}
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(map[string]string{"error": err.Error(), "hint": problem.HintOf(err)})
	})
}

// replay records the trace that was handed over.
func (o Options) replay(*http.Request) (*Recording, error) {
	if o.Trace == "" {
		return nil, problem.Usagef("no trace file is loaded").WithHint("run gossip replay FILE")
	}
	file, err := os.Open(o.Trace)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readTrace(file)
}
