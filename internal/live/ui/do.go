package ui

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"

	"gossip/internal/base/problem"
)

// allowedCommands lists the commands of the gossip program that the page may run.
var allowedCommands = []string{"send-message", "fault", "heal", "restart-node", "add-node", "remove-node", "bench",
	"set", "set-input"}

// do runs the command line in the request with the gossip program, and returns its text output. So a click in the
// page has the same effect as the command.
func (o Options) do(r *http.Request) (string, error) {
	var words []string
	err := json.NewDecoder(r.Body).Decode(&words)
	isAllowed := len(words) > 0 && slices.Contains(allowedCommands, words[0])
	if err != nil || !isAllowed {
		return "", problem.Usagef("the web UI cannot run the command %q", words)
	}
	return o.runCommand(r.Context(), words)
}

// runCommand runs the gossip program on the page's network, and returns its output. The command "fault" may run for
// a long time, so for it runCommand returns only the first line, which says how the fault began.
func (o Options) runCommand(ctx context.Context, words []string) (string, error) {
	isFault := words[0] == "fault"
	if isFault {
		ctx = context.WithoutCancel(ctx) // the command must outlive the request in order to end the fault later
	}

	command := exec.CommandContext(ctx, o.StateDir.Executable, words...)
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
	command.Env = append(os.Environ(), "GOSSIP_STATE_DIR="+o.StateDir.Path, "GOSSIP_NETWORK="+o.Network)
	out, err := command.StdoutPipe()
	if err != nil {
		return "", err
	}
	command.Stderr = command.Stdout
	if err := command.Start(); err != nil {
		return "", err
	}

	lines := bufio.NewReader(out)
	firstLine, err := lines.ReadString('\n')
	faultHasBegun := isFault && err == nil && !strings.HasPrefix(firstLine, "error: ")
	if faultHasBegun {
		go func() { // let the command run to its end in the background
			_, _ = io.Copy(io.Discard, lines)
			_ = command.Wait()
		}()
		return firstLine, nil
	}

	rest, _ := io.ReadAll(lines)
	output := firstLine + string(rest)
	if err := command.Wait(); err != nil {
		// A command that fails writes "error: TEXT", and perhaps "hint: HINT".
		text, hint, _ := strings.Cut(strings.TrimPrefix(output, "error: "), "hint: ")
		return "", problem.Usagef("%s", strings.TrimSpace(text)).WithHint(strings.TrimSpace(hint))
	}
	return output, nil
}
