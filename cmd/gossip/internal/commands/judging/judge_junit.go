package judging

import (
	"encoding/xml"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
)

// This file writes the verdict on a judged program in JUnit's XML format.

// judgment is the result of a run or of a search.
type judgment interface {
	WriteText(text.Page) error
	Summary() string
	WasOverloaded() bool
}

// junitSuite is a report in JUnit's XML format, with one test.
type junitSuite struct {
	XMLName  xml.Name `xml:"testsuite"`
	Name     string   `xml:"name,attr"`
	Tests    int      `xml:"tests,attr"`
	Failures int      `xml:"failures,attr"`
	Errors   int      `xml:"errors,attr"`
	Skipped  int      `xml:"skipped,attr"`

	Properties []junitProperty `xml:"properties>property"`

	Test struct {
		Class   string        `xml:"classname,attr"`
		Name    string        `xml:"name,attr"`
		Seconds string        `xml:"time,attr"`
		Failure *junitMessage `xml:"failure"`
		Error   *junitMessage `xml:"error"`
		Skipped *junitMessage `xml:"skipped"`
		Output  *junitMessage `xml:"system-out"`
	} `xml:"testcase"`
}

type junitProperty struct {
	Name  string `xml:"name,attr"`
	Value bool   `xml:"value,attr"`
}

type junitMessage struct {
	Summary string `xml:"message,attr,omitempty"`
	Text    string `xml:",cdata"`
}

// printJUnit prints a result, which may be nil, as a JUnit report. runErr says why the program has not passed. An
// invalid run is a failed test, an inconclusive run is a skipped test, and a broken protocol is an error.
func (o *judgeOptions) printJUnit(c *running.Command, result judgment, runErr error) error {
	message, err := newJUnitMessage(result, runErr)
	if err != nil {
		return err
	}

	suite := junitSuite{Name: "gossip judge", Tests: 1}
	suite.Properties = []junitProperty{{Name: "overloaded", Value: result != nil && result.WasOverloaded()}}

	test := &suite.Test
	test.Class = text.ShellLine(o.Program...)
	test.Name = o.testName()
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
	c.Printf("%s<testsuites>\n%s\n</testsuites>\n", xml.Header, encoded)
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
		text.WriteError(&report, runErr.Error(), problem.HintOf(runErr), text.NoWrap)
	}
	message.Text = strings.Map(toXMLCharacter, report.String())
	return message, nil
}

// toXMLCharacter replaces a character that XML forbids. The encoder does that everywhere but in a CDATA section.
func toXMLCharacter(r rune) rune {
	isControl := r < ' ' && r != '\t' && r != '\n' && r != '\r'
	if isControl || r == '\uFFFE' || r == '\uFFFF' {
		return unicode.ReplacementChar
	}
	return r
}

// testName returns the workload and the settings that the user gave. Some readers of JUnit keep only one of several
// tests with the same name.
func (o *judgeOptions) testName() string {
	words := []string{text.Respell(o.Workload, judge.Workloads())}
	if o.searchRuns > 0 {
		words = append(words, "search")
	}
	return text.ShellLine(append(words, o.givenSettings...)...)
}

// listGivenSettings returns the topology and the flags of a command line that affect what is tested, in a fixed order.
func listGivenSettings(fs *pflag.FlagSet, topology []string) []string {
	unlisted := strings.Fields("workload bin output log-stderr log-net-send log-net-recv " + explanationFlags)
	words := slices.Clone(topology)
	for _, name := range slices.Sorted(slices.Values(helppage.FlagNames(fs))) {
		if !fs.Changed(name) || slices.Contains(unlisted, name) {
			continue
		}

		value := fs.Lookup(name).Value
		values := []string{value.String()}
		if list, isList := value.(pflag.SliceValue); isList {
			values = list.GetSlice()
		}
		for _, v := range values {
			words = append(words, "--"+name+"="+strings.TrimSpace(v))
		}
	}
	return words
}
