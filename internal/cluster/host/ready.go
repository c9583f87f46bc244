package host

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/handover"
)

// waitReady waits until every node reports that it is ready. It fails when a node ends or reports a failure.
func (l *localLaunch) waitReady(ctx context.Context, timeout time.Duration, progress func(ready int)) error {
	l.readyWrite.Close() // the nodes have their own copies of the write end
	waiting := make(map[int]bool, len(l.children))
	for _, c := range l.children {
		waiting[c.Node] = true
	}

	reports := bufio.NewReader(l.ready)
	line := ""     // the part of a report that has been read so far
	endedID := 0   // a node whose process has ended, or 0
	howEnded := "" // how that process has ended
	deadline := time.Now().Add(timeout)
	for len(waiting) > 0 {
		if ctx.Err() != nil {
			return problem.Wrap(context.Cause(ctx), "wait until the nodes are ready")
		}
		if time.Now().After(deadline) {
			return l.notReadyError(slices.Sorted(maps.Keys(waiting)), timeout)
		}

		_ = l.ready.SetReadDeadline(time.Now().Add(wait.Interval))
		piece, err := reports.ReadString('\n')
		line += piece
		switch {
		case err == nil: // the line is complete
			report := handover.ParseReport(line)
			line = ""
			switch report.Verb { // other verbs are ignored, so their node stays in waiting
			case handover.ReportFailed:
				return l.startError(report.Node, text.Printable(report.Reason))
			case handover.ReportReady:
				delete(waiting, report.Node)
				progress(len(l.children) - len(waiting))
			}
		case endedID != 0:
			// The previous pass found an ended process, and the pipe has no more reports. So that process has not
			// reported why it failed, and only its exit status is known.
			return l.startError(endedID, howEnded)
		default:
			// There is no report for now. Look for an ended process, but do not fail yet: the process may have just
			// written a report, which the next pass reads.
			endedID, howEnded = l.firstEnded()
			if err == io.EOF { // all nodes have closed the pipe, so reading does not wait anymore
				time.Sleep(wait.Interval)
			}
		}
	}
	return nil
}

// notReadyError is the error for nodes that were not ready within the timeout. ids is ascending.
func (l *localLaunch) notReadyError(ids []int, timeout time.Duration) error {
	// A suspended node also keeps its peers from being ready, so name only that node.
	for _, c := range l.children {
		if c.Inspect().Suspended {
			return &problem.Error{Kind: problem.TimedOut,
				Text: fmt.Sprintf("node %d did not start: it was suspended from outside (SIGSTOP)", c.Node),
				Hint: "none of the new nodes was left running"}
		}
	}

	return &problem.Error{Kind: problem.TimedOut,
		Text: fmt.Sprintf("%d of %s were not ready after %v: %s%s", len(ids),
			text.Count(len(l.children), "node"), timeout, text.Ranges(ids), l.logTail(ids[0])),
		Hint: "none of the new nodes was left running; on a busy machine, start fewer nodes"}
}

// startError is the error for a node that has failed to start. If a user's protocol has panicked in that node, the
// error describes the panic instead of the given reason.
func (l *localLaunch) startError(id int, reason string) error {
	if err := ProtocolPanic(l.host.Dir, l.next, id); err != nil {
		return err
	}
	return &problem.Error{Kind: problem.Failed,
		Text: fmt.Sprintf("node %d did not start: %s%s", id, reason, l.logTail(id)),
		Hint: "none of the new nodes was left running"}
}

// firstEnded returns a node whose process has ended, and how it ended; 0 if there is none.
func (l *localLaunch) firstEnded() (id int, how string) {
	for _, c := range l.children {
		if c.HasEnded() {
			return c.Node, "it " + c.HowEnded()
		}
	}
	return 0, ""
}

// logTail returns the last lines of a node's log, to be added to an error.
func (l *localLaunch) logTail(id int) string {
	const maxLines, maxBytes = 6, 4096
	log, err := os.Open(l.host.Dir.LogPath(id))
	if err != nil {
		return ""
	}
	defer log.Close()

	_, _ = log.Seek(-maxBytes, io.SeekEnd) // fails if the log is shorter: then all of it is read
	end, _ := io.ReadAll(log)
	lines := strings.Split(strings.TrimSpace(string(end)), "\n")
	if lines[0] == "" { // the log is empty
		return ""
	}

	report := fmt.Sprintf("; the log of node %d ends with:", id)
	for _, line := range lines[max(0, len(lines)-maxLines):] {
		report += "\n  " + text.Printable(line)
	}
	return report
}
