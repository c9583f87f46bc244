package program

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Flag is the flag with which the user names the program, such as --bin. It is "" if the program follows --, as its
// arguments always do.
type Flag string

// write returns a program and its arguments as the user must type them.
func (f Flag) write(line string) string {
	if f == "" {
		return "-- " + line
	}
	program, arguments, _ := strings.Cut(line, " ")
	return string(f) + " " + program + " -- " + arguments
}

func (f Flag) exampleHint() string { return "name the program, as in: " + f.write("python3 node.py") }

// findProgram returns the path of the program of a command line, or says why it cannot be run.
func (f Flag) findProgram(args []string) (string, error) {
	if len(args) == 0 {
		return "", problem.Usagef("no program is named").WithHint(f.exampleHint())
	}
	name := args[0]
	if strings.TrimSpace(name) == "" {
		return "", problem.Usagef("the name of the program is empty").
			WithHint("a shell variable may not be set; " + f.exampleHint())
	}

	path, err := lookPath(name)
	if err != nil {
		return "", f.explainLookup(name, err)
	}
	return path, f.checkScript(path)
}

// lookPath finds a program as a shell does. Unlike exec.LookPath, it accepts relative directories in PATH.
func lookPath(name string) (string, error) {
	path, err := exec.LookPath(name)
	if errors.Is(err, exec.ErrDot) {
		return path, nil
	}
	return path, err
}

// explainLookup says why lookPath found no executable file for a name.
func (f Flag) explainLookup(name string, lookupErr error) error {
	info, err := os.Stat(name) // for a name without a slash, this looks in the working directory
	isPath := strings.Contains(name, "/")

	switch {
	case err != nil && isCommandLine(name):
		return problem.Usagef("there is no program %q: a whole command line is given as one argument", name).
			WithHint("leave out the quotes: " + f.write(text.Printable(strings.TrimSpace(name))))
	case err != nil && !isPath:
		return problem.Usagef("the program %q is not found in PATH", name).WithHint(f.notInPathHint(name))
	case errors.Is(err, fs.ErrNotExist):
		return problem.Usagef("the program %q does not exist", name).
			WithHint("check the path, and build the program first if it needs that")
	case err != nil:
		return problem.Usagef("cannot run %q: %v", name, withoutPath(err)).
			WithHint("check the path, and the permissions of its directories")
	case info.IsDir():
		return problem.Usagef("%q is a directory, not a program", name).WithHint(f.directoryHint(name))
	case !info.Mode().IsRegular():
		return problem.Usagef("%q is not a regular file", name).WithHint(f.exampleHint())
	case isSourceFile(name):
		return sourceError(name)
	case !isPath:
		return problem.Usagef("the program %q is not found in PATH, but is a file in this directory", name).
			WithHint(f.runHint(name, info))
	case !hasExecuteBit(info):
		return problem.Usagef("the program %q is not executable", name).WithHint(f.runHint(name, info))
	}

	return problem.Usagef("cannot run %q: %v", name, withoutPath(errors.Unwrap(lookupErr))).
		WithHint("check its permissions, and that its file system is not mounted with noexec")
}

func hasExecuteBit(info fs.FileInfo) bool { return info.Mode()&0o111 != 0 }

// isCommandLine reports whether the name of a missing file looks like a program with arguments, rather than like a
// path with a space in it.
func isCommandLine(name string) bool {
	words := strings.Fields(name)
	if len(words) < 2 {
		return false
	}
	if dir := filepath.Dir(name); strings.Contains(dir, " ") && unix.Access(dir, unix.F_OK) == nil {
		return false // the space belongs to the name of an existing directory
	}

	// The first word must look like a program: a bare name, or the path of a file.
	program := words[0]
	if !strings.Contains(program, "/") {
		return true
	}
	info, err := os.Stat(program)
	return err == nil && !info.IsDir()
}

func (f Flag) notInPathHint(name string) string {
	if name == "python" {
		if _, err := lookPath("python3"); err == nil {
			return "use python3"
		}
	}

	switch {
	case strings.HasPrefix(name, "-"):
		return "put the flags of gossip before --, and the program after it"
	case strings.Contains(name, "="):
		return "set a variable with env, as in: " + f.write("env "+shellWord(name)+" PROGRAM")
	case interpreterOf(name) != "" || isSourceFile(name):
		return "this directory has no such file either; check the name and the directory"
	}
	return "check the name, install the program, or give its path"
}

func (f Flag) directoryHint(dir string) string {
	if sources, _ := fs.Glob(os.DirFS(dir), "*.go"); len(sources) > 0 {
		return "build the Go package in it with go build, and name the file that this makes"
	}
	return "name the executable file in it, or an interpreter and its script, as in: " + f.write("python3 node.py")
}

// runHint says how to run a file that is not executable, or that was named without a directory.
func (f Flag) runHint(name string, info fs.FileInfo) string {
	path := name
	lacksDirectory := !strings.Contains(name, "/")
	if lacksDirectory {
		path = "./" + name
	}

	var hint string
	switch {
	case hasExecuteBit(info):
		hint = "write " + shellWord(path)
	case lacksDirectory:
		hint = "run chmod +x " + shellWord(path) + " and write " + shellWord(path)
	default:
		hint = "run chmod +x " + shellWord(path)
	}

	if interpreter := interpreterOf(name); interpreter != "" {
		hint += ", or name its interpreter: " + f.write(interpreter+" "+shellWord(name))
	}
	return hint
}

// isSourceFile reports whether a file has the extension of a language that must be compiled.
func isSourceFile(path string) bool { return buildCommand(path) != "" }

// sourceError returns the error for a source file that was given as the program; see isSourceFile.
func sourceError(path string) error {
	return problem.Usagef("%q is source code, not a program", path).
		WithHint("build it with " + buildCommand(path) + ", and write ./mynode")
}

// buildCommand returns the command that compiles a source file, or "" for any other file.
func buildCommand(path string) string {
	compilers := map[string]string{".go": "go build", ".rs": "rustc", ".c": "cc", ".cc": "c++", ".cpp": "c++"}
	compiler := compilers[filepath.Ext(path)]
	if compiler == "" {
		return ""
	}
	return compiler + " -o mynode " + shellWord(path)
}

// interpreterOf returns the usual command that runs a file with this extension, or "".
func interpreterOf(path string) string {
	interpreters := map[string]string{
		".py":   "python3",
		".js":   "node",
		".mjs":  "node",
		".cjs":  "node",
		".rb":   "ruby",
		".sh":   "sh",
		".pl":   "perl",
		".php":  "php",
		".lua":  "lua",
		".exs":  "elixir",
		".java": "java",
		".jar":  "java -jar",
	}
	return interpreters[filepath.Ext(path)]
}

// shellWord quotes a word for a hint, so that it can be typed into a shell.
func shellWord(word string) string { return text.Printable(text.ShellWord(word)) }

// explainStart says why the program at path could not be started for the node with the given name.
func (f Flag) explainStart(err error, name, path string) error {
	e := problem.Wrap(err, "start %s", name)

	// Any step of the start can run out of resources, so the first three cases also match wrapped errors. They say
	// nothing about the program, so the run is inconclusive. The other cases use == to match only a bare errno, which
	// comes from the exec of the program itself.
	switch {
	case errors.Is(err, unix.EMFILE), errors.Is(err, unix.ENFILE):
		e.Kind = problem.Inconclusive
		e.Hint = "each node needs up to 5 open files; use fewer nodes, or raise the limit with ulimit -n"
	case errors.Is(err, unix.EAGAIN):
		e.Kind = problem.Inconclusive
		e.Text += ": the limit on processes is reached"
		e.Hint = "use fewer nodes, or raise the limit with ulimit -u or in the settings of the container"
	case errors.Is(err, unix.ENOMEM):
		e.Kind = problem.Inconclusive
		e.Hint = "use fewer nodes, or free some memory"
	case err == unix.ENOEXEC:
		return f.explainFormat(path)
	case err == unix.ENOENT:
		return f.explainMissingFile(path)
	case err == unix.ETXTBSY:
		e.Hint = "another process is writing " + shellWord(path) + "; wait until it has finished"
	case err == unix.EACCES:
		e.Hint = "check the permissions of " + shellWord(path) + " and of its interpreter"
	}
	return e
}
