// Package web has the page on which one sees gossip spread.
//
// The page shows recordings. A Recording has everything that happened in a run, so the page can draw any of
// its moments, and going back costs no more than going on. It is made from a trace, or from what real nodes
// report.
//
//	from_trace.go   a simulation, made here or read from a file
//	from_judged.go  one value in a user's program, read from a file; the program itself is never started
//	from_nodes.go   real processes, started here or found running
//
// The files in page are what the browser gets: modules without a build step, and a library for charts. Package
// form describes the controls of a simulation.
//
// # The running network
//
// Real waves last milliseconds, so messages are shown when they have arrived: POST /network sends a recording
// of them, how the network is, and which values its nodes hold. POST /do runs commands of the gossip program.
// POST /network/start takes named choices instead of a command line, and POST /network/stop ends the network.
//
// # Who may use it
//
// Every page that the same browser shows could send requests to this one. So a request needs the cookie that
// the printed address sets, must name this machine as its host, and is a POST if it changes or costs
// anything. Other users of the machine have to be kept out by whoever serves the page: cmd/gossip does.
package web
