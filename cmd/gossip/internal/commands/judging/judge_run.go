package judging

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/program"
)

// This file makes one run of a judged program, with its processes and logs.

// messageLog is the name of the file that records all messages, in the directory of --logs.
const messageLog = "messages.jsonl"

// judgeUntilFailure makes up to count runs, and calls prepare with the number of each run before it begins. It stops at
// the first run that is not valid, and returns the result of the last run that it made.
func (o *judgeOptions) judgeUntilFailure(ctx context.Context, c *running.Command, count int,
	prepare func(number int) error) (*judge.Result, error) {
	for number := 1; ; number++ {
		if err := prepare(number); err != nil {
			return nil, err
		}

		result, err := o.judge(ctx, c)
		if err != nil || !result.IsValid || number == count {
			return result, err
		}
		c.UnlessJSON().Inform("run %d of %d, with seed %d, is valid", number, count, o.Spec.Seed)
	}
}

// judge runs the program once. It shows the progress, unless the output of the nodes is echoed.
func (o *judgeOptions) judge(ctx context.Context, c *running.Command) (*judge.Result, error) {
	cfg := o.Config
	if o.echo == (echoed{}) {
		show := c.Progress()
		cfg.Progress = func(status string) { show("%s", status) }
		defer c.EraseProgress()
	}
	return o.runProgram(ctx, c, cfg, o.logs)
}

// runProgram makes one run, and keeps its logs in logDir, unless logDir is empty. No process of the program is left
// when it returns. Any goroutine may call it.
func (o *judgeOptions) runProgram(ctx context.Context, c *running.Command, cfg judge.Config,
	logDir string) (*judge.Result, error) {
	var mu sync.Mutex
	echo := func(line string) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(c.Err, text.Printable(line))
	}

	command := program.Command{Args: cfg.Program, Flag: o.programFlag, LogDir: logDir}
	if o.echo.stderr {
		command.Echo = func(name, line string) {
			withoutTabs := strings.ReplaceAll(line, "\t", "    ")
			echo(name + ": " + withoutTabs)
		}
	}
	group, err := program.Open(command)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err := group.Close(); err != nil {
			c.WarnOnce(err.Error())
		}
	}()

	file, err := group.CreateLog(messageLog)
	if err != nil {
		return nil, err
	}
	observe, flush := o.echo.observer(file, echo)
	defer flush()

	cfg.Start = group.Start
	cfg.CPUWait = group.CPUWait
	cfg.Observe = observe
	result, err := judge.Run(ctx, cfg)
	return result, explainShadowed(err, cfg.Program[0])
}

// observer returns a function that logs each message to file, which may be nil, and passes the selected messages to
// echo. observe is nil if there is nothing to log or echo. Call flush after the run.
func (e echoed) observer(file io.Writer, echo func(line string)) (observe func(judge.MessageEvent), flush func()) {
	const bufferSize = 64 << 10
	out := bufio.NewWriterSize(file, bufferSize)
	flush = func() { _ = out.Flush() } // closing the program.Group reports the errors of its files
	if file == nil && !e.sent && !e.received {
		return nil, flush
	}

	observe = func(m judge.MessageEvent) {
		line, _ := text.JSONLine(m) // cannot fail: the body is valid JSON
		if file != nil {
			_, _ = out.Write(line)
		}
		isSend := m.Event == judge.Sent
		if (isSend && e.sent) || (!isSend && e.received) {
			echo(strings.TrimSuffix(string(line), "\n"))
		}
	}
	return observe, flush
}

// explainShadowed adds a hint to the error of a program that was looked up in PATH, if the working directory has a
// file of the same name, which the user may have meant. For example, "node" is both Node.js and a likely name for a
// user's program.
func explainShadowed(err error, name string) error {
	if err == nil || !isLocalFile(name) {
		return err
	}
	hint := fmt.Sprintf("%s was looked up in PATH; to run the file in this directory, write ./%[1]s\n%s",
		text.Printable(name), problem.HintOf(err))
	return problem.WithHint(err, strings.TrimSpace(hint))
}

// isLocalFile reports whether name has no directory, and names a regular file in the working directory.
func isLocalFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !strings.Contains(name, "/") && info.Mode().IsRegular()
}
