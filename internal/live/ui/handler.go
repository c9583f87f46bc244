package ui

import (
	"net/http"
	"sync/atomic"

	"gossip/internal/cluster"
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

	mux.HandleFunc("POST /network", func(w http.ResponseWriter, r *http.Request) { o.follow(w, r, &commands) })
	mux.Handle("POST /network/status", web.JSONHandler(o.status))
	mux.Handle("POST /network/start", counted(web.JSONHandler(o.start)))
	mux.Handle("POST /network/stop", counted(web.JSONHandler(o.stop)))
	mux.Handle("POST /do", counted(web.JSONHandler(o.do)))
}
