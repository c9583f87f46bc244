// Package web has the page on which one sees gossip spread.
//
// The files in page are what the browser gets: modules without a build step, and a library for charts. This
// package serves them and simulates. Package ui adds the routes that need real processes. The static site has the same
// page, and the same routes in a worker of the browser; see site.go.
//
// # Who may use it
//
// Every page that the same browser shows could send requests to this one. So a request needs the cookie that
// the printed address sets, must name this machine as its host, and is a POST if it changes or costs
// anything. Other users of the machine have to be kept out by whoever serves the page: cmd/gossip does.
//
// # The other packages of this group
//
//	recording  a run, as the page draws it
//	form       the controls of a simulation, and what a change does to the other settings
//	lesson     the built-in lessons, and those of users
//	worker     the program that answers the page in the static site
package web
