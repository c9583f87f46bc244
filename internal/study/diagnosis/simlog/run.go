package simlog

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/files/agentlog"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// Run makes the first run of a gossip simulate command, given by its arguments. The command needs a preset of a product
// that uses memberlist, and --until.
func Run(ctx context.Context, words ...string) (*Logs, error) {
	sweep, err := scenario.Parse(words...)
	if err != nil {
		return nil, err
	}
	if len(sweep.Points) > 1 {
		return nil, errors.New("logs come from one run, but the command is a sweep; give each setting one value")
	}

	cfg, err := sweep.Points[0].Setup.Config(sweep.Scenario.Seed.Value)
	if err != nil {
		return nil, err
	}
	logs, err := newLogs(sweep.Scenario.Preset.Name, cfg)
	if err != nil {
		return nil, err
	}

	r := newRecorder(logs, cfg)
	cfg.MemberLog = r.record
	if _, err := sim.Run(ctx, cfg); err != nil {
		return nil, err
	}
	r.applyFaults(cfg.Until)
	return logs, nil
}

// newLogs returns the logs of a run, still without events.
func newLogs(preset string, cfg runspec.Config) (*Logs, error) {
	if cfg.Until == 0 {
		return nil, errors.New("the logs need an end; add --until")
	}
	if cfg.Faults.Newcomers() != nil {
		return nil, errors.New("the logs begin with all members, so the fault join is not supported")
	}

	logs := &Logs{product: agentlog.Consul, end: timeOf(cfg.Until)}
	switch preset {
	case "consul-lan":
		logs.poolName = agentlog.LAN
	case "consul-wan":
		logs.poolName = agentlog.WAN
	case "loki":
		logs.product = agentlog.Dskit
	default:
		return nil, fmt.Errorf("no logs are known for the preset %q; use consul-lan, consul-wan or loki", preset)
	}

	for range cfg.Graph.Len() {
		logs.running = append(logs.running, []agentlog.Span{{From: Start, Until: logs.end}})
	}
	return logs, nil
}

// A recorder turns the actions of nodes, and the faults that stop and start nodes, into events.
type recorder struct {
	logs   *Logs
	faults fault.Timeline // the changes that have not happened yet
	agents []agent        // the agents by their ID
}

// An agent is what a recorder remembers of a node.
type agent struct {
	isDown   bool
	gone     map[agentlog.ID]bool // the members that the node lists as failed or as left
	markedBy agentlog.ID          // the last member at which a suspicion of the node has timed out
}

func newRecorder(logs *Logs, cfg runspec.Config) *recorder {
	r := &recorder{logs: logs, faults: cfg.Faults}
	for range cfg.Graph.Len() {
		r.agents = append(r.agents, agent{gone: map[agentlog.ID]bool{}, markedBy: agentlog.Nobody})
	}
	return r
}

// record is a runspec.Config.MemberLog.
func (r *recorder) record(at time.Duration, node gossip.NodeID, a gossip.Action) {
	r.applyFaults(at)

	e := agentlog.Event{At: timeOf(at), Agent: idOf(int(node)), Member: idOf(int(a.Peer))}
	switch a.Kind {
	case gossip.ProbeFailed:
		r.logs.add(agentlog.ProbeFailed, e)
	case gossip.ProbeOnlyTCP:
		r.logs.add(agentlog.OnlyTCP, e)
	case gossip.Refute:
		r.recordRefutation(e, a.State)
	case gossip.Notify:
		r.recordState(e, a.State, a.Cause)
	}
}

// recordRefutation logs that e.Agent has refuted a report that it is in a state.
func (r *recorder) recordRefutation(e agentlog.Event, state gossip.MemberState) {
	switch state {
	case gossip.Suspect:
		r.logs.add(agentlog.Refuted, e)
	case gossip.Dead:
		// memberlist's report of a death names the member whose suspicion has timed out. The model's report does not.
		e.Member = r.agents[e.Agent].markedBy
		r.logs.add(agentlog.RefutedDeath, e)
	case gossip.Left:
		e.Member = e.Agent // to memberlist, a leave is a death that the member has announced itself
		r.logs.add(agentlog.RefutedDeath, e)
	}
}

// recordState logs that e.Agent has given e.Member a state. Serf logs only whether a member is gone.
func (r *recorder) recordState(e agentlog.Event, state gossip.MemberState, cause gossip.Cause) {
	gone := r.agents[e.Agent].gone
	if state == gossip.Suspect || gone[e.Member] == state.Gone() {
		return
	}
	gone[e.Member] = state.Gone()

	if state == gossip.Dead && cause == gossip.NoAnswer {
		r.agents[e.Member].markedBy = e.Agent
		r.logs.add(agentlog.Marked, e)
	}

	switch state {
	case gossip.Dead:
		r.logs.add(agentlog.Failed, e)
	case gossip.Left:
		r.logs.add(agentlog.Left, e)
	default:
		r.logs.add(agentlog.Joined, e)
	}
}

// applyFaults stops and starts the agents as the faults do up to a time of the run.
func (r *recorder) applyFaults(until time.Duration) {
	for len(r.faults) > 0 && r.faults[0].At <= until {
		c := r.faults[0]
		r.faults = r.faults[1:]

		for _, node := range c.Nodes {
			e := agentlog.Event{At: timeOf(c.At), Agent: idOf(node), Member: agentlog.Nobody}
			switch c.Kind {
			case fault.Down:
				r.stop(e, c.IsOrderly)
			case fault.Up:
				r.restart(e)
			}
		}
	}
}

// stop ends the log of e.Agent.
func (r *recorder) stop(e agentlog.Event, isOrderly bool) {
	if isOrderly {
		r.logs.add(agentlog.Leaving, e)
	}

	r.agents[e.Agent].isDown = true
	spans := r.logs.running[e.Agent]
	spans[len(spans)-1].Until = e.At
}

// restart continues the log of e.Agent. A simulated node is given its members, and reports none of them. A real agent
// logs each live member as it joins.
func (r *recorder) restart(e agentlog.Event) {
	restarted := &r.agents[e.Agent]
	restarted.isDown = false
	r.logs.running[e.Agent] = append(r.logs.running[e.Agent], agentlog.Span{From: e.At, Until: r.logs.end})
	r.logs.add(agentlog.Started, e)

	for id, other := range r.agents {
		e.Member = agentlog.ID(id)
		restarted.gone[e.Member] = other.isDown
		if !other.isDown && e.Member != e.Agent {
			r.logs.add(agentlog.Joined, e)
		}
	}
}
