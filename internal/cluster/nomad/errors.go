package nomad

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
)

const settingsHint = "check NOMAD_ADDR and the other NOMAD_* variables: nomad job status must work with them"

// policy is the smallest ACL policy, for one namespace, with which all commands work. doc/guides/clusters.md shows it.
const policy = `namespace %q {
  capabilities = ["submit-job", "read-job"]
  variables {
    path "nomad/jobs/gossip-*" { capabilities = ["write", "read", "destroy"] }
  }
}`

// errorListHeading matches the heading of a list of errors. Nomad replies with such a list to an invalid job.
var errorListHeading = regexp.MustCompile(`\d+ errors? occurred:`)

// explain turns the error of a request into an error for users. The argument what names the attempt, as in "store the
// key". explain returns nil if err is nil.
func (c *Client) explain(ctx context.Context, err error, what string) error {
	if err == nil {
		return nil
	}

	e := problem.Wrap(err, "%s on Nomad at %s", what, c.api.Address())
	status, body := replyOf(err)
	if status != 0 {
		reason := cmp.Or(strings.Join(splitErrors(body), "\n"), http.StatusText(status))
		e.Text = fmt.Sprintf("%s: HTTP %d: %s", e.Text, status, reason)
		e.Err = nil
	} else if errors.Is(err, context.DeadlineExceeded) {
		e.Text += ": no reply before the timeout"
		e.Err = nil
	}

	switch {
	case isDenied(err):
		e.Hint = c.tokenHint(ctx)
	case strings.Contains(body, "nonexistent node pool"):
		e.Hint = "choose another pool with --node-pool; nomad node pool list shows the pools"
	case strings.Contains(body, "nonexistent namespace"):
		e.Hint = "set NOMAD_NAMESPACE to a namespace that nomad namespace list shows"
	case strings.Contains(body, "No path to region"):
		e.Hint = "check NOMAD_REGION; nomad server members shows the regions"
	case errorListHeading.MatchString(body):
		e.Hint = "--print-job shows the job that Nomad has refused"
	case c.hasAnswered.Load() && c.isTransient(err):
		e.Hint = "Nomad was unavailable until the timeout; check it with nomad server members, and try again"
	default:
		e.Hint = settingsHint
	}
	return e
}

func isDenied(err error) bool {
	status, body := replyOf(err)
	return status == http.StatusForbidden || strings.Contains(body, "ACL token expired") ||
		strings.Contains(body, "ACL token not found")
}

// tokenHint says why Nomad denies a request. It has to find that out, because Nomad's reply is the same whether the
// token is missing, is invalid, or lacks a permission.
func (c *Client) tokenHint(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()

	hint := "NOMAD_TOKEN lacks a permission; use a token with this ACL policy:"
	if !c.hasToken {
		hint = "NOMAD_TOKEN is not set; set it to a token with this ACL policy:"
	} else if _, _, err := c.api.ACLTokens().Self(query(ctx)); isDenied(err) {
		hint = "NOMAD_TOKEN has expired or is unknown to Nomad; use a valid token with this ACL policy:"
	}
	return hint + "\n" + fmt.Sprintf(policy, c.namespace)
}

// splitErrors returns the errors in a message of Nomad as single lines. Nomad nests lists of errors, each
// with a heading, bullets, tabs and empty lines.
func splitErrors(message string) (lines []string) {
	const maxLines = 10 // a proxy may send a whole web page
	message = errorListHeading.ReplaceAllString(message, "")
	for line := range strings.Lines(message) {
		withoutBullet := strings.TrimPrefix(strings.TrimSpace(line), "*")
		line = strings.Join(strings.Fields(withoutBullet), " ")
		if line == "" {
			continue
		}

		last := len(lines) - 1
		switch {
		case last >= 0 && strings.HasSuffix(lines[last], ":"): // the line continues the previous one
			lines[last] += " " + text.Printable(line)
		case len(lines) == maxLines:
			return append(lines, "...")
		default:
			lines = append(lines, text.Printable(line))
		}
	}
	return lines
}

func jobTaken(j record.Job) error {
	return takenError("job "+jobID(j), "nomad job stop -purge "+jobID(j))
}

func keyTaken(j record.Job) error {
	return takenError("variable "+variablePath(j), "nomad var purge "+variablePath(j))
}

func takenError(what, removal string) error {
	return &problem.Error{Kind: problem.Busy, Text: "Nomad already has a " + what,
		Hint: "choose another name with -N NAME, or, if it is no longer needed, remove it with " + removal}
}
