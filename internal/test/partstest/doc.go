// Package partstest has two correct protocols that send parts, written as a user would write them. No built-in protocol
// sends parts, so the tests of the conformance suite, of traces and of the web UI use these.
package partstest
