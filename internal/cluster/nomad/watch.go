package nomad

import (
	"context"
	"time"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/cluster/record"
)

// blockingTime is the longest time that Nomad may delay its answer to a blocking query while the result does not
// change. blockingTime must be well below requestTimeout.
const blockingTime = 5 * time.Second

// A watch follows a list on Nomad with blocking queries.
type watch[T any] struct {
	client *Client
	fetch  func(*api.QueryOptions) ([]T, *api.QueryMeta, error)
	list   []T    // the list as it was last read
	index  uint64 // the Raft index of list; 0 makes the next query return at once
}

func (c *Client) watchEvaluations(j record.Job) *watch[*api.Evaluation] {
	fetch := func(q *api.QueryOptions) ([]*api.Evaluation, *api.QueryMeta, error) {
		return c.api.Jobs().Evaluations(jobID(j), q)
	}
	return &watch[*api.Evaluation]{client: c, fetch: fetch}
}

// watchAllocations watches the allocations of a job, without those of earlier jobs of the same name.
func (c *Client) watchAllocations(j record.Job) *watch[*api.AllocationListStub] {
	fetch := func(q *api.QueryOptions) ([]*api.AllocationListStub, *api.QueryMeta, error) {
		const withEarlierJobs = false
		return c.api.Jobs().Allocations(jobID(j), withEarlierJobs, q)
	}
	return &watch[*api.AllocationListStub]{client: c, fetch: fetch}
}

// awaitChange waits until the list changes or blockingTime has passed, and then updates w.list. The first call does
// not wait.
func (w *watch[T]) awaitChange(ctx context.Context) error {
	return w.client.retry(ctx, func(ctx context.Context) error {
		q := query(ctx)
		q.WaitIndex = w.index
		q.WaitTime = blockingTime
		list, meta, err := w.fetch(q)
		if err != nil {
			w.index = 0 // so that the next attempt shows at once whether Nomad works again
			return err
		}

		w.list = list
		w.index = max(meta.LastIndex, 1) // with 0, the next query would not block
		return nil
	})
}

// refresh reads the list without waiting.
func (w *watch[T]) refresh(ctx context.Context) error {
	w.index = 0
	return w.awaitChange(ctx)
}

// isPending reports whether an evaluation is under way. An evaluation that Nomad has postponed, as it does for a silent
// host, does not count.
func isPending(e *api.Evaluation) bool {
	return e.Status == api.EvalStatusPending && e.WaitUntil.IsZero()
}
