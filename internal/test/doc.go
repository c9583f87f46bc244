// Package test groups the packages that only tests use.
//
//	testenv     shared helpers
//	property    property tests that draw the same cases each time
//	memnet      an in-memory network, on which real nodes run in virtual time
//	gossiptest  nodes in virtual time, and the conformance suite that every protocol passes
//	overlays    two memberships that use only the public API
//	partstest   protocols that send parts
//	e2e         the tests of the built programs, and of the manual
package test
