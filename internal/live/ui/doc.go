// Package ui adds real processes to the web UI of package web. It makes runs in a temporary network, and shows and
// controls a running network.
//
//	handler := ui.NewHandler(ui.Options{Page: web.Options{Token: token}, StateDir: dir, Network: "default"})
//
// A real message spreads in milliseconds, so the page shows it after it has arrived. These are the main routes:
//
//   - POST /network streams the state of the network, the newest messages and the values that its nodes hold, and a
//     recording of each new message.
//   - POST /network/node returns the peers and the messages of one node.
//   - POST /network/messages returns older messages, and POST /network/trace the recording of one message.
//   - POST /do runs a command of the gossip program.
//   - POST /network/start starts the network. It takes named choices instead of a command line.
//   - POST /network/stop stops the network.
//
// The browser tests of the page are in this package, because many of them need these routes.
package ui
