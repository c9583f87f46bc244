// Package replay prints the trace of a simulation or of a judged program as text: one line for each record, and then a
// summary with the packets and the coverage of one message.
//
//	err := replay.Print(ctx, file, replay.Options{Selection: replay.Selection{Until: "50ms", Message: 1}, Page: page})
package replay
