package cli

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/verdict"
	"gossip/internal/web"
)

// This file reports the verdict on a judged program.

// judgment is the result of a run or of a search.
type judgment interface {
	WriteText(text.Page) error
	Summary() string
}

// conclude prints the result of a run, or runErr if the run has ended with an error. It returns the error that decides
// the exit code.
func (o *judgeOptions) conclude(ctx context.Context, c *cli, result *judge.Result, runErr error) error {
	if runErr != nil {
		return o.printJudgment(c, nil, runErr)
	}

	var verdictErr error
	switch result.Outcome {
	case judge.Invalid:
		verdictErr = &problem.Error{Kind: problem.Missed, Text: "the run is invalid", Hint: o.nextStep(result)}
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
func (o *judgeOptions) printJudgment(c *cli, result judgment, runErr error) error {
	isInterrupted := errors.Is(runErr, context.Canceled)
	isUsageError := errors.Is(runErr, problem.Invalid)
	if isInterrupted || isUsageError { // there is no verdict to print
		return runErr
	}

	var printErr error
	switch {
	case c.output == outputJUnit:
		printErr = o.printJUnit(c, result, runErr)
	case result != nil:
		printErr = c.print(result)
	}
	if printErr != nil {
		return printErr
	}
	return runErr
}

// junitSuite is a report in JUnit's XML format, with one test.
type junitSuite struct {
	XMLName  xml.Name `xml:"testsuite"`
	Name     string   `xml:"name,attr"`
	Tests    int      `xml:"tests,attr"`
	Failures int      `xml:"failures,attr"`
	Errors   int      `xml:"errors,attr"`
	Skipped  int      `xml:"skipped,attr"`
	Test     struct {
		Class   string        `xml:"classname,attr"`
		Name    string        `xml:"name,attr"`
		Seconds string        `xml:"time,attr"`
		Failure *junitMessage `xml:"failure"`
		Error   *junitMessage `xml:"error"`
		Skipped *junitMessage `xml:"skipped"`
		Output  *junitMessage `xml:"system-out"`
	} `xml:"testcase"`
}

type junitMessage struct {
	Summary string `xml:"message,attr,omitempty"`
	Text    string `xml:",cdata"`
}

// printJUnit prints a result, which may be nil, as a JUnit report. runErr says why the program has not passed. An
// invalid run is a failed test, an inconclusive run is a skipped test, and a broken protocol is an error.
func (o *judgeOptions) printJUnit(c *cli, result judgment, runErr error) error {
	message, err := newJUnitMessage(result, runErr)
	if err != nil {
		return err
	}

	suite := junitSuite{Name: "gossip judge", Tests: 1}
	test := &suite.Test
	test.Class = judge.CommandLine(o.Program)
	test.Name = text.Respell(o.Workload, judge.Workloads())
	if o.searchRuns > 0 {
		test.Name += " search"
	}
	test.Seconds = fmt.Sprintf("%.3f", time.Since(o.began).Seconds())

	switch {
	case runErr == nil:
		test.Output = &junitMessage{Text: message.Text}
	case errors.Is(runErr, problem.Missed): // the run is invalid
		suite.Failures = 1
		test.Failure = message
	case errors.Is(runErr, problem.Inconclusive):
		suite.Skipped = 1
		test.Skipped = message
	default:
		suite.Errors = 1
		test.Error = message
	}

	encoded, err := xml.MarshalIndent(suite, "  ", "  ")
	if err != nil {
		return err
	}
	c.printf("%s<testsuites>\n%s\n</testsuites>\n", xml.Header, encoded)
	return nil
}

// newJUnitMessage returns the summary and the text report of a result, which may be nil. runErr says why the program
// has not passed.
func newJUnitMessage(result judgment, runErr error) (*junitMessage, error) {
	var report strings.Builder
	message := &junitMessage{}
	if result != nil {
		if err := result.WriteText(text.Page{Writer: &report}); err != nil {
			return nil, err
		}
		message.Summary = result.Summary()
	} else {
		message.Summary = judge.Summarize(nil, runErr)
	}

	isInvalidRun := errors.Is(runErr, problem.Missed) // the report of such a run already explains the error
	if runErr != nil && !isInvalidRun {
		text.WriteError(&report, runErr.Error(), problem.HintOf(runErr))
	}
	message.Text = report.String()
	return message, nil
}

// showValue handles --trace and --ui, which show how one value spread. If showing succeeds, showValue returns
// verdictErr, the outcome of the run, as a settledError. The wrapper keeps the exit code from changing when the user
// closes the web UI with Ctrl-C.
func (o *judgeOptions) showValue(ctx context.Context, c *cli, result *judge.Result, verdictErr error) error {
	if o.trace != "" || o.ui {
		if err := o.showTrace(ctx, c, result); err != nil {
			return err
		}
	}
	if verdictErr == nil {
		return nil
	}
	return settledError{verdictErr}
}

// showTrace writes the file of --trace. With --ui, it then serves the web UI until ctx ends.
func (o *judgeOptions) showTrace(ctx context.Context, c *cli, result *judge.Result) error {
	if result == nil || result.Explanation == nil {
		c.note("warning: no value was submitted, so there is no trace to write or show")
		return nil
	}

	if o.trace != "" {
		if err := c.saveAndName("the trace", o.trace, result.WriteTrace); err != nil {
			return fmt.Errorf("write the trace: %w", err)
		}
	}

	if !o.ui {
		return nil
	}
	return o.webUI.open(ctx, c, web.Options{Judged: result}, url.Values{"show": {"replay"}})
}

// nextStep returns the hint for an invalid run.
func (o *judgeOptions) nextStep(result *judge.Result) string {
	next := "add --logs DIR to keep the logs of the nodes and all messages"
	switch {
	case result.Problems[0].Kind == verdict.LimitMissed:
		next = "the nodes are correct, but miss a limit"
	case len(result.Lost) > 0 && o.trace != "":
		next = replayHint(o.trace)
	case o.logs != "":
		next = "the logs of the nodes and all messages are in " + text.Printable(o.logs)
	case len(result.Lost) > 0 && !o.ui:
		next = "add --ui to see how a lost value spread, or --logs DIR for all messages"
	}
	return fmt.Sprintf("%s\n--seed %d repeats the requests and faults", next, o.Spec.Seed)
}

func replayHint(trace string) string {
	return "gossip replay " + text.Printable(text.ShellArgument(trace)) + " shows how the value spread"
}
