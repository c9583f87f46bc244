package study

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/cmd/gossip/internal/webui"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/replay"
	"gossip/internal/web"
)

const createTraceHint = "create a trace with gossip simulate --trace FILE or gossip judge --trace FILE"

type replayOptions struct {
	replay.Selection
	file  string
	plain bool
	webUI webui.Flags
}

// NewReplay returns the command replay.
func NewReplay(c *running.Command) *cobra.Command {
	var opts replayOptions
	cmd := &cobra.Command{
		Use:   "replay FILE",
		Short: "Replay the trace of a simulation or of a judged program",
		Long: `
Replay a trace file written by gossip simulate --trace or gossip judge --trace. On a terminal, the trace opens
in the web UI. With --plain, or if standard output is not a terminal, the command prints one line per event
and a summary. With -o json, it prints the lines of the trace file unchanged. The file may be compressed with
gzip, as --trace does if its name ends with .gz.

--from, --until and --node select the events to print, and imply --plain. The summary covers all events up to --until.

A trace from gossip judge follows one value that a client submitted, and its summary says why any nodes lack that
value. --node then also accepts the program's names for its nodes: n0 is node 1. A replay never starts the program.

` + exit.Status(exit.Busy),
		Example: `  gossip simulate random-regular 3 -n 64 --protocol rumor --trace run.jsonl
  gossip replay run.jsonl
  gossip replay run.jsonl --plain --node 7 --until 50ms
  gossip replay run.jsonl -o json`,
		Args: syntax.Wants("FILE"),
		PreRunE: func(_ *cobra.Command, args []string) error {
			if err := flags.Text(&opts.file, "", syntax.FileNoun).Set(args[0]); err != nil {
				return problem.Usagef("FILE is empty: %v", err).
					WithHint(createTraceHint)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runReplay(cmd.Context(), c, &opts)
		},
		ValidArgsFunction: complete.ByPosition(complete.Files()),
	}

	fs := cmd.Flags()
	fs.BoolVar(&opts.plain, "plain", false, "print the events as text instead of opening the web UI")
	fs.Var(flags.Text(&opts.From, "", "a time or a round number"), "from",
		"skip events before this `time`, like 12ms, or before this round in a synchronous run")
	fs.Var(flags.Text(&opts.Until, "", "a time or a round number"), "until",
		"stop at this `time`, like 50ms, or after this round in a synchronous run")
	fs.StringArrayVar(&opts.Nodes, "node", nil,
		"print only events at these `nodes` or on their links, like 3,7 or Berlin")
	fs.Var(flags.Int(&opts.Message, 1, 1, settings.MaxMessages), "message",
		"`number` of the message whose coverage the summary reports")
	opts.webUI.AddTo(fs)
	complete.Register(cmd, map[string]complete.Func{"node": complete.TracedNodes})
	return cmd
}

func runReplay(ctx context.Context, c *running.Command, opts *replayOptions) error {
	opts.Nodes = slices.DeleteFunc(opts.Nodes, func(list string) bool { return list == "" })

	file, err := openTrace(ctx, opts.file)
	if err != nil {
		return err
	}
	defer file.Close()

	// On an interrupt, end a read that is waiting for more input.
	stop := context.AfterFunc(ctx, func() {
		file.SetReadDeadline(time.Now()) //nolint:errcheck // only pipes have deadlines, and only they block
	})
	defer stop()

	err = showTrace(ctx, c, file, opts)
	if err != nil && ctx.Err() != nil {
		return ctx.Err()
	}
	if bad, ok := errors.AsType[*trace.Error](err); ok {
		const validTraceHint = "create a valid trace with gossip simulate --trace FILE or gossip judge --trace FILE"
		return problem.WithHint(fmt.Errorf("%s, %w", opts.file, bad), cmp.Or(problem.HintOf(bad), validTraceHint))
	}
	return err
}

func openTrace(ctx context.Context, path string) (*os.File, error) {
	file, err := parallel.Interruptible(ctx, func() (*os.File, error) { return os.Open(path) })
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, problem.Usagef("read the trace %s: %v", path, errors.Unwrap(err)).
			WithHint(createTraceHint)
	}
	return file, nil
}

// showTrace shows a trace in the web UI, or prints it.
func showTrace(ctx context.Context, c *running.Command, file *os.File, opts *replayOptions) error {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if info.IsDir() {
		return problem.Usagef("%s is a directory", opts.file).
			WithHint("give a trace file written by gossip simulate --trace or gossip judge --trace")
	}

	if info.Mode().IsRegular() { // the check and the web UI need a file that can be read again, unlike a pipe
		header, err := checkTrace(ctx, file)
		if err != nil {
			return err
		}
		if opts.wantsWebUI(c) && suitsWebUI(header) {
			return opts.webUI.Open(ctx, c, web.Options{Trace: opts.file}, url.Values{"show": {"replay"}})
		}
	}
	return replay.Print(ctx, file, replay.Options{Selection: opts.Selection, Page: c.Page(), AsJSON: c.WantsJSON()})
}

// wantsWebUI reports whether the flags and the terminal call for the web UI. The web UI supports neither the filters
// nor --message, so these flags imply --plain.
func (o *replayOptions) wantsWebUI(c *running.Command) bool {
	hasFilter := o.From != "" || o.Until != "" || len(o.Nodes) > 0
	if o.plain || hasFilter || o.Message != 1 {
		return false
	}
	return o.webUI.Given() || (c.OutTerminal && !c.WantsJSON())
}

// suitsWebUI reports whether the web UI has something to show for a trace. If the trace has no messages, the web UI can
// show only the failure detection of a membership. That view omits what a protocol computes, so it does not suit the
// trace of a protocol that aggregates or learns.
func suitsWebUI(h trace.Header) bool {
	if h.Messages > 0 {
		return true
	}
	protocol, err := catalog.LookupProtocol(h.Protocol)
	return h.Membership != "" && err == nil && protocol.SpreadsMessages()
}

// checkTrace reads a whole trace, and fails if it was modified or truncated. If the trace is intact, checkTrace rewinds
// the file and returns the header.
func checkTrace(ctx context.Context, file io.ReadSeeker) (trace.Header, error) {
	reader, err := trace.NewReader(file)
	if err != nil {
		return trace.Header{}, err
	}

	if err := skipAllRecords(ctx, reader); err != nil {
		return trace.Header{}, err
	}

	_, err = file.Seek(0, io.SeekStart)
	return reader.Header(), cmp.Or(ctx.Err(), err)
}

// skipAllRecords reads a trace to its end.
func skipAllRecords(ctx context.Context, reader *trace.Reader) error {
	for ctx.Err() == nil {
		err := reader.Skip()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}
