package ui

import (
	"cmp"
	"encoding/json"
	"net/http"
	"os"
	"sync/atomic"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
	"gossip/internal/web"
	"gossip/internal/web/recording"
)

// Options say which running network the page shows, and how it starts processes.
type Options struct {
	Page      web.Options
	StateDir  cluster.StateDir // StateDir.Executable is the gossip program that the nodes run
	Network   string
	OpenNodes bool // in runs with real processes, the nodes serve all callers
}

// NewHandler returns the page of package web, with the routes for real processes.
func NewHandler(o Options) http.Handler {
	page := o.Page
	page.Recorder = recording.Recorder{Memory: proc.LimitHeap, RunProcesses: o.runProcesses}
	page.AddRoutes = o.addNetworkRoutes
	return web.NewHandler(page)
}

// addNetworkRoutes adds the routes by which the page follows and controls the running network.
func (o Options) addNetworkRoutes(mux *http.ServeMux) {
	var commands atomic.Int64 // the number of commands that have finished
	counted := func(next http.Handler) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			defer commands.Add(1)
			next.ServeHTTP(w, r)
		}
	}

	messages := &messageLister{options: o}
	history := new(faultHistory)
	target := o.target()

	mux.HandleFunc("POST /network", func(w http.ResponseWriter, r *http.Request) {
		o.follow(w, r, &commands, messages, history)
	})
	mux.Handle("POST /network/messages", web.JSONHandler(target, messages.serve))
	mux.Handle("POST /network/node", web.JSONHandler(target, o.inspectNode))
	mux.Handle("POST /network/trace", web.JSONHandler(target, func(r *http.Request) (replay, error) {
		return o.traceMessage(r, history)
	}))
	mux.Handle("POST /network/status", web.JSONHandler(target, o.status))
	mux.Handle("POST /network/start", counted(web.JSONHandler(target, o.start)))
	mux.Handle("POST /network/stop", counted(web.JSONHandler(target, o.stop)))
	mux.Handle("POST /do", counted(web.JSONHandler(target, o.do)))
}

// readRequest decodes the JSON object in the body of a request. fields lists its fields for the hint of an error.
func readRequest(r *http.Request, request any, fields string) error {
	decoder := json.NewDecoder(r.Body)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(request); err != nil {
		return problem.Usagef("cannot read the choices in the request: %v", err).
			WithHint("send a JSON object with " + fields)
	}
	return nil
}

// target returns the flags with which a command in the user's shell selects the network of the page.
func (o Options) target() (t text.Target) {
	if o.Network != cmp.Or(os.Getenv("GOSSIP_NETWORK"), "default") {
		t.Network = o.Network
	}
	if root, _ := statedir.DefaultRoot(os.Getenv); root != o.StateDir.Path {
		t.StateDir = o.StateDir.Path
	}
	return t
}
