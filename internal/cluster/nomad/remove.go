package nomad

import (
	"context"
	"errors"
	"slices"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/cluster/record"
)

// Remove removes the job and the variable, if they exist and are of this start. If one cannot be removed, it
// still removes the other. The error names each that may be left.
func (c *Client) Remove(ctx context.Context, j record.Job) error {
	c.hasAnswered.Store(true)
	keyErr := make(chan error)
	go func() { keyErr <- c.explain(ctx, c.removeKey(ctx, j), "remove the key in "+variablePath(j)) }()
	jobErr := c.explain(ctx, c.removeJob(ctx, j), "remove the job "+jobID(j))
	return errors.Join(jobErr, <-keyErr)
}

func (c *Client) removeKey(ctx context.Context, j record.Job) error {
	variable, err := c.findKey(ctx, j)
	for err == nil && ownsKey(j, variable) { // more than once if somebody has edited it
		variable, err = c.deleteKey(ctx, j, variable.ModifyIndex)
	}
	return err
}

// deleteKey deletes the variable if it was last modified at this index. Otherwise it returns the variable,
// which is empty if it does not exist.
func (c *Client) deleteKey(ctx context.Context, j record.Job, index uint64) (*api.Variable, error) {
	err := c.retry(ctx, func(ctx context.Context) error {
		_, err := c.api.Variables().CheckedDelete(variablePath(j), index, write(ctx))
		return err
	})
	if conflict, differs := errors.AsType[api.ErrCASConflict](err); differs {
		return conflict.Conflict, nil
	}
	return nil, err
}

// removeJob stops the job, and purges it when no evaluation is under way. A server of Nomad 1.11.3 has
// crashed, and again at its next start, after a job was purged while it was being placed.
func (c *Client) removeJob(ctx context.Context, j record.Job) error {
	if job, err := c.findJob(ctx, j); !ownsJob(j, job) {
		return err
	}
	if err := c.deregister(ctx, j, false); err != nil {
		return err
	}
	for evals := c.watchEvaluations(j); ; pause(ctx, minPause) {
		if err := evals.awaitChange(ctx); err != nil {
			return err
		}
		if !slices.ContainsFunc(evals.list, isPending) {
			return c.deregister(ctx, j, true)
		}
	}
}

func (c *Client) deregister(ctx context.Context, j record.Job, purge bool) error {
	return ignoreNotFound(c.retry(ctx, func(ctx context.Context) error {
		_, _, err := c.api.Jobs().Deregister(jobID(j), purge, write(ctx))
		return err
	}))
}
