// Package tests has the tests that need running nodes, for the protocols that users copy. These tests import internal
// packages, so if they were in the directory of a protocol, a user's copy of that directory would not compile.
package tests
