package nomad

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
)

// A placement is what Nomad has last reported about a job that is starting. An evaluation is a decision of Nomad's
// scheduler about the job, and an allocation is one slice that the scheduler has assigned to a host.
type placement struct {
	job         record.Job
	createIndex uint64 // the Raft index at which the job was created
	evaluations *watch[*api.Evaluation]
	allocations *watch[*api.AllocationListStub]
}

// awaitHosts waits until all slices run, and returns their hosts, sorted by name. It fails if some slice never will.
func (c *Client) awaitHosts(ctx context.Context, j record.Job, createIndex uint64) ([]record.Host, error) {
	p := placement{
		job:         j,
		createIndex: createIndex,
		evaluations: c.watchEvaluations(j),
		allocations: c.watchAllocations(j),
	}

	for {
		if err := p.awaitChange(ctx); err != nil {
			return nil, c.explainWatchError(ctx, err, p)
		}
		if err := cmp.Or(p.checkAllocations(), p.checkEvaluations()); err != nil {
			return nil, err
		}
		if running := p.withStatus(api.AllocClientStatusRunning); len(running) == j.Hosts {
			return c.hostsOf(ctx, j, running)
		}
		pause(ctx, minPause) // limits the rate of queries while many allocations change
	}
}

// explainWatchError returns the error for users after p.awaitChange has failed with err. If ctx has ended, the error
// says what the slices were waiting for.
func (c *Client) explainWatchError(ctx context.Context, err error, p placement) error {
	explained := c.explain(ctx, err, "read the state of the job "+jobID(p.job))
	if ctx.Err() == nil {
		return explained
	}

	timeout := p.timeoutError()
	if errors.Is(err, context.Cause(ctx)) { // err only says that ctx has ended
		return timeout
	}

	// err is the failure of a request that was retried until the timeout. Report that failure too.
	timeout.Text += "\n" + explained.Error()
	return timeout.WithHint(problem.HintOf(explained))
}

// awaitChange waits until the placement changes. Once every slice has an allocation, it watches the allocations. Until
// then it watches the evaluations, because a failure to place a slice does not change the list of allocations. After a
// change of the evaluations it rereads the allocations, so that they are never older than the evaluations.
func (p placement) awaitChange(ctx context.Context) error {
	if p.isPlaced() {
		return p.allocations.awaitChange(ctx)
	}
	if err := p.evaluations.awaitChange(ctx); err != nil {
		return err
	}
	return p.allocations.refresh(ctx)
}

// wanted returns the allocations that Nomad wants to run: all except those that it has stopped or evicted.
func (p placement) wanted() []*api.AllocationListStub {
	return slices.DeleteFunc(slices.Clone(p.allocations.list), func(a *api.AllocationListStub) bool {
		return a.DesiredStatus == api.AllocDesiredStatusStop || a.DesiredStatus == api.AllocDesiredStatusEvict
	})
}

// isPlaced reports whether every slice has an allocation. The slices need not run yet.
func (p placement) isPlaced() bool { return len(p.wanted()) >= p.job.Hosts }

func (p placement) withStatus(status string) []*api.AllocationListStub {
	return slices.DeleteFunc(p.wanted(), func(a *api.AllocationListStub) bool {
		return a.ClientStatus != status
	})
}

// ownEvaluations returns the evaluations of this job. Nomad also lists those of purged jobs of the same name.
func (p placement) ownEvaluations() []*api.Evaluation {
	return slices.DeleteFunc(slices.Clone(p.evaluations.list), func(e *api.Evaluation) bool {
		return e.CreateIndex < p.createIndex
	})
}

// checkAllocations fails if a slice has ended.
func (p placement) checkAllocations() error {
	for _, a := range p.wanted() {
		switch statusOf(a) {
		case api.AllocClientStatusPending, api.AllocClientStatusRunning: // the slice is starting or runs
		case api.AllocClientStatusFailed, api.AllocClientStatusComplete:
			return &problem.Error{Text: describeSlice(a), Hint: fmt.Sprintf(
				"each host needs this version of gossip at %s; --program sets another path", p.job.Program)}
		default: // the host is lost or silent
			return &problem.Error{Text: describeSlice(a), Hint: "check the host with nomad node status"}
		}
	}
	return nil
}

// statusOf returns the status of an allocation of a starting job. If Nomad has had to restart the slice, the allocation
// counts as failed.
func statusOf(a *api.AllocationListStub) string {
	for _, task := range a.TaskStates {
		if task.Restarts > 0 {
			return api.AllocClientStatusFailed
		}
	}
	return a.ClientStatus
}

// checkEvaluations fails if allocations are missing, and the scheduler's last decision is not to place them.
func (p placement) checkEvaluations() error {
	evals := p.ownEvaluations()
	if p.isPlaced() || slices.ContainsFunc(evals, isPending) {
		return nil
	}

	completed := slices.DeleteFunc(evals, func(e *api.Evaluation) bool { return e.Status != api.EvalStatusComplete })
	if len(completed) == 0 {
		return nil
	}

	last := slices.MaxFunc(completed, func(a, b *api.Evaluation) int {
		return cmp.Compare(a.ModifyIndex, b.ModifyIndex)
	})
	if last.TriggeredBy == "job-deregister" {
		return &problem.Error{Text: "the job " + jobID(p.job) + " was stopped on Nomad while it was starting",
			Hint: "start the network again"}
	}
	if metric := last.FailedTGAllocs[groupName]; metric != nil {
		return p.placementError(metric)
	}
	return nil
}

func (p placement) placementError(m *api.AllocationMetric) error {
	pool := cmp.Or(m.NodePool, p.job.NodePool, api.NodePoolDefault)
	hint := fmt.Sprintf("each slice needs its own host with the raw_exec driver in the node pool %q; "+
		"see --hosts, --host-memory and --node-pool", pool)
	if m.NodesEvaluated == 0 {
		hint = fmt.Sprintf("the node pool %q has no host that is ready and eligible; nomad node status shows "+
			"the pool of each host, and --node-pool selects one", pool)
	}

	failed := m.CoalescedFailures + 1 // CoalescedFailures does not count the first failure
	return &problem.Error{
		Text: fmt.Sprintf("Nomad failed to place %d of %s: %s", failed, text.Count(p.job.Hosts, "slice"), reasons(m)),
		Hint: hint,
	}
}

// timeoutError returns the error for a placement that has timed out. It says what the missing slices are waiting for.
func (p placement) timeoutError() *problem.Error {
	running := p.withStatus(api.AllocClientStatusRunning)
	lines := []string{fmt.Sprintf("timed out while waiting for Nomad, which runs %d of %s",
		len(running), text.Count(p.job.Hosts, "slice"))}

	const maxShown = 5
	pending := p.withStatus(api.AllocClientStatusPending)
	for _, a := range pending[:min(len(pending), maxShown)] {
		lines = append(lines, describeSlice(a))
	}
	if len(pending) > maxShown {
		lines = append(lines, fmt.Sprintf("and %d more", len(pending)-maxShown))
	}

	for _, e := range p.ownEvaluations() {
		isFinished := e.Status == api.EvalStatusComplete || e.Status == api.EvalStatusCancelled
		if !p.isPlaced() && !isFinished {
			lines = append(lines, describeEvaluation(e))
		}
	}
	return &problem.Error{Kind: problem.TimedOut, Text: strings.Join(lines, "\n"),
		Hint: "check the hosts with nomad node status, or raise --timeout"}
}

// hostsOf returns the hosts of running allocations, sorted by name. It makes a further query for their ports, which
// the list of a job's allocations lacks.
func (c *Client) hostsOf(ctx context.Context, j record.Job, running []*api.AllocationListStub) (
	hosts []record.Host, _ error) {
	addrs := make(map[string]string) // the addresses of the slices, by allocation ID
	err := c.retry(ctx, func(ctx context.Context) error {
		q := query(ctx)
		q.Params = map[string]string{"resources": "true"}
		q.Filter = fmt.Sprintf("JobID == %q", jobID(j))
		all, _, err := c.api.Allocations().List(q)
		for _, a := range all {
			if a.AllocatedResources != nil && len(a.AllocatedResources.Shared.Ports) > 0 {
				port := a.AllocatedResources.Shared.Ports[0]
				addrs[a.ID] = net.JoinHostPort(port.HostIP, strconv.Itoa(port.Value))
			}
		}
		return err
	})
	if err != nil {
		return nil, c.explain(ctx, err, "read the ports of the job "+jobID(j))
	}

	for _, a := range running {
		if addrs[a.ID] == "" {
			return nil, &problem.Error{Text: "Nomad reports no port for the slice on host " + a.NodeName,
				Hint: "start the network again"}
		}
		hosts = append(hosts, record.Host{Name: a.NodeName, Addr: addrs[a.ID]})
	}
	slices.SortFunc(hosts, func(a, b record.Host) int { return cmp.Compare(a.Name, b.Name) })
	return hosts, nil
}

// describeSlice returns the status of an allocation, followed by a line for each event of its task.
func describeSlice(a *api.AllocationListStub) string {
	text := fmt.Sprintf("the slice on host %s is %s", a.NodeName, a.ClientStatus)
	if statusOf(a) == api.AllocClientStatusFailed {
		text = fmt.Sprintf("the slice on host %s has failed", a.NodeName)
	}
	if len(a.TaskStates) == 0 {
		return text + ", and the host has reported no events"
	}

	for _, task := range a.TaskStates {
		for _, e := range task.Events {
			text += fmt.Sprintf("\n  %s: %s", e.Type, strings.Join(splitErrors(e.DisplayMessage), "; "))
		}
	}
	return text
}

func describeEvaluation(e *api.Evaluation) string {
	text := fmt.Sprintf("evaluation %.8s is %s", e.ID, e.Status)
	if e.StatusDescription != "" {
		text += ": " + strings.Join(splitErrors(e.StatusDescription), "; ")
	}
	if metric := e.FailedTGAllocs[groupName]; metric != nil {
		text += "\n  " + reasons(metric)
	}
	return text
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
