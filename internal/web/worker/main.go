//go:build js && wasm

// Command worker is the back end of the static site: the routes of package web, compiled to WebAssembly.
// page/worker/worker.js runs this program, and calls the global function that the program defines:
//
//	serve(path, contentType, body, (status, reply) => ...)
package main

import (
	"bytes"
	"net/http"
	"runtime/debug"
	"strings"
	"syscall/js"

	"gossip/internal/web"
)

func main() {
	// Most requests have a small heap, so with the default percentage the garbage collector would run all the time.
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(2 << 30)

	handler := web.NewWorkerHandler()
	js.Global().Set("serve", js.FuncOf(func(_ js.Value, args []js.Value) any {
		path, contentType, body := args[0].String(), args[1].String(), args[2].String()
		callback := args[3]

		// Reading a file waits for JavaScript, which cannot run until this call has returned. So the request is
		// handled in a goroutine.
		go func() {
			reply := post(handler, path, contentType, body)
			callback.Invoke(reply.status, reply.String())
		}()
		return nil
	}))
	select {} // keep the program running for further calls
}

func post(handler http.Handler, path, contentType, body string) *reply {
	w := &reply{status: http.StatusOK}
	r, err := http.NewRequest(http.MethodPost, path, strings.NewReader(body))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return w
	}
	r.Header.Set("Content-Type", contentType)
	handler.ServeHTTP(w, r)
	return w
}

// reply is an http.ResponseWriter that discards the header.
type reply struct {
	bytes.Buffer
	status int
}

func (*reply) Header() http.Header      { return make(http.Header) }
func (r *reply) WriteHeader(status int) { r.status = status }
