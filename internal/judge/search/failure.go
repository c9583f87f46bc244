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

// The files of a record, besides the logs of the run.
const (
	reportFile = "report.txt"
	TraceFile  = "trace.jsonl"
)

// Failure is a run that the program has failed.
type Failure struct {
	Run          int    `json:"run"` // the number of the first that failed
	FirstCommand string `json:"first_command"`
	Command      string `json:"command"` // of the small case; it is FirstCommand if no smaller one fails
	Repeats      int    `json:"repeats"` // of Command; 0 after an interruption
	Failures     int    `json:"failures"`
	Record       string `json:"record,omitempty"` // a directory; "" if it could not be written

	// One of the failed runs has this result, or else this error.
	Result *judge.Result `json:"result,omitempty"`
	Error  string        `json:"error,omitempty"`
	Err    error         `json:"-"`

	SaveErr error `json:"-"` // why there is no record
	logs    string
}

// setFailure reports the small case if that has failed again, and otherwise the first run.
func (r *Result) setFailure(s *searcher, first *trial, small repeats) {
	command := func(c testCase) string { return s.command(c, s.recovery(true)) }
	shown := cmp.Or(small.example, first)
	f := &Failure{Run: first.number, FirstCommand: command(first.testCase), Command: command(shown.testCase),
		Result: shown.result, Err: shown.err, logs: shown.logs}
	if small.runs > 0 && command(small.testCase) == f.Command {
		f.Repeats, f.Failures = small.runs, small.failures
	}
	if f.Err != nil {
		f.Error = f.Err.Error()
	}
	r.Outcome, r.IsValid, r.Failure = judge.Invalid, false, f
}

// writeText writes the report of the run, unless it ended with an error, and how to repeat it.
func (f *Failure) writeText(p text.Page) error {
	if f.Result != nil {
		p.Typed = nil // the flags of the search are not those of the run
		if err := f.Result.WriteText(p); err != nil {
			return err
		}
		p.Printf("\n")
	}
	words := fmt.Sprintf("Run %d of the search failed. This smaller run", f.Run)
	if f.Command == f.FirstCommand {
		words = fmt.Sprintf("Run %d of the search failed. It", f.Run)
	}
	if f.Repeats > 0 {
		words += fmt.Sprintf(" fails %d of %s:", f.Failures, text.Count(f.Repeats, "time"))
	} else {
		words += " was not repeated:"
	}
	p.Printf("%s\n\n%s\n", words, text.Indent(strings.ReplaceAll(text.FoldCommand(text.Printable(f.Command)),
		text.NoBreak, " ")))
	if f.Record != "" {
		p.Printf("\nIts report, logs and messages are in %s\n", text.Printable(f.Record))
	}
	return nil
}

// save writes the record into a directory, or into a new one if that is "".
func (f *Failure) save(dir string) {
	var err error
	if dir == "" {
		dir, err = os.MkdirTemp(".", "judge-failure-")
	}
	if err == nil {
		err = f.writeRecord(dir)
	}
	if f.SaveErr = err; err == nil {
		f.Record = filepath.Clean(dir)
	}
}

func (f *Failure) writeRecord(dir string) error {
	logs, err := os.ReadDir(f.logs)
	if err = cmp.Or(err, os.MkdirAll(dir, 0o777)); err != nil {
		return err
	}
	files := map[string]func(io.Writer) error{reportFile: func(out io.Writer) error {
		if f.Err != nil {
			text.WriteError(out, f.Error, problem.HintOf(f.Err))
		}
		return f.writeText(text.Page{Writer: out})
	}}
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
		if err := errors.Join(write(file), file.Close()); err != nil {
			return err
		}
	}
	return nil
}
