package datafile

import (
	"cmp"
	"os"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
)

// Flags are --data and --label. The zero value means the synthetic data.
type Flags struct {
	Path  string
	Label string // the name or number of a column; "" means the last
}

// AddTo declares the flags.
func (f *Flags) AddTo(fs *pflag.FlagSet) {
	fs.Var(flags.Text(&f.Path, "", "the name of a CSV or TSV file"), "data",
		"CSV or TSV `file` from which protocol learning trains: rows of numbers with one of two class labels "+
			"(default: synthetic data)")
	flags.MarkInputFile(fs, "data")
	fs.Var(flags.Text(&f.Label, "", "the name or the number of a column"), "label",
		"`column` of --data that has the class labels, by name or by number from 1 (default: the last)")
}

// CheckProtocol refuses the flags if the protocol does not learn.
func (f Flags) CheckProtocol(info gossip.ProtocolInfo) error {
	if f == (Flags{}) || info.Learns() {
		return nil
	}
	flag := "--data"
	if f.Path == "" {
		flag = "--label"
	}
	return problem.Usagef("protocol %s trains no model, so %s does not apply", info.Name, flag).
		WithHint("omit it, or choose --protocol learning")
}

// Read reads the file, or without one returns the synthetic data. Its error is a usage error.
func (f Flags) Read() (File, error) {
	if f.Path == "" && f.Label != "" {
		return File{}, problem.Usagef("--label names a column of --data, but no file is given").
			WithHint("add --data FILE, or omit --label")
	}
	if f.Path == "" {
		return File{Set: dataset.Synthetic(), Description: "two classes with nearly normal features"}, nil
	}
	const fileHint = "give a CSV or TSV file, or /dev/stdin for a pipe; without --data, the data is synthetic"
	in, err := os.Open(f.Path)
	if err != nil {
		return File{}, problem.Usagef("--data: %v", err).WithHint(fileHint)
	}
	defer in.Close()
	file, err := Read(in, f.Label)
	if err != nil {
		return file, problem.Usagef("--data %s: %v", f.Path, err).WithHint(cmp.Or(problem.HintOf(err), fileHint))
	}
	return file, nil
}
