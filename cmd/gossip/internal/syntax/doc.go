// Package syntax has what a command declares about its command line, such as its number of arguments and its exclusive
// flags, and the errors for a command line that has another form.
//
//	cmd := &cobra.Command{Args: syntax.Wants("a node ID", "[a peer count]")}
//	syntax.MarkExclusive(cmd, "peers", "degree")
package syntax
