// Package test groups the packages that only tests use.
//
//	testenv     shared helpers
//	gossiptest  nodes in virtual time, and the conformance suite that every protocol passes
//	overlays    two memberships that use only the public API
//	partstest   protocols that send parts
//	e2e         the tests of the built programs, and of the manual
package test
