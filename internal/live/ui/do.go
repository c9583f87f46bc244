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

// commands are those of the gossip program that the page may use.
var commands = []string{"send-message", "fault", "heal", "restart-node", "add-node", "remove-node", "bench",
	"set", "set-input"}

// do lets the gossip program carry out a command line, and returns what that says for people. So a click does
// what the command does.
func (o Options) do(r *http.Request) (string, error) {
	var words []string
	if err := json.NewDecoder(r.Body).Decode(&words); err != nil || len(words) == 0 ||
		!slices.Contains(commands, words[0]) {
		return "", problem.Usagef("the web UI cannot run the command %q", words)
	}
	return o.runCommand(r.Context(), words)
}

// runCommand runs the gossip program on the network of the page, and returns its output. A fault may go on for
// long: then the output only says how it began.
func (o Options) runCommand(ctx context.Context, words []string) (string, error) {
	isFault := words[0] == "fault"
	if isFault {
		ctx = context.WithoutCancel(ctx) // the command has to end the fault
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
	said, err := lines.ReadString('\n')
	if isFault && err == nil && !strings.HasPrefix(said, "error: ") {
		go func() {
			_, _ = io.Copy(io.Discard, lines)
			_ = command.Wait()
		}()
		return said, nil
	}
	rest, _ := io.ReadAll(lines)
	said += string(rest)
	if command.Wait() != nil {
		text, hint, _ := strings.Cut(strings.TrimPrefix(said, "error: "), "hint: ")
		return "", problem.Usagef("%s", strings.TrimSpace(text)).WithHint(strings.TrimSpace(hint))
	}
	return said, nil
}
