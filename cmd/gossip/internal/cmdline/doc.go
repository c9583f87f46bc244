// Package cmdline splits a command line into its command, flags and arguments, so that they can be rewritten.
//
// Unlike the flag parser, it accepts any words, sets no flag, and keeps the user's spelling:
//
//	line := cmdline.Parse(root, []string{"simulate", "--loss", "5"})
//	fmt.Println(line.WithValue(0, "5%")) // gossip simulate --loss 5%
package cmdline
