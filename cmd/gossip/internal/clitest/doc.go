// Package clitest is the harness for the tests of the commands. Only tests import it.
//
// A package of commands has this file main_test.go, which makes its test binary act as gossip, and runs the scripts in
// its folder testdata/script:
//
//	package faults_test
//
//	func TestMain(m *testing.M) { clitest.Main(m, func() { cli.Main() }) }
//
//	func TestScripts(t *testing.T) { clitest.RunScripts(t) }
//
// Its other tests run a command line in a process of its own with [Execute]. [Run] runs one command in the process of
// the test instead, so that the test controls its streams and its context.
package clitest
