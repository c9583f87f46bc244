// Package base groups the utilities that know nothing of gossip.
//
//	problem   errors with hints and exit codes
//	text      formatting and parsing of words, numbers and tables; suggestions after a typo
//	wait      sleeping and polling with a context
//	parallel  bounded and interruptible concurrency
//	lazyre    regular expressions that are compiled at their first use
//	version   the version of the program
package base
