// Package program runs copies of a user's program, and ends them.
//
//	group, err := program.Open(program.Command{Args: []string{"python3", "node.py"}})
//	process, err := group.Start("n0")
//	...
//	err = group.Close()
//
// A copy inherits the working directory, and the environment except PYTHONUNBUFFERED. It leads a process group of
// its own, and signals go to that group, because programs often run behind a script. When a copy exits, all that it
// started is killed. Its exit status is collected only after the last signal, so the ID of its group cannot belong to
// another group by then.
//
// On Linux, each copy also carries a mark that its descendants inherit, by which those that leave the process
// group are found. If this process dies before Close, a watchdog process kills the copies.
package program
