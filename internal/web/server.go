package web

import (
	"context"
	"embed"
	"encoding/json"
	"io/fs"
	"net/http"
	"net/url"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/web/lesson"
	"gossip/internal/web/recording"
)

//go:embed page
var assets embed.FS

// Options say what the page shows, and to whom.
type Options struct {
	Trace    string    // the file that POST /replay reads; "" if there is none
	Judged   JudgedRun // the run that POST /replay shows instead of Trace; may be nil
	Token    string    // the secret that gives access to the page
	Uploads  *Uploads  // stores the graph files that the user drops on the page; nil refuses them
	Recorder recording.Recorder

	Lesson       *lesson.File // a user's lesson, offered beside the built-in lessons; may be nil
	LessonFolder string       // a folder with further lessons (see lesson.ReadFolder); "" if there is none

	AddRoutes func(*http.ServeMux) // adds further routes, which need the token too; may be nil
}

// NewHandler returns a handler that serves the page and answers all its requests.
func NewHandler(o Options) http.Handler {
	mux := o.routes()
	mux.Handle("GET /", withoutFolders(http.FileServerFS(pageFiles())))
	for name, generate := range generatedFiles(false) {
		mux.Handle("GET /"+name, serveGenerated(name, generate))
	}
	if o.AddRoutes != nil {
		o.AddRoutes(mux)
	}
	return guard(o.Token, mux)
}

// routes returns the routes that both back ends of the page have: the gossip program, and the worker of the static
// site.
func (o Options) routes() *http.ServeMux {
	replayer := &replayer{trace: o.Trace, judged: o.Judged}

	mux := http.NewServeMux()
	mux.Handle("POST /run", JSONHandler(text.Target{}, withSettings(o.Recorder.Run)))
	mux.Handle("POST /measure", JSONHandler(text.Target{}, withSettings(o.Recorder.Measure)))
	mux.Handle("POST /replay", JSONHandler(text.Target{}, replayer.replay))
	mux.Handle("POST /map", JSONHandler(text.Target{}, serveMap))
	mux.Handle("POST /flags", JSONHandler(text.Target{}, listFlags))
	mux.Handle("POST /form", JSONHandler(text.Target{}, o.describeSettings))
	mux.Handle("POST /commands", JSONHandler(text.Target{}, o.listCommands))
	mux.Handle("POST /change", JSONHandler(text.Target{}, o.changeSettings))
	mux.Handle("POST /graph", JSONHandler(text.Target{}, o.storeGraph))
	mux.Handle("POST /lessons", JSONHandler(text.Target{}, o.listLessons))
	return mux
}

func pageFiles() fs.FS {
	page, err := fs.Sub(assets, "page")
	if err != nil {
		panic(err) // impossible, because the folder is embedded
	}
	return page
}

// withoutFolders keeps a file server from listing folders. Some folders have the same path as a route, such as /run.
func withoutFolders(files http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		info, err := fs.Stat(assets, "page"+strings.TrimSuffix(r.URL.Path, "/"))
		isFolder := err == nil && info.IsDir()
		if isFolder && r.URL.Path != "/" {
			http.NotFound(w, r)
			return
		}
		files.ServeHTTP(w, r)
	}
}

// JSONHandler returns a handler that calls f, and sends its result or its error as JSON. The commands in a
// hint are for the network of target.
func JSONHandler[T any](target text.Target, f func(*http.Request) (T, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reply, err := f(r)
		w.Header().Set("Content-Type", "application/json")
		if err == nil {
			_ = json.NewEncoder(w).Encode(reply) // the browser may have disconnected
			return
		}

		status := http.StatusInternalServerError
		if problem.KindOf(err) == problem.Invalid {
			status = http.StatusBadRequest
		}
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(map[string]string{"error": err.Error(), "hint": target.HintOf(err)})
	})
}

// withSettings adapts a function of settings to JSONHandler.
func withSettings[T any](f func(context.Context, url.Values) (T, error)) func(*http.Request) (T, error) {
	return func(r *http.Request) (T, error) {
		settings, err := readSettings(r)
		if err != nil {
			var zero T
			return zero, err
		}
		return f(r.Context(), settings)
	}
}

func (o Options) listLessons(r *http.Request) ([]lesson.Lesson, error) {
	lessons, err := lesson.List(r.Context(), o.Lesson)
	if err != nil || o.LessonFolder == "" {
		return lessons, err
	}

	own, err := lesson.ReadFolder(o.LessonFolder)
	return append(lessons, own...), err
}
