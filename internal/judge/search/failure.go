package search

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
)

// The files that record a failure, in addition to the logs of the run.
const (
	reportFile = "report.txt"
	TraceFile  = "trace.jsonl"
)

// Failure is a run that the program has failed.
type Failure struct {
	Run          int    `json:"run"`           // the number of the first run that failed
	FirstCommand string `json:"first_command"` // the command line of that run
	Command      string `json:"command"`       // the shrunk command line; FirstCommand if no smaller case fails

	Repeats  int    `json:"repeats"`          // how often Command was run; 0 after an interruption
	Failures int    `json:"failures"`         // how many of these runs failed
	Record   string `json:"record,omitempty"` // the directory with the saved files; "" if saving failed

	// The outcome of one failed run: either its result, or its error.
	Result *judge.Result `json:"result,omitempty"`
	Error  string        `json:"error,omitempty"`
	Err    error         `json:"-"`

	SaveErr error  `json:"-"` // why saving the record failed
	logs    string // the temporary directory with the logs of the failed run
}

// setFailure marks the result as invalid, and sets r.Failure. first is the first run of the search that failed, and
// shrunk holds the runs of the shrunk case. The Failure shows a failed run from shrunk, or first if there is none.
func (r *Result) setFailure(s *searcher, first *trial, shrunk repeats) {
	command := func(c testCase) string { return s.command(c, s.recovery(longRecovery)) }
	shown := cmp.Or(shrunk.example, first)
	f := &Failure{
		Run:          first.number,
		FirstCommand: command(first.testCase),
		Command:      command(shown.testCase),
		Result:       shown.result,
		Err:          shown.err,
		logs:         shown.logs,
	}
	// The counts of shrunk apply only if they are about the command that is reported.
	if shrunk.runs > 0 && command(shrunk.testCase) == f.Command {
		f.Repeats = shrunk.runs
		f.Failures = shrunk.failures
	}
	if f.Err != nil {
		f.Error = f.Err.Error()
	}

	r.Outcome = judge.Invalid
	r.IsValid = false
	r.Failure = f
}

// writeText writes the report of the failed run, and the command that repeats it. A run that ended with an error has
// no report.
func (f *Failure) writeText(p text.Page) error {
	if f.Result != nil {
		p.Typed = nil // the flags of the search are not those of the run
		if err := f.Result.WriteText(p); err != nil {
			return err
		}
		p.Printf("\n")
	}

	subject := "This smaller run"
	if f.Command == f.FirstCommand {
		subject = "It"
	}
	outcome := "was not repeated"
	if f.Repeats > 0 {
		outcome = fmt.Sprintf("fails %d of %s", f.Failures, text.Count(f.Repeats, "time"))
	}
	words := fmt.Sprintf("Run %d of the search failed. %s %s:", f.Run, subject, outcome)

	command := text.FoldCommand(text.Printable(f.Command))
	command = strings.ReplaceAll(command, text.NoBreak, " ")
	p.Printf("%s\n\n%s\n", words, text.Indent(command))
	if f.Record != "" {
		p.Printf("\nIts report, logs and messages are in %s\n", text.Printable(f.Record))
	}
	return nil
}

// save writes the report, the trace and the logs of the failure into dir, or into a new directory if dir is "". It sets
// f.Record or f.SaveErr.
func (f *Failure) save(dir string) {
	if dir == "" {
		dir, f.SaveErr = os.MkdirTemp(".", "judge-failure-")
		if f.SaveErr != nil {
			return
		}
	}

	f.SaveErr = f.writeRecord(dir)
	if f.SaveErr == nil {
		f.Record = filepath.Clean(dir)
	}
}

func (f *Failure) writeRecord(dir string) error {
	logs, readErr := os.ReadDir(f.logs)
	mkdirErr := os.MkdirAll(dir, 0o777)
	if err := cmp.Or(readErr, mkdirErr); err != nil {
		return err
	}

	files := make(map[string]func(io.Writer) error) // the function that writes each file, by name
	files[reportFile] = func(out io.Writer) error {
		if f.Err != nil {
			text.WriteError(out, f.Error, problem.HintOf(f.Err))
		}
		return f.writeText(text.Page{Writer: out})
	}
	if f.Result != nil && f.Result.Explanation != nil {
		files[TraceFile] = f.Result.WriteTrace
	}
	for _, entry := range logs {
		files[entry.Name()] = func(out io.Writer) error {
			content, err := os.ReadFile(filepath.Join(f.logs, entry.Name()))
			if err == nil {
				_, err = out.Write(content)
			}
			return err
		}
	}

	for name, write := range files {
		file, err := os.Create(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		writeErr := write(file)
		if err := errors.Join(writeErr, file.Close()); err != nil {
			return err
		}
	}
	return nil
}
