package program

import (
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
)

// checkScript finds the mistakes in the #! line of an executable file. A file without that line passes,
// because only the system knows which formats it can run.
func (f Flag) checkScript(path string) error {
	line, _, _ := strings.Cut(readHead(path), "\n")
	if strings.HasPrefix(line, "\ufeff#!") {
		return problem.Usagef("the script %q has a byte order mark before its #! line", path).
			WithHint("save it as UTF-8 without a byte order mark (BOM)")
	}

	command, isScript := strings.CutPrefix(line, "#!")
	words := strings.Fields(command)
	switch {
	case !isScript:
		return nil
	case strings.HasSuffix(line, "\r"):
		return problem.Usagef("the #! line of %q ends with a carriage return, as lines do on Windows", path).
			WithHint("save the file with LF line ends, or convert it with dos2unix " + shellWord(path))
	case len(words) == 0:
		return problem.Usagef("the #! line of %q names no interpreter", path).WithHint(f.firstLineHint(path))
	}

	interpreter := words[0]
	if unix.Access(interpreter, unix.X_OK) != nil {
		return f.missingInterpreterError(interpreter, path)
	}
	if filepath.Base(interpreter) != "env" || len(words) < 2 {
		return nil
	}

	// The real interpreter is the argument of env. With options or variables, only env itself knows what it will run.
	interpreter = words[1]
	if strings.HasPrefix(interpreter, "-") || strings.Contains(interpreter, "=") {
		return nil
	}
	if _, err := lookPath(interpreter); err != nil {
		return f.missingInterpreterError(interpreter, path)
	}
	return nil
}

func (f Flag) missingInterpreterError(interpreter, path string) error {
	return problem.Usagef("the interpreter %q in the #! line of %q is not found", interpreter, path).
		WithHint("install it, or " + f.firstLineHint(path))
}

// explainFormat says why the system does not know how to run an executable file.
func (f Flag) explainFormat(path string) error {
	head := readHead(path)
	switch {
	case isSourceFile(path):
		return sourceError(path)
	case head == "":
		return problem.Usagef("the program %q is empty or cannot be read", path).
			WithHint("save or build it again")
	case filepath.Ext(path) == ".jar":
		return problem.Usagef("%q is a Java archive, not a program", path).
			WithHint("write: " + f.write("java -jar "+shellWord(path)))
	case strings.HasPrefix(head, "!<arch>\n"): // the magic number of an ar archive
		return problem.Usagef("%q is a library, not a program", path).
			WithHint("build an executable; in Go, that needs package main")
	case strings.Contains(head, "\x00"): // a binary file
		return problem.Usagef("%q is not a program for this system (%s/%s)", path, runtime.GOOS, runtime.GOARCH).
			WithHint("build it again on this machine")
	case strings.HasPrefix(head, "#!"):
		return problem.Usagef("the system cannot run the interpreter in the #! line of %q", path).
			WithHint(f.firstLineHint(path))
	}

	return problem.Usagef("the script %q does not begin with a #! line", path).WithHint(f.firstLineHint(path))
}

// explainMissingFile says why starting a program failed with ENOENT, although Open had found the program.
func (f Flag) explainMissingFile(path string) error {
	if _, err := os.Stat(path); err != nil {
		return &problem.Error{
			Text: "the program " + shellWord(path) + " was removed during the run",
			Hint: "do not move or rebuild the program while it is judged",
		}
	}
	return problem.Usagef("the interpreter or dynamic loader that %q needs is not found", path).
		WithHint("it may be built for another system; build it again on this machine")
}

func (f Flag) firstLineHint(path string) string {
	interpreter := interpreterOf(path)
	if interpreter == "" {
		return "make the first line name the interpreter, as in #!/usr/bin/env python3"
	}
	return "make the first line #!/usr/bin/env " + interpreter + ", or write: " +
		f.write(interpreter+" "+shellWord(path))
}

// readHead returns the beginning of a regular file, or "" if it cannot be read.
func readHead(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}

	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	head, _ := io.ReadAll(io.LimitReader(file, 1024))
	return string(head)
}
