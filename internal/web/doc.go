// Package web serves the web UI: a page that shows how gossip spreads.
//
// The folder page has the files that the browser loads: JavaScript modules, which need no build step. This
// package serves these files and runs simulations. Package ui adds the routes that need real processes.
// The static site has the same page, and runs the same routes in a web worker; see site.go.
//
// # Access control
//
// Any other page in the same browser could send requests to this server. So a request must carry the cookie that
// the printed URL sets, and its Host header must name this machine. A request that changes anything or is
// expensive must be a POST. The caller that serves the page must keep out the other users of the machine, as
// cmd/gossip does.
//
// # The other packages of this group
//
//	recording  a run, as the page draws it
//	form       the controls of a simulation, and what a change does to the other settings
//	lesson     the built-in lessons, and those of users
//	worker     the program that answers the page's requests in the static site
package web
