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

// conclude prints the result of a run, or the error that ended it. It returns the error for the exit code.
func (o *judgeOptions) conclude(ctx context.Context, c *cli, result *judge.Result, err error) error {
	if err != nil {
		return o.printJudgment(c, nil, err)
	}
	switch result.Outcome {
	case judge.Invalid:
		err = &problem.Error{Kind: problem.Missed, Text: "the run is invalid", Hint: o.nextStep(result)}
	case judge.Inconclusive:
		err = &problem.Error{Kind: problem.Inconclusive, Hint: judge.LoadHint,
			Text: "the run is inconclusive: the load of the machine may have caused its problems"}
	}
	return o.showValue(ctx, c, result, o.printJudgment(c, result, err))
}

// printJudgment prints a result, which may be nil, in the format of -o. err is why the program has not passed; it is
// returned unless printing fails.
func (o *judgeOptions) printJudgment(c *cli, result judgment, err error) error {
	var printErr error
	switch {
	case errors.Is(err, context.Canceled) || errors.Is(err, problem.Invalid):
	case c.output == outputJUnit:
		printErr = o.printJUnit(c, result, err)
	case result != nil:
		printErr = c.print(result)
	}
	if printErr != nil {
		return printErr
	}
	return err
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

// printJUnit prints an invalid run as a failure, a broken protocol as an error, and an inconclusive run as skipped.
func (o *judgeOptions) printJUnit(c *cli, result judgment, err error) error {
	var report strings.Builder
	message := &junitMessage{}
	if result != nil {
		if err := result.WriteText(text.Page{Writer: &report}); err != nil {
			return err
		}
		message.Summary = result.Summary()
	} else {
		message.Summary = judge.Summarize(nil, err)
	}
	if err != nil && !errors.Is(err, problem.Missed) {
		text.WriteError(&report, err.Error(), problem.HintOf(err))
	}
	message.Text = report.String()
	suite := junitSuite{Name: "gossip judge", Tests: 1}
	test := &suite.Test
	test.Class, test.Name = judge.CommandLine(o.Program), text.Respell(o.Workload, judge.Workloads())
	if test.Seconds = fmt.Sprintf("%.3f", time.Since(o.began).Seconds()); o.searchRuns > 0 {
		test.Name += " search"
	}
	switch {
	case err == nil:
		test.Output = &junitMessage{Text: message.Text}
	case errors.Is(err, problem.Missed):
		suite.Failures, test.Failure = 1, message
	case errors.Is(err, problem.Inconclusive):
		suite.Skipped, test.Skipped = 1, message
	default:
		suite.Errors, test.Error = 1, message
	}
	encoded, err := xml.MarshalIndent(suite, "  ", "  ")
	if err == nil {
		c.printf("%s<testsuites>\n%s\n</testsuites>\n", xml.Header, encoded)
	}
	return err
}

// showValue writes the trace, and shows it in the web UI until ctx ends, if these were asked for. Unless that fails, it
// returns the error for the verdict, which keeps its exit code after Ctrl-C.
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

func (o *judgeOptions) showTrace(ctx context.Context, c *cli, result *judge.Result) error {
	if result == nil || result.Explanation == nil {
		c.note("warning: no value was submitted, so there is no trace to write or show")
		return nil
	}
	if o.trace != "" {
		if err := saveFile(o.trace, result.WriteTrace); err != nil {
			return fmt.Errorf("write the trace: %w", err)
		}
	}
	if !o.ui {
		return nil
	}
	return o.page.open(ctx, c, web.Options{Judged: result}, url.Values{"show": {"replay"}})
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
