// Package program runs copies of a user's program, and ends them.
//
//	group, err := program.Open(program.Command{Args: []string{"python3", "node.py"}})
//	process, err := group.Start("n0")
//	...
//	err = group.Close()
//
// A copy inherits the working directory, and the environment except PYTHONUNBUFFERED. It leads a process group of
// its own, and signals go to that group, because programs are often started by a wrapper script. When a copy exits,
// all processes that it started are killed. The exit status of the copy is collected only after the last signal. Until
// then the kernel cannot reuse the ID of the group, so no signal can hit an unrelated group.
//
// On Linux, each copy also carries a mark that its descendants inherit. The mark identifies descendants that have
// left the process group. If this process dies before Close, a watchdog process kills the copies.
package program
