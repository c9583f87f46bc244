// Package ui adds real processes to the web UI of package web: runs in a temporary network, and the running one.
//
//	handler := ui.NewHandler(ui.Options{Page: web.Options{Token: token}, StateDir: dir, Network: "default"})
//
// A real message spreads in milliseconds, so it is shown when it has arrived: POST /network streams recordings of
// messages, the state of the network, and the values that its nodes hold. POST /do runs commands of the gossip
// program. POST /network/start takes named choices instead of a command line, and POST /network/stop ends the network.
//
// The tests of the page in a browser are here, because many of them need these routes.
package ui
