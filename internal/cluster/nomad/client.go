package nomad

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// Client talks to one Nomad cluster. Its methods repeat requests that fail for a transient reason until
// their context ends.
type Client struct {
	api       *api.Client
	namespace string
	hasToken  bool

	// hasAnswered is true if Nomad has answered at this address. A refused connection then means that the
	// agent is restarting, and not that the address is wrong.
	hasAnswered atomic.Bool
}

// NewClient reads the NOMAD_* variables of the environment.
func NewClient() (*Client, error) { return newClient(api.DefaultConfig()) }

func newClient(config *api.Config) (*Client, error) {
	client, err := api.NewClient(config)
	if err != nil {
		return nil, problem.Usagef("invalid Nomad settings: %v", err).WithHint(settingsHint)
	}
	return &Client{
		api:       client,
		namespace: cmp.Or(config.Namespace, api.DefaultNamespace),
		hasToken:  config.SecretID != "",
	}, nil
}

// Check fails if the job cannot be placed, or if the Nomad token may not delete the variable with the job's key. It
// changes nothing.
func (c *Client) Check(ctx context.Context, j record.Job) error {
	if _, err := Describe(j); err != nil {
		return err
	}
	if c.namespace == api.AllNamespacesNamespace {
		return problem.Usagef("a job cannot run in the Nomad namespace %q", c.namespace).
			WithHint("set NOMAD_NAMESPACE to one namespace, or unset it")
	}

	otherJob, err := c.findJob(ctx, j)
	if err != nil {
		return c.explain(ctx, err, "look up the job "+jobID(j))
	}
	if otherJob != nil {
		return jobTaken(j)
	}

	otherKey, err := c.findKey(ctx, j)
	if err != nil {
		return c.explain(ctx, err, "look up the variable "+variablePath(j))
	}
	if otherKey != nil {
		return keyTaken(j)
	}

	// Test the permission to delete. A delete that expects the index 0 removes nothing, because no variable has that
	// index, but Nomad still checks the permission.
	otherKey, err = c.deleteKey(ctx, j, 0)
	if err != nil {
		return c.explain(ctx, err, "check the permission to remove the variable "+variablePath(j))
	}
	if otherKey != nil {
		return keyTaken(j)
	}
	return nil
}

// Place creates the variable with the key, registers the job, and waits until all slices run. Call it only after Check
// has succeeded. If mayExist is true after an error, call Remove.
func (c *Client) Place(ctx context.Context, j record.Job) (_ []record.Host, mayExist bool, _ error) {
	c.hasAnswered.Store(true) // Nomad has answered Check, possibly in another process
	job, err := Describe(j)
	if err != nil {
		return nil, false, err
	}

	if mayExist, err := c.storeKey(ctx, j); err != nil {
		return nil, mayExist, err
	}
	createIndex, err := c.register(ctx, j, job)
	if err != nil {
		return nil, true, err
	}
	hosts, err := c.awaitHosts(ctx, j, createIndex)
	return hosts, true, err
}

// storeKey creates the variable with the key. mayExist is false if it is certain that no attempt has created it.
func (c *Client) storeKey(ctx context.Context, j record.Job) (mayExist bool, _ error) {
	key, err := statedir.ReadKey(j.KeyFile)
	if err != nil {
		return false, err
	}

	variable := &api.Variable{
		Path:  variablePath(j),
		Items: api.VariableItems{keyItem: string(key.Secret), startItem: j.StartID},
	}
	err = c.retryCreation(ctx, func(w *api.WriteOptions) error {
		_, _, err := c.api.Variables().CheckedCreate(variable, w)
		if !hadNoEffect(err) {
			mayExist = true
		}
		return err
	})

	if conflict, exists := errors.AsType[api.ErrCASConflict](err); exists {
		if ownsKey(j, conflict.Conflict) { // the reply to an earlier attempt was lost
			return true, nil
		}
		return mayExist, keyTaken(j)
	}
	return mayExist, c.explain(ctx, err, "store the key")
}

// register creates the job, and returns the Raft index of its creation.
func (c *Client) register(ctx context.Context, j record.Job, job *api.Job) (index uint64, _ error) {
	err := c.retryCreation(ctx, func(w *api.WriteOptions) error {
		const onlyIfNew = 0 // the modify index that the job must have; 0 means that it must not exist
		registered, _, err := c.api.Jobs().EnforceRegister(job, onlyIfNew, w)
		if err == nil {
			index = registered.JobModifyIndex
		}
		return err
	})

	_, body := replyOf(err)
	alreadyExists := strings.Contains(body, api.RegisterEnforceIndexErrPrefix)
	if !alreadyExists {
		return index, c.explain(ctx, err, "register the job "+jobID(j))
	}

	existing, err := c.findJob(ctx, j)
	if err != nil {
		return 0, c.explain(ctx, err, "look up the job "+jobID(j))
	}
	if !ownsJob(j, existing) {
		return 0, jobTaken(j)
	}

	// The job is our own: an earlier attempt has registered it, but the reply was lost.
	if existing.CreateIndex != nil {
		index = *existing.CreateIndex
	}
	return index, nil
}

// findJob returns the job with the name of j, whichever start has created it; nil if there is none.
func (c *Client) findJob(ctx context.Context, j record.Job) (job *api.Job, _ error) {
	err := c.retry(ctx, func(ctx context.Context) (err error) {
		job, _, err = c.api.Jobs().Info(jobID(j), query(ctx))
		return err
	})
	return job, ignoreNotFound(err)
}

// findKey returns the variable at the path of j's key, whichever start has created it; nil if there is none.
func (c *Client) findKey(ctx context.Context, j record.Job) (variable *api.Variable, _ error) {
	err := c.retry(ctx, func(ctx context.Context) (err error) {
		variable, _, err = c.api.Variables().Peek(variablePath(j), query(ctx))
		return err
	})
	return variable, err
}

func ownsJob(j record.Job, job *api.Job) bool { return job != nil && job.Meta[startItem] == j.StartID }

func ownsKey(j record.Job, v *api.Variable) bool { return v != nil && v.Items[startItem] == j.StartID }

// ignoreNotFound returns nil if Nomad says that a job does not exist, and otherwise err. It also checks the text of the
// reply, because a proxy that has lost its route to Nomad replies with the status 404, too.
func ignoreNotFound(err error) error {
	if status, body := replyOf(err); status == http.StatusNotFound && strings.Contains(body, "job not found") {
		return nil
	}
	return err
}

// query and write return the options for a reading and a writing request. The request is canceled when ctx ends.
func query(ctx context.Context) *api.QueryOptions { return new(api.QueryOptions).WithContext(ctx) }

func write(ctx context.Context) *api.WriteOptions { return new(api.WriteOptions).WithContext(ctx) }
