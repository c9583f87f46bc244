package web

import (
	"embed"
	"encoding/json"
	"io/fs"
	"net/http"
	"os"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/web/lesson"
	"gossip/internal/web/recording"
)

//go:embed page
var assets embed.FS

// Options say what the page shows, and to whom.
type Options struct {
	Trace    string       // the file that POST /replay reads; "" if there is none
	Token    string       // whoever has it may use the page
	Uploads  *Uploads     // for graph files that the user drops on the page; nil refuses them
	Lesson   *lesson.File // offered beside the built-in lessons; may be nil
	Recorder recording.Recorder

	AddRoutes func(*http.ServeMux) // adds further routes, which need the token too; may be nil
}

// NewHandler returns the page with all that it asks for.
func NewHandler(o Options) http.Handler {
	page, err := fs.Sub(assets, "page")
	if err != nil {
		panic(err) // the files are in the program
	}
	mux := http.NewServeMux()
	mux.Handle("GET /", withoutFolders(http.FileServerFS(page)))
	mux.HandleFunc("GET /catalog.js", serveCatalog)
	mux.Handle("POST /run", JSONHandler(o.run))
	mux.Handle("POST /replay", JSONHandler(o.replay))
	mux.Handle("POST /map", JSONHandler(placeNodes))
	mux.Handle("POST /flags", JSONHandler(listFlags))
	mux.Handle("POST /form", JSONHandler(o.describeSettings))
	mux.Handle("POST /change", JSONHandler(o.changeSettings))
	mux.Handle("POST /graph", JSONHandler(o.storeGraph))
	mux.Handle("POST /lessons", JSONHandler(o.listLessons))
	if o.AddRoutes != nil {
		o.AddRoutes(mux)
	}
	return guard(o.Token, mux)
}

// withoutFolders keeps a file server from listing folders, some of which have the names of routes.
func withoutFolders(files http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if info, err := fs.Stat(assets, "page"+strings.TrimSuffix(r.URL.Path, "/")); err == nil && info.IsDir() &&
			r.URL.Path != "/" {
			http.NotFound(w, r)
			return
		}
		files.ServeHTTP(w, r)
	}
}

// JSONHandler makes a handler of a function that returns what is sent as JSON.
func JSONHandler[T any](f func(*http.Request) (T, error)) http.Handler {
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
func (o Options) replay(*http.Request) (*recording.Recording, error) {
	if o.Trace == "" {
		return nil, problem.Usagef("no trace file is loaded").WithHint("run gossip replay FILE")
	}
	file, err := os.Open(o.Trace)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return recording.ReadTrace(file)
}

func (o Options) run(r *http.Request) (*recording.Recording, error) {
	if err := r.ParseForm(); err != nil {
		return nil, problem.Usagef("invalid settings in the request: %v", err)
	}
	return o.Recorder.Run(r.Context(), r.PostForm)
}

func (o Options) listLessons(r *http.Request) ([]lesson.Lesson, error) {
	return lesson.List(r.Context(), o.Lesson)
}
