package nomad

import (
	"context"
	"errors"
	"slices"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/cluster/record"
)

// Remove removes the job and the variable that holds the key, if they exist and carry j.StartID. If one removal fails,
// Remove still tries the other. The error names each of the two that may be left.
func (c *Client) Remove(ctx context.Context, j record.Job) error {
	c.hasAnswered.Store(true) // Nomad has answered when the job was placed, possibly in another process

	keyResult := make(chan error)
	go func() {
		err := c.removeKey(ctx, j)
		keyResult <- c.explain(ctx, err, "remove the key in "+variablePath(j))
	}()

	err := c.removeJob(ctx, j)
	jobErr := c.explain(ctx, err, "remove the job "+jobID(j))
	keyErr := <-keyResult
	return errors.Join(jobErr, keyErr)
}

func (c *Client) removeKey(ctx context.Context, j record.Job) error {
	// After a success, deleteKey returns a nil variable, which ends the loop. If somebody has edited the variable
	// meanwhile, deleteKey returns the new version, and the loop tries again.
	variable, err := c.findKey(ctx, j)
	for err == nil && ownsKey(j, variable) {
		variable, err = c.deleteKey(ctx, j, variable.ModifyIndex)
	}
	return err
}

// deleteKey deletes the variable if it was last modified at this index, and then returns nil. Otherwise it returns the
// current variable, which is empty if it does not exist.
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

// removeJob stops the job, and purges it only when no evaluation is under way. Purging a job that was still being
// placed has crashed a server of Nomad 1.11.3, which then crashed again at its next start.
func (c *Client) removeJob(ctx context.Context, j record.Job) error {
	job, err := c.findJob(ctx, j)
	if !ownsJob(j, job) {
		return err // nil unless the lookup has failed
	}

	const stopOnly, purge = false, true
	if err := c.deregister(ctx, j, stopOnly); err != nil {
		return err
	}

	evals := c.watchEvaluations(j)
	for {
		if err := evals.awaitChange(ctx); err != nil {
			return err
		}
		if !slices.ContainsFunc(evals.list, isPending) {
			return c.deregister(ctx, j, purge)
		}
		pause(ctx, minPause)
	}
}

func (c *Client) deregister(ctx context.Context, j record.Job, purge bool) error {
	err := c.retry(ctx, func(ctx context.Context) error {
		_, _, err := c.api.Jobs().Deregister(jobID(j), purge, write(ctx))
		return err
	})
	return ignoreNotFound(err)
}
