// Package helppage lays out the help: the short form of --help, and the full form of gossip help and the man pages,
// whose flags can have sections. The texts belong to the commands.
package helppage
