// Package spool holds a stream of any length in little memory, so that it can be read later and repeatedly.
//
// A command spools a large reply before it prints any of it. So the node need not wait for a slow reader of the
// output, and nothing is printed if the reply breaks off. A command also spools its input, in order to validate all of
// it before acting.
//
//	var s spool.Spool
//	defer s.Close()
//	_, err := io.Copy(&s, in)
//	_, err = io.Copy(out, s.Reader())
package spool
