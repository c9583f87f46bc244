// Package saved reads and writes the file in which a durable node keeps its peers and subscriptions. The file is beside
// the node's journal. The node replaces it atomically at its start, and before it acknowledges a change.
//
//	err := saved.Write(dir, 4, saved.File{StartID: run, PID: os.Getpid(), Current: lists})
//	file, err := saved.Read(dir, 4)
//
// The file is not a part of the journal, so that a command can read it quickly, also while the node has the journal
// locked.
package saved
