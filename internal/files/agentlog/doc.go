// Package agentlog reads the logs of programs that use hashicorp/memberlist, such as Consul and Loki. It keeps the
// lines about failure detection as events and the error lines with their hints, and finds out which agent of which
// pool wrote each line.
//
//	logs, err := agentlog.Read(ctx, []string{"logs/"}, os.Stdin)
//	for event := range logs.Pools[0].Events() { ... }
//
// Read (read.go) returns pools (pool.go) of events (event.go), and notes about the input (notes.go). It has four steps.
//
// First it parses each line on its own:
//
//   - file.go reads the lines within limits, and batch.go parses them on all cores.
//   - envelope.go removes what tools have put around a message. It uses fields.go for JSON and logfmt, and stamp.go for
//     times.
//   - message.go has the wording of the messages, and software.go the signs of each product.
//   - hints.go is the table of error lines, with their meanings and remedies (hint.go). complaint.go looks a line up.
//
// Then it sorts the lines by where they come from:
//
//   - source.go takes the words that may name a writer from prefixes and paths.
//   - stream.go collects the lines of a file that have the same prefix in a stream. It cuts a stream into segments
//     where an agent starts, and where the time jumps back.
//   - tape.go stores the events of a segment in about four bytes each, and names.go gives each name a number.
//   - errorlines.go stores the error lines, which need no time and no writer.
//
// When all files are read, it finds the product, the writer and the pool of each segment:
//
//   - survey.go finds the product, and the members that a segment names.
//   - stretch.go joins the segments between two jumps back in time, and writers.go finds their writers. It uses
//     labels.go to match sources with members, and busy.go to recognize the merged logs of several agents.
//   - groups.go separates products, datacenters and clusters, and wan.go Consul's LAN and WAN pools.
//
// At last build.go makes the pools. Their events are in sorted runs, which Pool.Events merges (runs.go).
//
// All times are durations since the Unix epoch, in whole milliseconds.
package agentlog
