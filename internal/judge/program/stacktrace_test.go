package program

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheFirstStackTraceIsDescribedWhateverFollowsIt(t *testing.T) {
	const (
		traceback = "Traceback (most recent call last):\n  File \"node.py\", line 9, in <module>\n    totals[k] += 1\n"
		java      = `Exception in thread "main" java.lang.NullPointerException: no reply`
		rust      = "thread 'main' (4711) panicked at src/main.rs:9:5:"
	)
	ticks := strings.Repeat("tick\n", stackTraceBytes/4)

	for name, c := range map[string]struct{ log, want string }{
		"no trace":               {"KeyError: 'sum'\n", ""},
		"Python":                 {traceback + "KeyError: 'sum'\n", "KeyError: 'sum'"},
		"Python, the base class": {traceback + "Exception: unknown type\n", "Exception: unknown type"},
		"Python, with a digit":   {traceback + "S3Error: denied\n", "S3Error: denied"},
		"Python, with CRLF":      {traceback + "AssertionError\r\n", "AssertionError"},
		"Python, in a thread":    {"Exception in thread T:\n" + traceback + "a.JSONError: x\n", "a.JSONError: x"},
		"Python, interleaved":    {"tick" + traceback + "tick\nINFO: sent\nKeyError: 'sum'\n", "KeyError: 'sum'"},
		"Python, another name":   {traceback + "queue.Empty\n", "queue.Empty"},
		"Python, cut off":        {traceback, "Traceback (most recent call last):"},
		"Python, a second time":  {traceback + "KeyError: 1\n" + traceback + "KeyError: 2\n", "KeyError: 1"},
		"Java":                   {java + "\n\tat Node.main(Node.java:9)\nReceived: 7\n", java},
		"Rust":                   {rust + "\nindex out of bounds\n", rust},
	} {
		for _, batchBytes := range []int{7, 1000, logBatchBytes} {
			l := log{isClosed: true}
			for batch := range slices.Chunk([]byte("start\n"+c.log+ticks), batchBytes) {
				l.add(batch)
			}

			assert.Equal(t, c.want, l.stackTrace(), "%s, in batches of %d", name, batchBytes)
			assert.LessOrEqual(t, len(l.trace), stackTraceBytes, name)
		}
	}
}

func TestStackTraceOfARunningCopyThatGoesOnLogging(t *testing.T) {
	p := startScript(t, "echo 'Exception in thread 1' >&2; yes | head -n 9000 >&2; echo ready; sleep 600")
	readLine(t, p)

	assert.Equal(t, "Exception in thread 1", p.StackTrace())
}
