package nomad

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/hashicorp/nomad/api"
)

const (
	// requestTimeout limits one attempt at a request.
	requestTimeout = 10 * time.Second
	// The pause after a failed attempt doubles from minPause to maxPause.
	minPause, maxPause = 50 * time.Millisecond, time.Second
)

// retry calls attempt until it succeeds, fails for a reason that is not transient, or ctx ends. If ctx ends, retry
// returns the last transient error, or the cause of ctx if there was no such error.
func (c *Client) retry(ctx context.Context, attempt func(context.Context) error) error {
	var last error
	for delay := minPause; ctx.Err() == nil; delay = min(2*delay, maxPause) {
		limited, cancel := context.WithTimeout(ctx, requestTimeout)
		err := attempt(limited)
		cancel()

		status, _ := replyOf(err)
		if err == nil || status != 0 { // there was a reply
			c.hasAnswered.Store(true)
		}
		if err == nil {
			return nil
		}

		wasInterrupted := ctx.Err() != nil && (errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx)))
		if wasInterrupted {
			break
		}
		if !c.isTransient(err) {
			return err
		}
		last = err
		pause(ctx, delay)
	}
	return cmp.Or(last, context.Cause(ctx))
}

// retryCreation is like retry, but for a request that creates something. The end of ctx does not interrupt an attempt,
// because Nomad may still carry out an abandoned request, possibly after Remove has cleaned up.
func (c *Client) retryCreation(ctx context.Context, attempt func(*api.WriteOptions) error) error {
	return c.retry(ctx, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
		defer cancel()
		return attempt(write(ctx))
	})
}

// isTransient reports whether a request that has failed with err may succeed if it is repeated.
func (c *Client) isTransient(err error) bool {
	if status, body := replyOf(err); status != 0 {
		// Status 500 is usually transient. But Nomad also uses it to refuse an invalid job, a job that exists, and at
		// times an expired token.
		isRefusal := errorListHeading.MatchString(body) || isDenied(err) ||
			strings.Contains(body, api.RegisterEnforceIndexErrPrefix)
		return status == http.StatusTooManyRequests || (status >= 500 && !isRefusal)
	}

	if isDialError(err) {
		return c.hasAnswered.Load() // if Nomad has answered before, it is restarting; otherwise the address is wrong
	}
	return isBrokenConnection(err)
}

func isBrokenConnection(err error) bool {
	if op, ok := errors.AsType[*net.OpError](err); ok {
		isTLSAlert := op.Op == "remote error" || op.Op == "local error"
		return !isTLSAlert
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	// net/http does not export this error, so only its text identifies it.
	return err != nil && strings.Contains(err.Error(), "server closed idle connection")
}

func isDialError(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "dial"
}

// hadNoEffect reports whether it is certain that Nomad has not carried out a request.
func hadNoEffect(err error) bool {
	_, isConflict := errors.AsType[api.ErrCASConflict](err)
	status, _ := replyOf(err)
	isClientError := status >= 400 && status < 500
	return isClientError || isConflict || isDenied(err) || isDialError(err)
}

// replyOf returns the HTTP reply that an error stands for. The status is 0 if there was none.
func replyOf(err error) (status int, body string) {
	reply, _ := errors.AsType[api.UnexpectedResponseError](err)
	return reply.StatusCode(), reply.Body()
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}
