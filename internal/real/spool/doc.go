// Package spool holds a stream of any length in little memory, so that it can be read later and repeatedly.
//
// A command spools a large reply before it prints any of it: the node does not wait for a slow reader of the
// output, and a reply that breaks off prints nothing. It spools its input to check all of it before it acts.
//
//	var s spool.Spool
//	defer s.Close()
//	_, err := io.Copy(&s, in)
//	_, err = io.Copy(out, s.Reader())
package spool
