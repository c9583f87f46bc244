package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/program"
)

// This file makes one run of a judged program, with its processes and logs.

// messageLog is the name of the file in the directory of --logs that has all messages.
const messageLog = "messages.jsonl"

// judge runs the program, and shows the progress.
func (o *judgeOptions) judge(ctx context.Context, c *cli) (*judge.Result, error) {
	cfg := o.Config
	if o.echo == (echoed{}) {
		show := c.progress()
		cfg.Progress = func(status string) { show("%s", status) }
		defer c.eraseProgress()
	}
	return o.runProgram(ctx, c, cfg, o.logs)
}

// runProgram makes a run, and keeps its logs in a directory unless that is "". No process of the program is left when
// it returns. Any goroutine may call it.
func (o *judgeOptions) runProgram(ctx context.Context, c *cli, cfg judge.Config, logs string) (*judge.Result, error) {
	var mu sync.Mutex
	echo := func(line string) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(c.err, text.Printable(line))
	}
	command := program.Command{Args: cfg.Program, LogDir: logs}
	if o.echo.stderr {
		command.Echo = func(name, line string) { echo(name + ": " + strings.ReplaceAll(line, "\t", "    ")) }
	}
	group, err := program.Open(command)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err := group.Close(); err != nil {
			c.warnOnce(err.Error())
		}
	}()
	file, err := group.CreateLog(messageLog)
	if err != nil {
		return nil, err
	}
	observe, flush := o.echo.observer(file, echo)
	defer flush()
	cfg.Start, cfg.CPUWait, cfg.Observe = group.Start, group.CPUWait, observe
	result, err := judge.Run(ctx, cfg)
	return result, explainShadowed(err, cfg.Program[0])
}

// observer returns the function that logs messages to a file, which may be nil, and echoes them. It is nil if there is
// nothing to do.
func (e echoed) observer(file io.Writer, echo func(line string)) (observe func(judge.MessageEvent), flush func()) {
	out := bufio.NewWriterSize(file, 64<<10)
	flush = func() { _ = out.Flush() } // the group reports the errors of its files
	if file == nil && !e.sent && !e.received {
		return nil, flush
	}
	return func(m judge.MessageEvent) {
		line, _ := text.JSONLine(m) // the body is valid JSON
		if file != nil {
			_, _ = out.Write(line)
		}
		if m.Event == judge.Sent && e.sent || m.Event != judge.Sent && e.received {
			echo(strings.TrimSuffix(string(line), "\n"))
		}
	}, flush
}

// explainShadowed adds a hint to the error of a program from PATH, if the working directory has one of the same
// name. "node" is both Node.js and a likely name for a user's program.
func explainShadowed(err error, name string) error {
	if err == nil || !isLocalFile(name) {
		return err
	}
	name = text.Printable(name)
	return problem.WithHint(err, strings.TrimSpace(fmt.Sprintf(
		"%s was looked up in PATH; to run the file in this directory, write ./%[1]s\n%s", name,
		problem.HintOf(err))))
}

// isLocalFile reports whether a name without a directory is that of a file in the working directory.
func isLocalFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !strings.Contains(name, "/") && info.Mode().IsRegular()
}
