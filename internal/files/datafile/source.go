package datafile

import (
	"cmp"
	"os"

	"gossip/internal/base/problem"
	"gossip/internal/core/dataset"
)

// Source has the values of --data and --label. The zero value means the synthetic data.
type Source struct {
	Path  string
	Label string // the name or number of a column; "" means the last
}

// Read reads the file, or returns the synthetic data if Path is empty. Every error is a usage error.
func (s Source) Read() (File, error) {
	if s.Path == "" && s.Label != "" {
		return File{}, problem.Usagef("--label names a column of --data, but no file is given").
			WithHint("add --data FILE, or omit --label")
	}
	if s.Path == "" {
		return File{Set: dataset.Synthetic(), Description: "two classes with nearly normal features"}, nil
	}

	const fileHint = "give a CSV or TSV file, or /dev/stdin for a pipe; without --data, the data is synthetic"
	in, err := os.Open(s.Path)
	if err != nil {
		return File{}, problem.Usagef("--data: %v", err).WithHint(fileHint)
	}
	defer in.Close()

	file, err := Read(in, s.Label)
	if err != nil {
		hint := cmp.Or(problem.HintOf(err), fileHint)
		return file, problem.Usagef("--data %s: %v", s.Path, err).WithHint(hint)
	}
	return file, nil
}
