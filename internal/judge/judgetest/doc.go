// Package judgetest runs a node as a goroutine instead of a process, so that a test can judge it on the virtual
// clock of testing/synctest. Batcher is such a node, with optional bugs.
//
//	cfg.Start = judgetest.Starter(func(ctx context.Context, in io.Reader, out io.Writer) error { ... })
package judgetest
