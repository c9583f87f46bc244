// Package e2e has the tests that only run the built programs, as processes. They share one build, which has
// no race detector, so make race leaves them out.
//
// A lab is a test with a state directory of its own, in which it runs command lines. A ledger records what
// nodes have acknowledged, and checks at the end that all nodes have it.
package e2e
