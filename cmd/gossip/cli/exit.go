package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/topology"
)

// Exit codes; exitCodes says what they mean.
const (
	exitDone         = 0
	exitFailed       = 1
	exitUsage        = 2
	exitGoal         = 3
	exitTimedOut     = 4
	exitInconclusive = 5
	exitNotRunning   = 10
	exitBusy         = 11
	exitNoSuchNode   = 12
	exitInterrupted  = 130
)

type exitCode struct {
	Code    int    `json:"code"`
	Meaning string `json:"meaning"` // must not change: programs may match on it
	Text    string `json:"-"`       // the wording of the meaning in the help
}

// exitCodes lists every exit code, ascending.
func exitCodes() []exitCode {
	return []exitCode{
		{Code: exitDone, Meaning: "done", Text: "success"},
		{Code: exitFailed, Meaning: "failed", Text: "failure"},
		{
			Code:    exitUsage,
			Meaning: "wrong command line: nothing was touched",
			Text:    "usage error: the command line is invalid, and nothing was changed",
		},
		{
			Code:    exitGoal,
			Meaning: "goal not met: too few nodes were reached, or figures differ",
			Text:    "goal not met: too few nodes were reached, or the results differ",
		},
		{Code: exitTimedOut, Meaning: "timed out", Text: "timeout"},
		{
			Code:    exitInconclusive,
			Meaning: "inconclusive",
			Text:    "inconclusive: the machine was frozen, or too loaded for a verdict",
		},
		{Code: exitNotRunning, Meaning: "network not running", Text: "the network is not running"},
		{
			Code:    exitBusy,
			Meaning: "busy: the port is taken, the network is running already or being changed",
			Text:    "busy: a port is in use, or the network is already running or locked",
		},
		{Code: exitNoSuchNode, Meaning: "no such node or message", Text: "no such node or message"},
		{
			Code:    exitInterrupted,
			Meaning: "interrupted",
			Text:    "interrupted by Ctrl-C (SIGINT), SIGTERM or SIGHUP",
		},
	}
}

// exitStatus returns the EXIT STATUS section of a command's help. It lists the given codes, which are special to the
// command, and points to the help topic for the others.
func exitStatus(special ...int) string { return exitStatusWith(nil, special...) }

// exitStatusWith is like exitStatus, but also lists the codes in ownTexts, with these texts as their descriptions.
func exitStatusWith(ownTexts map[int]string, special ...int) string {
	rows := ""
	for _, c := range exitCodes() {
		ownText := ownTexts[c.Code]
		if ownText != "" || slices.Contains(special, c.Code) {
			rows += fmt.Sprintf("  %3d  %s\n", c.Code, cmp.Or(ownText, c.Text))
		}
	}

	if rows != "" {
		rows += "\n"
	}
	return "EXIT STATUS\n" + rows + "For the codes that all commands have, see gossip help exit-codes."
}

// errorReport is an error as users see it. Its JSON form must not change.
type errorReport struct {
	Error string `json:"error"`
	Hint  string `json:"hint"`
	Code  int    `json:"code"`

	Incomplete bool `json:"incomplete,omitempty"` // see markIncomplete
}

// markIncomplete says that an error may be due to missing state: the node has not fetched the shared state from its
// peers, so it may lack keys or tags that other nodes have.
func markIncomplete(err error) error { return incompleteError{err} }

type incompleteError struct{ error }

func (e incompleteError) Unwrap() error { return e.error }

// markSettled says that an error is that of a command that has already finished its work. Ctrl-C does not change its
// exit code, because Ctrl-C is also how the user closes the web UI that shows the result.
func markSettled(err error) error { return settledError{err} }

// isSettled reports whether an error comes from markSettled.
func isSettled(err error) bool { return errors.As(err, new(settledError)) }

type settledError struct{ error }

func (e settledError) Unwrap() error { return e.error }

// diagnose turns an error into a report. The kind of the error decides the exit code.
func diagnose(err error) errorReport {
	if errors.Is(err, context.Canceled) {
		return errorReport{Error: "interrupted", Code: exitInterrupted}
	}

	kind := problem.KindOf(err)
	// KindOf sees only the outermost kind, but an error that wraps a mistake of the user is a usage error too.
	if errors.Is(err, problem.Invalid) || errors.As(err, new(*topology.ParamError)) {
		kind = problem.Invalid
	}
	return errorReport{
		Error:      err.Error(),
		Hint:       problem.HintOf(err),
		Code:       kind.ExitCode(),
		Incomplete: errors.As(err, new(incompleteError)),
	}
}

func (r errorReport) printText(w io.Writer, width int) { text.WriteError(w, r.Error, r.Hint, width) }

// printJSON prints the error as one JSON line.
func (r errorReport) printJSON(w io.Writer) {
	line, _ := text.JSONLine(r) // cannot fail: the report has only plain fields
	_, _ = w.Write(line)        // a failure could not be reported either
}
