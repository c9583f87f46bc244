package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net/url"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web"
)

const createTraceHint = "create a trace with gossip simulate --trace FILE or gossip judge --trace FILE"

type replayOptions struct {
	file        string
	plain       bool
	webUI       webUIFlags
	from, until string   // the values of --from and --until; empty for the start and the end of the trace
	nodes       []string // the values of --node, each a list of nodes
	message     int      // the number of the message that the summary reports on, from 1
}

func newReplayCommand(c *cli) *cobra.Command {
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

` + exitStatus(exitBusy),
		Example: `  gossip simulate random-regular 3 -n 64 --protocol rumor --trace run.jsonl
  gossip replay run.jsonl
  gossip replay run.jsonl --plain --node 7 --until 50ms
  gossip replay run.jsonl -o json`,
		Args: wants("FILE"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := flags.Text(&opts.file, "", fileNoun).Set(args[0]); err != nil {
				return problem.Usagef("FILE is empty: %v", err).
					WithHint(createTraceHint)
			}
			return runReplay(cmd.Context(), c, &opts)
		},
		ValidArgsFunction: completeByPosition(completeFiles()),
	}

	fs := cmd.Flags()
	fs.BoolVar(&opts.plain, "plain", false, "print the events as text instead of opening the web UI")
	fs.Var(flags.Text(&opts.from, "", "a time or a round number"), "from",
		"skip events before this `time`, like 12ms, or before this round in a synchronous run")
	fs.Var(flags.Text(&opts.until, "", "a time or a round number"), "until",
		"stop at this `time`, like 50ms, or after this round in a synchronous run")
	fs.StringArrayVar(&opts.nodes, "node", nil,
		"print only events at these `nodes` or on their links, like 3,7 or Berlin")
	fs.Var(flags.Int(&opts.message, 1, 1, settings.MaxMessages), "message",
		"`number` of the message whose coverage the summary reports")
	opts.webUI.addTo(fs)
	registerCompletions(cmd, map[string]completer{"node": completeTracedNodes})
	return cmd
}

func runReplay(ctx context.Context, c *cli, opts *replayOptions) error {
	opts.nodes = slices.DeleteFunc(opts.nodes, func(list string) bool { return list == "" })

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
func showTrace(ctx context.Context, c *cli, file *os.File, opts *replayOptions) error {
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
			return opts.webUI.open(ctx, c, web.Options{Trace: opts.file}, url.Values{"show": {"replay"}})
		}
	}
	return replayPlain(ctx, c, file, opts)
}

// wantsWebUI reports whether the flags and the terminal call for the web UI. The web UI supports neither the filters
// nor --message, so these flags imply --plain.
func (o *replayOptions) wantsWebUI(c *cli) bool {
	hasFilter := o.from != "" || o.until != "" || len(o.nodes) > 0
	if o.plain || hasFilter || o.message != 1 {
		return false
	}
	return o.webUI.given() || (c.outTerminal && !c.wantsJSON())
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

// nodeIDs returns the nodes that the values of --node name.
func (o *replayOptions) nodeIDs(h *trace.Header) (nodes []gossip.NodeID, err error) {
	for _, list := range o.nodes {
		if h.Judged != nil {
			if list, err = replaceProgramNames(list, h); err != nil {
				return nil, err
			}
		}

		ids, err := h.FindAll(list)
		// NodesHint is about a running network, and a replay has none, so replace the hint.
		if problem.HintOf(err) == text.NodesHint {
			err = problem.WithHint(err, fmt.Sprintf("the node IDs of this trace are 1 to %d", h.NumNodes))
		}
		if err != nil {
			return nil, problem.AsUsage(err)
		}

		for _, id := range ids {
			if id > h.NumNodes {
				return nil, problem.Usagef("--node %d: node IDs range from 1 to %d", id, h.NumNodes)
			}
			nodes = append(nodes, gossip.NodeID(id))
		}
	}
	return nodes, nil
}

// window parses --from, --until and --node, and checks them and --message against the trace.
func (o *replayOptions) window(h *trace.Header) (w replayWindow, err error) {
	w = replayWindow{until: math.MaxInt64}
	if o.from != "" {
		if w.from, err = parseTraceTime(h, o.from); err != nil {
			return w, problem.Usagef("--from: %v", err)
		}
	}
	if o.until != "" {
		if w.until, err = parseTraceTime(h, o.until); err != nil {
			return w, problem.Usagef("--until: %v", err)
		}
	}
	if w.from > w.until {
		return w, problem.Usagef("--from %s is after --until %s", o.from, o.until)
	}

	if w.nodes, err = o.nodeIDs(h); err != nil {
		return w, err
	}
	if o.message > max(h.Messages, 1) { // the default, 1, is valid even for a run without messages
		return w, problem.Usagef("--message %d: the run had %s", o.message,
			text.Amount(h.Messages, "message"))
	}
	return w, nil
}

// parseTraceTime parses a time that the user typed: a round number if the run is synchronous, or else a duration.
func parseTraceTime(h *trace.Header, text string) (time.Duration, error) {
	if h.Synchronous {
		const maxTime = 1 << 62 // in nanoseconds; the limit keeps the time of the round from overflowing
		digits, ok := param.NormalizeInteger(text)
		round, err := strconv.ParseInt(digits, 10, 64)
		if !ok || err != nil || round < 0 || round > maxTime/h.RoundNS {
			return 0, fmt.Errorf("%q must be a round number, because the run is synchronous", text)
		}
		return time.Duration(round * h.RoundNS), nil
	}

	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%q must be a time since the start, like 12ms or 1.5s", text)
	}
	return d, nil
}

// replayPlain prints the records of a trace as lines, and then a summary.
func replayPlain(ctx context.Context, c *cli, in io.Reader, opts *replayOptions) error {
	reader, err := trace.NewReader(in)
	if err != nil {
		return err
	}
	header := reader.Header()
	w, err := opts.window(&header)
	if err != nil {
		return err
	}

	lines := replayLines{cli: c, header: &header, page: c.page(), tally: newReplayTally(opts.message, &header)}
	lines.page.Label = header.Label
	if header.Judged != nil {
		lines.judged = newJudgedText(&header, lines.page)
	}

	if c.wantsJSON() {
		if err := lines.printHeader(reader.HeaderLine()); err != nil {
			return err
		}
	}

	return lines.printRecords(ctx, reader, &w)
}
