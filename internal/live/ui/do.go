package ui

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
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

// runCommand runs the gossip program on the page's network. It returns the result, followed by the notes and warnings.
// The command "fault" may run for a long time, so for it runCommand returns when the fault has begun.
func (o Options) runCommand(ctx context.Context, words []string) (string, error) {
	isFault := words[0] == "fault"
	if isFault {
		ctx = context.WithoutCancel(ctx) // the command must outlive the request in order to end the fault later
	}

	// With a file instead of a second pipe, all that the command wrote before a line of its result can be read at once.
	stderr, err := os.CreateTemp("", "gossip-stderr-")
	if err != nil {
		return "", err
	}
	defer os.Remove(stderr.Name())
	defer stderr.Close()

	words = slices.Concat(words[:1], o.target().Flags(), words[1:])
	command := exec.CommandContext(ctx, o.StateDir.Executable, words...)
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
	command.Stderr = stderr
	result, err := readResult(command, isFault)

	remarks, _ := os.ReadFile(stderr.Name()) // the outcome is worth reporting even without them
	if errors.As(err, new(*exec.ExitError)) && len(remarks) > 0 {
		return "", commandError(string(remarks))
	}
	return result + string(remarks), err
}

// readResult runs a command, and returns its standard output. With firstLineOnly, it returns as soon as there is a
// line, and lets the command run to its end in the background.
func readResult(command *exec.Cmd, firstLineOnly bool) (string, error) {
	if !firstLineOnly {
		result, err := command.Output()
		return string(result), err
	}

	stdout, err := command.StdoutPipe()
	if err != nil {
		return "", err
	}
	if err := command.Start(); err != nil {
		return "", err
	}

	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil { // the command has ended without a result
		return line, command.Wait()
	}
	go func() {
		_, _ = io.Copy(io.Discard, stdout)
		_ = command.Wait()
	}()
	return line, nil
}

// commandError converts the standard error of a failed command to an error. It removes the labels of text.WriteError.
func commandError(stderr string) error {
	var message, hint string
	for line := range strings.Lines(stderr) {
		if advice, isHint := strings.CutPrefix(line, "hint: "); isHint {
			hint += advice
		} else {
			message += strings.TrimPrefix(line, "error: ")
		}
	}
	return problem.Usagef("%s", strings.TrimSpace(message)).WithHint(strings.TrimSpace(hint))
}
