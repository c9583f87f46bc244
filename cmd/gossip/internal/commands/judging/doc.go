// Package judging has the commands for programs that speak Maelstrom's protocol: judge, which tests a user's program,
// and maelstrom, which is such a program.
package judging
