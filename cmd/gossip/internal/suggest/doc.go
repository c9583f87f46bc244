// Package suggest corrects a command line that the program has refused.
//
// The table in table.go says what people mean by words that the program does not have. The rules in the other files
// correct whole kinds of mistake, such as a typo or a missing unit. A correction is suggested only if the program
// accepts the whole corrected line, so that neither the table nor a rule needs to know which flags fit together. If
// the line has further mistakes, they are corrected in turn:
//
//	gossip simulate 1k --fanout 1-5
//	gossip simulate --param fanout=1..5 -n 1000 --protocol rumor
//
// The package never runs a command, and never changes the meaning of a line that the program accepts.
package suggest
