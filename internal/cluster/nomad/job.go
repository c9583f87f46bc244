package nomad

import (
	"fmt"
	"regexp"
	"time"

	"github.com/hashicorp/nomad/api"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
)

const (
	groupName = "slices"
	portLabel = "control"

	// A Nomad variable is a map of items.
	keyItem   = "key" // the item with the TLS key
	startItem = "run" // the item with the start ID; the job's metadata has that ID under the same name
)

func jobID(j record.Job) string { return "gossip-" + j.Network }

// variablePath returns the path of the variable with the key. The tasks of a job may read this path without further
// permissions.
func variablePath(j record.Job) string { return "nomad/jobs/" + jobID(j) }

// CheckOptions refuses the settings of a job that Nomad would refuse. It needs no connection.
func CheckOptions(j record.Job) error {
	minMemory := int64(*api.MinResources().MemoryMB) << 20
	if j.MemoryBytes != 0 && j.MemoryBytes < minMemory {
		return problem.Usagef("--host-memory %s is below Nomad's minimum, %s",
			text.FormatSize(j.MemoryBytes), text.FormatSize(minMemory)).
			WithHint("omit --host-memory to reserve 256 MiB plus about 5 MiB per node")
	}

	if !regexp.MustCompile(`^[A-Za-z0-9_-]{0,128}$`).MatchString(j.NodePool) {
		return problem.Usagef("Nomad does not allow the name %q for a node pool", j.NodePool).
			WithHint("nomad node pool list shows the pools")
	}
	return nil
}

// Describe returns a job in the form of Nomad's API.
func Describe(j record.Job) (*api.Job, error) {
	// The job's ID is also the name of its service. Such a name has at most 63 characters, of which "gossip-" takes 7.
	if !regexp.MustCompile(`^[A-Za-z0-9-]{0,55}[A-Za-z0-9]$`).MatchString(j.Network) {
		return nil, problem.Usagef("Nomad does not allow the name %q for a service", jobID(j)).
			WithHint("use a network name of at most 56 characters from A-Z a-z 0-9 and -")
	}

	job := &api.Job{
		ID:          new(jobID(j)),
		Name:        new(jobID(j)),
		Type:        new(api.JobTypeService),
		Datacenters: []string{"*"},
		Constraints: []*api.Constraint{{Operand: api.ConstraintDistinctHosts, RTarget: "true"}},
		TaskGroups:  []*api.TaskGroup{sliceGroup(j)},
	}
	if j.NodePool != "" {
		job.NodePool = &j.NodePool
	}
	if j.StartID != "" {
		job.SetMeta(startItem, j.StartID)
	}
	return job, nil
}

// sliceGroup returns the task group of a job, which has one allocation for each slice.
func sliceGroup(j record.Job) *api.TaskGroup {
	return &api.TaskGroup{
		Name:  new(groupName),
		Count: new(j.Hosts),

		// A restarted slice keeps its address and its logs, and can start its nodes again. In the mode "delay", Nomad
		// never gives up: when the attempts are used up, it waits for the end of the interval, and then tries again.
		RestartPolicy: &api.RestartPolicy{
			Mode:     new("delay"),
			Delay:    new(500 * time.Millisecond),
			Attempts: new(5),
			Interval: new(10 * time.Second),
		},

		// A slice is never rescheduled or replaced, because it would get another address, and because a silent slice
		// may come back. The disconnect block needs Nomad 1.8 or later.
		ReschedulePolicy: &api.ReschedulePolicy{Attempts: new(0), Unlimited: new(false)},
		Disconnect: &api.DisconnectStrategy{
			LostAfter: new(time.Hour),
			Replace:   new(false),
			Reconcile: new(api.ReconcileOptionKeepOriginal),
		},

		Update:   &api.UpdateStrategy{MaxParallel: new(0)}, // no deployment: slices are never updated
		Networks: []*api.NetworkResource{{DynamicPorts: []api.Port{{Label: portLabel}}}},
		Services: []*api.Service{{Name: jobID(j), Provider: "nomad", PortLabel: portLabel}},
		Tasks:    []*api.Task{sliceTask(j)},
	}
}

func sliceTask(j record.Job) *api.Task {
	// The CPU that an idle slice and an idle node need. A task may use more while its host has CPU to spare.
	const sliceMHz, nodeMHz = 100, 2

	template := fmt.Sprintf("{{ with nomadVar %q }}{{ .%s }}{{ end }}", variablePath(j), keyItem)
	args := []string{
		"slice",
		"--network", j.Network,
		"--listen", "${NOMAD_ADDR_" + portLabel + "}",
		"--key-file", "${NOMAD_SECRETS_DIR}/key",
		"--state-dir", "${NOMAD_TASK_DIR}",
	}

	return &api.Task{
		Name:        "slice",
		Driver:      "raw_exec",
		KillSignal:  "SIGTERM",
		KillTimeout: new(10 * time.Second),
		Config:      map[string]any{"command": j.Program, "args": args},
		Templates: []*api.Template{{
			EmbeddedTmpl: &template,
			DestPath:     new("secrets/key"),
			Perms:        new("0600"),
			ChangeMode:   new("noop"),
		}},
		Resources: &api.Resources{
			CPU:      new(sliceMHz + nodeMHz*j.Nodes),
			MemoryMB: new(int(j.MemoryBytes >> 20)),
		},
	}
}
