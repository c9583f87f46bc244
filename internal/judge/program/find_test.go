package program

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
)

// enterPrograms changes to a directory with programs, most of which have a mistake.
func enterPrograms(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("src", 0o700))
	require.NoError(t, os.Mkdir("empty dir", 0o700))
	require.NoError(t, unix.Mkfifo("pipe", 0o600))
	for name, content := range map[string]string{"plain.py": "#!/bin/sh\n", "main.go": "package main\n",
		"src/main.go": "package main\n", "my node": "#!/bin/sh\n"} {
		require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
	}
	for name, content := range map[string]string{
		"node.py": "#!/bin/sh\n", "env.sh": "#! /usr/bin/env sh\n", "good node": "#!/bin/sh -e",
		"bare.py": "import sys\n", "crlf.py": "#!/usr/bin/env sh\r\n", "bom.py": "\ufeff#!/bin/sh\n",
		"lost.py": "#!/nowhere/python\n", "lostenv": "#!/usr/bin/env no-such-python\n", "blank": "#!\n",
		"run.go": "package main\n", "foreign": "\x01\x02\x00\x00", "empty": "", "library": "!<arch>\n\x00",
	} {
		require.NoError(t, os.WriteFile(name, []byte(content), 0o700))
	}
}

func runProgram(c Command) error {
	g, err := Open(c)
	if err != nil {
		return err
	}
	defer g.Close()
	_, err = g.Start("n0")
	return err
}

func TestMistakesAreExplained(t *testing.T) {
	enterPrograms(t)
	for _, c := range []struct{ program, text, hint string }{
		{"", "the name of the program is empty", "a shell variable may not be set"},
		{"no-such-program", "is not found in PATH", "install the program"},
		{"gone.py", "is not found in PATH", "this directory has no such file either"},
		{"./gone", `"./gone" does not exist`, "build the program first"},
		{"./empty dir/gone", "does not exist", "check the path"},
		{"node.py/x", "not a directory", "check the path"},
		{"node.py", "is a file in this directory",
			"write ./node.py, or name its interpreter: -- python3 node.py"},
		{"plain.py", "is a file in this directory", "run chmod +x ./plain.py and write ./plain.py, or"},
		{"./plain.py", "is not executable", "run chmod +x ./plain.py, or name its interpreter"},
		{"./my node", "is not executable", "run chmod +x './my node'"},
		{"./src", "is a directory", "go build"},
		{"empty dir", "is a directory", "name the executable file in it"},
		{"./pipe", "is not a regular file", "name the program, as in: -- python3"},
		{"python3 node.py", "a whole command line", "leave out the quotes: -- python3 node.py"},
		{"./node.py -v", "a whole command line", "leave out the quotes: -- ./node.py -v"},
		{"--rate", "is not found in PATH", "flags of gossip before --"},
		{"DEBUG=1", "is not found in PATH", "-- env DEBUG=1 PROGRAM"},
		{"main.go", "is source code", "go build -o mynode main.go, and write ./mynode"},
		{"./run.go", "is source code", "go build -o mynode ./run.go"},
		{"./bare.py", "does not begin with a #! line", "#!/usr/bin/env python3, or write: -- python3 ./bare.py"},
		{"./crlf.py", "ends with a carriage return", "dos2unix ./crlf.py"},
		{"./bom.py", "has a byte order mark", "without a byte order mark"},
		{"./lost.py", `the interpreter "/nowhere/python"`, "install it, or make the first line"},
		{"./lostenv", `the interpreter "no-such-python"`, "install it"},
		{"./blank", "names no interpreter", "make the first line name the interpreter"},
		{"./foreign", "is not a program for this system", "build it again"},
		{"./empty", "is empty", "build it again"},
		{"./library", "is a library", "package main"},
	} {
		err := runProgram(Command{Args: []string{c.program}})
		assert.ErrorIs(t, err, problem.Invalid, c.program)
		assert.ErrorContains(t, err, c.text, c.program)
		assert.Contains(t, problem.HintOf(err), c.hint, c.program)
	}
	assert.ErrorIs(t, runProgram(Command{}), problem.Invalid)
	err := runProgram(Command{Args: []string{"./node.py"}, LogDir: "node.py/logs"})
	assert.ErrorIs(t, err, problem.Invalid)
	assert.EqualError(t, err, `cannot keep logs in "node.py/logs": not a directory`)
}

func TestProgramsThatRun(t *testing.T) {
	enterPrograms(t)
	t.Setenv("PATH", os.Getenv("PATH")+string(filepath.ListSeparator)+".")
	for _, program := range []string{"./node.py", "node.py", "./env.sh", "./good node"} {
		assert.NoError(t, runProgram(Command{Args: []string{program}}), program)
	}
}

func TestProgramRemovedDuringTheRun(t *testing.T) {
	enterPrograms(t)
	g, err := Open(Command{Args: []string{"./node.py"}})
	require.NoError(t, err)
	defer g.Close()
	require.NoError(t, os.Remove("node.py"))
	_, err = g.Start("n0")
	assert.EqualError(t, err, "the program ./node.py was removed during the run")
}

func TestLimitsAreExplained(t *testing.T) {
	hints := map[error]string{unix.EMFILE: "ulimit -n", unix.EAGAIN: "ulimit -u", unix.ENOMEM: "free some memory"}
	for errno, hint := range hints {
		err := Flag("").explainStart(os.NewSyscallError("start", errno), "n7", "./mynode")
		assert.ErrorContains(t, err, "start n7")
		assert.Contains(t, problem.HintOf(err), hint)
		assert.Equal(t, problem.Inconclusive, problem.KindOf(err), "the program is not at fault")
	}
}
