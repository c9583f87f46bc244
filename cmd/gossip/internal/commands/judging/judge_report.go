package judging

import (
	"context"
	"errors"
	"fmt"
	"net/url"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/verdict"
	"gossip/internal/web"
)

// This file reports the verdict on a judged program.

// conclude prints the result of a run, or runErr if the run has ended with an error. It returns the error that decides
// the exit code.
func (o *judgeOptions) conclude(ctx context.Context, c *running.Command, result *judge.Result, runErr error) error {
	if runErr != nil {
		return o.printJudgment(c, nil, runErr)
	}

	var verdictErr error
	switch result.Outcome {
	case judge.Invalid:
		verdictErr = problem.Newf(problem.Missed, "the run is invalid").WithAdvice(o.nextStep(result))
	case judge.Inconclusive:
		verdictErr = &problem.Error{
			Kind: problem.Inconclusive,
			Text: "the run is inconclusive: the load of the machine may have caused its problems",
			Hint: judge.LoadHint,
		}
	}

	err := o.printJudgment(c, result, verdictErr)
	return o.showValue(ctx, c, result, err)
}

// printJudgment prints a result, which may be nil, in the format of -o. runErr says why the program has not passed, and
// is nil if it has passed. printJudgment returns runErr, unless printing fails.
func (o *judgeOptions) printJudgment(c *running.Command, result judgment, runErr error) error {
	isInterrupted := errors.Is(runErr, context.Canceled)
	isUsageError := errors.Is(runErr, problem.Invalid)
	if isInterrupted || isUsageError { // there is no verdict to print
		return runErr
	}

	var printErr error
	switch {
	case c.Output == running.OutputJUnit:
		printErr = o.printJUnit(c, result, runErr)
	case result != nil:
		printErr = c.Print(result)
	}
	if printErr != nil {
		return printErr
	}
	return runErr
}

// showValue handles --trace and --ui, which show how one value spread. If showing succeeds, showValue returns
// verdictErr, the outcome of the run, marked as settled. The mark keeps the exit code from changing when the user
// closes the web UI with Ctrl-C.
func (o *judgeOptions) showValue(ctx context.Context, c *running.Command, result *judge.Result,
	verdictErr error) error {
	if o.trace != "" || o.ui {
		if err := o.showTrace(ctx, c, result); err != nil {
			return err
		}
	}
	if verdictErr == nil {
		return nil
	}
	return exit.MarkSettled(verdictErr)
}

// showTrace writes the file of --trace. With --ui, it then serves the web UI until ctx ends.
func (o *judgeOptions) showTrace(ctx context.Context, c *running.Command, result *judge.Result) error {
	if result == nil || result.Explanation == nil {
		c.Warn("no value was submitted, so there is no trace to write or show")
		return nil
	}

	if o.trace != "" {
		if err := c.SaveTrace(o.trace, result.WriteTrace); err != nil {
			return fmt.Errorf("write the trace: %w", err)
		}
	}

	if !o.ui {
		return nil
	}
	return o.webUI.Open(ctx, c, web.Options{Judged: result}, url.Values{"show": {"replay"}})
}

// nextStep returns the advice for an invalid run.
func (o *judgeOptions) nextStep(result *judge.Result) problem.Advice {
	repeat := fmt.Sprintf("--seed %d repeats the requests and faults", o.Spec.Seed)
	next := "add --logs DIR to keep the logs of the nodes and all messages"
	switch {
	case result.Problems[0].Kind == verdict.LimitMissed:
		next = "the replies in this run were right, but it misses a limit"
	case len(result.Lost) > 0 && o.trace != "":
		return problem.Advice{Hint: repeat, Commands: []problem.Command{replayCommand(o.trace)}}
	case o.logs != "":
		next = "the logs of the nodes and all messages are in " + text.Printable(o.logs)
	case len(result.Lost) > 0 && !o.ui:
		next = "add --ui to see how a lost value spread, or --logs DIR for all messages"
	}
	return problem.Advice{Hint: next + "\n" + repeat}
}

func replayCommand(trace string) problem.Command {
	return problem.ExactCommand("to see how the value spread", "replay").WithText(trace)
}
