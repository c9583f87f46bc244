package nomad

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/cluster"
	"gossip/internal/human"
	"gossip/internal/problem"
)

// Client talks to one Nomad cluster.
type Client struct{ api *api.Client }

// NewClient reads the NOMAD_* variables of the environment.
func NewClient() (*Client, error) {
	client, err := api.NewClient(api.DefaultConfig())
	if err != nil {
		return nil, problem.Usagef("invalid Nomad settings: %v", err).WithHint(settingsHint)
	}
	return &Client{client}, nil
}

const settingsHint = "check NOMAD_ADDR, NOMAD_TOKEN and the other NOMAD_* variables: nomad job " +
	"status must work with them"

func (c *Client) failed(err error, what string) error {
	return problem.Wrap(err, "%s on Nomad at %s", what, c.api.Address()).WithHint(settingsHint)
}

func query(ctx context.Context) *api.QueryOptions { return new(api.QueryOptions).WithContext(ctx) }

func write(ctx context.Context) *api.WriteOptions { return new(api.WriteOptions).WithContext(ctx) }

// find returns the job of that network, whoever has made it; nil if there is none.
func (c *Client) find(ctx context.Context, j cluster.Job) (*api.Job, error) {
	job, _, err := c.api.Jobs().Info(jobID(j), query(ctx))
	reply, isReply := errors.AsType[api.UnexpectedResponseError](err)
	if err != nil && (!isReply || reply.StatusCode() != http.StatusNotFound) {
		return nil, c.failed(err, "look up the job "+jobID(j))
	}
	return job, nil
}

// Check fails if the job cannot be placed. It changes nothing.
func (c *Client) Check(ctx context.Context, j cluster.Job) error {
	if _, err := Describe(j); err != nil {
		return err
	}
	other, err := c.find(ctx, j)
	if other != nil {
		return takenError("job "+jobID(j), "nomad job stop -purge "+jobID(j))
	}
	return err
}

func takenError(what, removal string) error {
	return &problem.Error{Kind: problem.Busy, Text: "Nomad already has a " + what,
		Hint: "choose another name with -N NAME, or, if it is no longer needed, remove it with " + removal}
}

// Place makes the variable and the job, and waits until all slices run. After an error call Remove.
func (c *Client) Place(ctx context.Context, j cluster.Job) ([]cluster.Host, error) {
	job, err := Describe(j)
	if err != nil {
		return nil, err
	}
	key, err := cluster.ReadKey(j.KeyFile)
	if err != nil {
		return nil, err
	}
	// Nomad may carry out a request that is given up, and so after Remove.
	making, cancel := context.WithTimeout(context.WithoutCancel(ctx), RequestTimeout)
	defer cancel()
	_, _, err = c.api.Variables().CheckedCreate(&api.Variable{Path: variablePath(j),
		Items: api.VariableItems{keyItem: string(key.Secret), startItem: j.StartID}}, write(making))
	if _, exists := errors.AsType[api.ErrCASConflict](err); exists {
		return nil, takenError("variable "+variablePath(j), "nomad var purge "+variablePath(j))
	}
	if err != nil {
		return nil, c.failed(err, "store the key")
	}
	registered, _, err := c.api.Jobs().EnforceRegister(job, 0, write(making))
	if err != nil {
		return nil, c.failed(err, "register the job "+jobID(j))
	}
	for {
		hosts, err := c.runningHosts(ctx, j, registered.EvalID)
		if ctx.Err() != nil {
			return nil, problem.Wrap(ctx.Err(), "wait until Nomad runs %s", human.Count(j.Hosts, "slice")).
				WithHint("check the hosts with nomad node status, or raise --timeout")
		}
		if err != nil || len(hosts) == j.Hosts {
			return hosts, err
		}
		pause(ctx)
	}
}

// RequestTimeout limits what Nomad does at once, unlike a placement.
const RequestTimeout = 10 * time.Second

// runningHosts returns the hosts whose slices run, by name. It fails if some never will.
func (c *Client) runningHosts(ctx context.Context, j cluster.Job, evalID string) ([]cluster.Host, error) {
	eval, _, err := c.api.Evaluations().Info(evalID, query(ctx))
	if err != nil {
		return nil, c.failed(err, "read the evaluation")
	}
	for _, metric := range eval.FailedTGAllocs {
		return nil, &problem.Error{Text: fmt.Sprintf("Nomad failed to place %d of %s: %s",
			metric.CoalescedFailures+1, human.Count(j.Hosts, "slice"), reasons(metric)),
			Hint: "each slice needs its own host with the raw_exec driver; see --hosts and --host-memory"}
	}
	options := query(ctx)
	options.Params = map[string]string{"resources": "true"}
	options.Filter = fmt.Sprintf("EvalID == %q", evalID)
	allocations, _, err := c.api.Allocations().List(options)
	if err != nil {
		return nil, c.failed(err, "list the allocations")
	}
	var hosts []cluster.Host
	for _, a := range allocations {
		switch a.ClientStatus {
		case api.AllocClientStatusPending:
		case api.AllocClientStatusRunning:
			if a.AllocatedResources != nil && len(a.AllocatedResources.Shared.Ports) > 0 {
				port := a.AllocatedResources.Shared.Ports[0]
				addr := net.JoinHostPort(port.HostIP, strconv.Itoa(port.Value))
				hosts = append(hosts, cluster.Host{Name: a.NodeName, Addr: addr})
			}
		default:
			return nil, &problem.Error{
				Text: fmt.Sprintf("the slice on host %s is %s%s", a.NodeName, a.ClientStatus, events(a)),
				Hint: fmt.Sprintf(
					"each host needs this version of gossip at %s; --program sets another path", j.Program)}
		}
	}
	slices.SortFunc(hosts, func(a, b cluster.Host) int { return cmp.Compare(a.Name, b.Name) })
	return hosts, nil
}

// reasons says why a placement has failed, in the words of nomad job status.
func reasons(m *api.AllocationMetric) string {
	var all []string
	add := func(format string, nodesBy map[string]int) {
		for _, name := range slices.Sorted(maps.Keys(nodesBy)) {
			all = append(all, fmt.Sprintf(format, name, nodesBy[name]))
		}
	}
	if m.NodesEvaluated == 0 {
		all = append(all, "No nodes were eligible for evaluation")
	}
	add("Class %q: %d nodes excluded by filter", m.ClassFiltered)
	add("Constraint %q: %d nodes excluded by filter", m.ConstraintFiltered)
	add("Class %q exhausted on %d nodes", m.ClassExhausted)
	add("Dimension %q exhausted on %d nodes", m.DimensionExhausted)
	for _, quota := range m.QuotaExhausted {
		all = append(all, fmt.Sprintf("Quota limit hit %q", quota))
	}
	return strings.Join(all, "; ")
}

// events returns what has happened to the task of an allocation, a line each.
func events(a *api.AllocationListStub) (text string) {
	for _, task := range a.TaskStates {
		for _, e := range task.Events {
			text += fmt.Sprintf("\n  %s: %s", e.Type, human.Printable(e.DisplayMessage))
		}
	}
	return text
}

// Remove removes the job and the variable, if they exist and are of this start.
func (c *Client) Remove(ctx context.Context, j cluster.Job) error {
	job, err := c.find(ctx, j)
	if err != nil {
		return err
	}
	if job != nil && job.Meta[startItem] == j.StartID {
		if err := c.purge(ctx, jobID(j)); err != nil {
			return c.failed(err, "remove the job "+jobID(j))
		}
	}
	variable, _, err := c.api.Variables().Peek(variablePath(j), query(ctx))
	if variable != nil && variable.Items[startItem] == j.StartID {
		_, err = c.api.Variables().Delete(variablePath(j), write(ctx))
	}
	if err != nil {
		return c.failed(err, "remove the key")
	}
	return nil
}

// purge stops a job, and purges it when no evaluation is under way. A server of Nomad 1.11.3 has crashed,
// and again at its next start, after a job was purged while it was being placed.
func (c *Client) purge(ctx context.Context, id string) error {
	if _, _, err := c.api.Jobs().Deregister(id, false, write(ctx)); err != nil {
		return err
	}
	isPending := func(e *api.Evaluation) bool { // one that waits for a silent host does not count
		return e.Status == api.EvalStatusPending && e.WaitUntil.IsZero()
	}
	for {
		evals, _, err := c.api.Jobs().Evaluations(id, query(ctx))
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(evals, isPending) {
			_, _, err = c.api.Jobs().Deregister(id, true, write(ctx))
			return err
		}
		pause(ctx)
	}
}

// pause waits between two looks at the same thing.
func pause(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(50 * time.Millisecond):
	}
}
