package search

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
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
	Command      string `json:"command"`       // the command line that repeats the shrunk case until it fails

	Repeats  int    `json:"repeats"`          // how often the shrunk case was run; 0 after an interruption
	Failures int    `json:"failures"`         // how many of these runs failed
	Record   string `json:"record,omitempty"` // the directory with the saved files; "" if saving failed

	// The outcome of one failed run: either its result, or its error.
	Result *judge.Result `json:"result,omitempty"`
	Error  string        `json:"error,omitempty"`
	Err    error         `json:"-"`

	SaveErr   error  `json:"-"` // why saving the record failed
	logs      string // the temporary directory with the logs of the failed run
	frequency string // how often Command fails, in words
	name      string // the default name of the directory for the record
}

// setFailure marks the result as invalid, and sets r.Failure. first is the first run of the search that failed. The
// Failure shows a failed run of the shrunk case, or first if there is none.
func (r *Result) setFailure(s *searcher, first *trial, small shrunk) {
	shown := cmp.Or(small.example, first)
	f := &Failure{
		Run:          first.number,
		FirstCommand: s.command(first.testCase, s.patientWaits(), 1),
		Command:      s.repeatCommand(small),
		Repeats:      small.runs,
		Failures:     small.failures,
		Result:       shown.result,
		Err:          shown.err,
		logs:         shown.logs,
		frequency:    small.describe("this"),
		name:         fmt.Sprintf("judge-failure-%s-seed-%d", first.symptom(), r.Seed),
	}
	if f.Err != nil {
		f.Error = f.Err.Error()
	}

	r.Outcome = judge.Invalid
	r.IsValid = false
	r.Unsettled = nil
	r.Failure = f
}

// writeText writes the verdict, its cause, and the command that repeats the failure.
func (f *Failure) writeText(p text.Page) {
	writeVerdict(p, judge.Invalid, f.Result, judge.Summarize(f.Result, f.Err))
	if f.Result != nil {
		messages := "The messages of this run: " + f.Result.DescribeMessages() + "."
		p.Printf("%s\n", strings.Join(text.Wrap(messages, text.Width), "\n"))
	}

	f.writeCommand(p)
	if f.Record != "" {
		p.Printf("Its report, logs and messages are in %s\n", text.Printable(f.Record))
	}
}

func (f *Failure) writeCommand(p text.Page) {
	writeCommand(p, fmt.Sprintf("Run %d of the search failed; %s:", f.Run, f.frequency), f.Command)
}

// writeReport writes the file reportFile: the whole report or the error of the failed run, and its command.
func (f *Failure) writeReport(out io.Writer) error {
	p := text.Page{Writer: out}
	if f.Err != nil {
		text.WriteError(out, f.Error, problem.HintOf(f.Err), text.NoWrap)
	} else if err := f.Result.WriteText(p); err != nil {
		return err
	}

	f.writeCommand(p)
	return nil
}

// save writes the report, the trace and the logs of the failure into dir, or into a new directory if dir is "". It sets
// f.Record or f.SaveErr.
func (f *Failure) save(dir string) {
	if dir == "" {
		dir, f.SaveErr = createDir(f.name)
		if f.SaveErr != nil {
			return
		}
	}

	f.SaveErr = f.writeRecord(dir)
	if f.SaveErr == nil {
		f.Record = filepath.Clean(dir)
	}
}

// createDir creates a directory with the given name, or with a number appended if the name is taken.
func createDir(name string) (string, error) {
	dir := name
	for number := 2; ; number++ {
		err := os.Mkdir(dir, 0o777)
		if !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
		dir = fmt.Sprintf("%s-%d", name, number)
	}
}

func (f *Failure) writeRecord(dir string) error {
	logs, readErr := os.ReadDir(f.logs)
	mkdirErr := os.MkdirAll(dir, 0o777)
	if err := cmp.Or(readErr, mkdirErr); err != nil {
		return err
	}

	files := make(map[string]func(io.Writer) error) // the function that writes each file, by name
	files[reportFile] = f.writeReport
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
