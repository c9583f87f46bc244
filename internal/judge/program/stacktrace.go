package program

import (
	"bytes"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
)

// stackTraceBytes is how much of a log is kept from the beginning of its first stack trace.
const stackTraceBytes = 16 << 10

// pythonSign begins a stack trace of Python.
const pythonSign = "Traceback (most recent call last)"

// stackTraceSigns are in the first lines of the stack traces of Python, Java and Rust.
var stackTraceSigns = []string{pythonSign, "Exception in thread", " panicked at "}

// pythonException matches the line that ends a stack trace of Python, such as "KeyError: 'sum'" or "queue.Empty". Other
// threads may log between the lines of the trace, so its position alone does not identify it.
var pythonException = lazyre.New(`(?m)^(\w+\.)*[A-Z]\w*[a-z]\w*(: .*|\r?$)`)

// DescribeStackTrace returns the line that names the error of the first stack trace in a log, or "" if there is no
// trace. That is the first line of the trace, except for Python.
func DescribeStackTrace(log []byte) string {
	trace := fromStackTrace(log)
	_, ofPython, _ := bytes.Cut(trace, []byte(pythonSign))

	line := pythonException().Find(ofPython)
	if line == nil {
		line, _, _ = bytes.Cut(trace, []byte("\n"))
	}
	return strings.TrimSpace(string(line))
}

// fromStackTrace returns a log from the line that begins its first stack trace, or nil if there is none.
func fromStackTrace(log []byte) []byte {
	var positions []int
	for _, sign := range stackTraceSigns {
		if i := bytes.Index(log, []byte(sign)); i >= 0 {
			positions = append(positions, i)
		}
	}
	if positions == nil {
		return nil
	}

	lineStart := bytes.LastIndexByte(log[:slices.Min(positions)], '\n') + 1
	return log[lineStart:]
}
