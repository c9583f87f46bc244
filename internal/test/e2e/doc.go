// Package e2e has the tests that use only the built programs, which they run as processes. The tests share one build
// without the race detector, so "make race" leaves them out.
//
// A lab is a test with a state directory of its own, in which it runs command lines. A ledger records what
// nodes have acknowledged, and checks at the end that all nodes have all of it.
package e2e
