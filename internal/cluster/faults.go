package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/fault"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/internal/wire"
	"gossip/topology"
)

// Fault is a fault in force.
type Fault struct {
	Name            string `json:"name"`  // its kind, with a number if that is taken
	Text            string `json:"fault"` // as users write it, with the nodes that were drawn
	SinceNS         int64  `json:"since_ns"`
	wire.Conditions        // of all links, from Latency or Loss
	fault.Change           // of other faults
	Run             int64  `json:"run,omitempty"`  // the call of RunFaults that has begun it
	Over            bool   `json:"over,omitempty"` // never in the state
}

// Quoted returns the text of the fault for a hint: in quotes, and shortened if it lists many nodes.
func (f Fault) Quoted() string { return strconv.Quote(human.Excerpt(f.Text, 48)) }

// Blocks reports whether the fault keeps packets from live nodes.
func (f Fault) Blocks() bool {
	return f.Kind == fault.Split || f.Kind == fault.Cut || f.Kind == fault.Pause
}

// Latency is the fault that packets take time on all links. 0 ends it.
func Latency(l fault.Latency) Fault {
	return Fault{Name: "latency", Text: "latency " + l.String(),
		Conditions: wire.Conditions{Latency: l.String()}}
}

const latencyBetween = "latency-between"

// LatencyBetween takes the place of Latency for nodes of different zones. 0 ends it.
func LatencyBetween(l fault.Latency) Fault {
	return Fault{Name: latencyBetween, Text: latencyBetween + " " + l.String(),
		Conditions: wire.Conditions{Latency: l.String()}}
}

// checkZones refuses a LatencyBetween for a kind of topology without zones.
func checkZones(kind string, links []Fault) error {
	needsZones := func(f Fault) bool { return f.Name == latencyBetween && f.Latency != "0s" }
	if kind != topology.Zones && slices.ContainsFunc(links, needsZones) {
		return fault.NoZonesError(kind, "--latency-between")
	}
	return nil
}

// Loss is the fault that packets get lost on all links, with a chance from 0 to 1. 0 ends it.
func Loss(chance float64) Fault {
	return Fault{Name: "loss", Text: "loss " + new(human.Fraction(chance)).String(),
		Conditions: wire.Conditions{Loss: chance}}
}

// conditions returns what the faults in force do to packets from one node to another.
func (s *State) conditions(from, to int) (c wire.Conditions) {
	factor := 1.0
	for _, f := range s.Faults {
		if f.Name != latencyBetween {
			c.Latency, c.Loss = cmp.Or(c.Latency, f.Latency), max(c.Loss, f.Loss)
		} else if s.Topology.Kind == topology.Zones && s.Group(from) != s.Group(to) {
			c.Latency = f.Latency
		}
		isFrom, isTo := slices.Contains(f.Nodes, from), slices.Contains(f.Nodes, to)
		switch {
		case f.Kind == fault.Split && groupOf(from, f.Groups) != groupOf(to, f.Groups),
			f.Kind == fault.Reset && (isFrom || isTo):
			c.Separated = true
		case f.Kind == fault.Cut && isFrom && slices.Contains(f.Others, to):
			c.Loss = 1
		case f.Kind == fault.Slow && (isFrom || isTo):
			factor = max(factor, f.Factor)
		}
	}
	if latency, err := fault.ParseLatency(c.Latency); err == nil && factor > 1 {
		c.Latency = latency.Times(factor).String()
	}
	return c
}

// hidesNodes reports whether an active fault may keep nodes out of the reach of some that are starting.
func (s *State) hidesNodes(starting []int) bool {
	staysAway := func(id int) bool { return !slices.Contains(starting, id) }
	return slices.ContainsFunc(s.Faults, func(f Fault) bool {
		if f.Kind == fault.Down || f.Kind == fault.Pause {
			return slices.ContainsFunc(f.Nodes, staysAway)
		}
		return f.Kind == fault.Split || f.Kind == fault.Cut || f.Kind == fault.Reset
	})
}

func groupOf(id int, groups [][]int) int {
	return slices.IndexFunc(groups, func(ids []int) bool { return slices.Contains(ids, id) })
}

// Timeline lists the changes that faults make to this network. It draws from the nodes that live now.
func (n *Network) Timeline(plan fault.Plan, seed uint64) (fault.Timeline, error) {
	last := n.state.Nodes[len(n.state.Nodes)-1].ID
	crashed := fault.Change{Kind: fault.Down} // before; removed nodes, too
	for id := 1; id <= last; id++ {
		if !n.Alive(id) {
			crashed.Nodes = append(crashed.Nodes, id)
		}
	}
	if first, err := fault.Parse(crashed.String(), fault.Clock{}); err == nil { // some are dead
		plan = append(fault.Plan{first}, plan...)
	}
	line, err := plan.Timeline(last, seed)
	if err != nil {
		return nil, err
	}
	isSlow := func(c fault.Change) bool { return c.Kind == fault.Slow }
	isLatency := func(f Fault) bool { return f.Latency != "" }
	if slices.ContainsFunc(line, isSlow) && !slices.ContainsFunc(n.state.Faults, isLatency) {
		return nil, problem.Usagef("a slow fault multiplies the latency, but the links have none").
			WithHint("add latency first, for example with gossip fault --latency 50ms")
	}
	return line[min(len(crashed.Nodes), 1):], nil
}

// RunFaults makes the changes of a timeline, each at its time, and returns after the last. Faults without an
// end stay in force. If a change fails or ctx ends, RunFaults undoes what it has begun. It calls made for
// each fault that has begun or is over.
//
// Time begins when the changes at 0 are made, so that a slow disk does not shorten those faults.
//
// A Network is for one goroutine at a time: use Network.Reload for others meanwhile.
func (n *Network) RunFaults(ctx context.Context, line fault.Timeline, made func(Fault)) (err error) {
	start := time.Now()
	run := start.UnixNano()
	change := func(ctx context.Context, isOver func(Fault) bool, begin ...Fault) error {
		changed, err := n.changeFaults(ctx, isOver, begin...)
		for _, f := range changed {
			made(f)
		}
		return err
	}
	defer func() {
		if err != nil {
			undone := change(context.WithoutCancel(ctx), func(f Fault) bool { return f.Run == run })
			err = cmp.Or(undone, context.Cause(ctx), err)
		}
	}()
	for i, c := range line {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(time.Until(start.Add(c.At))):
		}
		isThis := func(f Fault) bool { return f.Run == run && f.Number == c.Number }
		hasBegun := slices.ContainsFunc(line[:i], func(b fault.Change) bool { return b.Number == c.Number })
		var begin []Fault
		if !hasBegun || c.Kind == fault.Down { // each beat of a churn is a new crash
			begin = []Fault{{Name: c.Kind.Fault(), Text: c.String(), Change: c, Run: run}}
		}
		err = change(ctx, isThis, begin...)
		if c.At == 0 {
			start = time.Now()
		}
		if err == nil && (c.Kind == fault.Reset || c.Kind == fault.Up) {
			_, err = n.changeFaults(ctx, isThis) // it is over at once
		}
		if err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// SetLinks sets any of Latency, LatencyBetween and Loss. It returns what has begun and what is over.
func (n *Network) SetLinks(ctx context.Context, links ...Fault) ([]Fault, error) {
	if err := checkZones(n.state.Topology.Kind, links); err != nil {
		return nil, err
	}
	isSetAnew := func(old Fault) bool {
		return slices.ContainsFunc(links, func(f Fault) bool { return f.Name == old.Name })
	}
	return n.changeFaults(ctx, isSetAnew, links...)
}

// Heal undoes the named faults, or without a name all but those of SetLinks. It returns them.
func (n *Network) Heal(ctx context.Context, names ...string) ([]Fault, error) {
	for _, name := range names {
		isNamed := func(f Fault) bool { return f.Name == name }
		if !slices.ContainsFunc(n.state.Faults, isNamed) {
			return nil, problem.Usagef("there is no fault %q", name).WithHint(n.state.healHint(name, names))
		}
	}
	return n.changeFaults(ctx, func(f Fault) bool {
		return slices.Contains(names, f.Name) || len(names) == 0 && f.Kind != 0
	})
}

// healHint gives the name of the fault that was probably meant by a word, which is one of all the words that
// Heal got. Users tend to repeat the text of the fault.
func (s *State) healHint(word string, all []string) string {
	compact := func(text string) string { return strings.Join(strings.Fields(text), "") }
	kind, _, _ := strings.Cut(word, " ")
	i := slices.IndexFunc(s.Faults, func(f Fault) bool {
		return compact(f.Text) == compact(word) || compact(f.Text) == compact(strings.Join(all, ""))
	})
	if i < 0 {
		i = slices.IndexFunc(s.Faults, func(f Fault) bool { return f.Name == kind })
	}
	if i < 0 {
		return "gossip faults lists the active faults"
	}
	return fmt.Sprintf("heal takes the name of a fault: gossip heal %s clears %s", s.Faults[i].Name,
		s.Faults[i].Quoted())
}

// changeFaults ends some faults and begins others, and makes nodes and links follow: it informs the nodes
// whose links change, and ends, suspends, resumes or starts processes. It returns what has begun or is over.
func (n *Network) changeFaults(ctx context.Context, isOver func(Fault) bool, begin ...Fault) (
	changed []Fault, err error) {
	err = n.update(ctx, func(s *State) error {
		ctx := context.WithoutCancel(ctx) // half of a change would be a riddle
		before, next := s.clone(), s.clone()
		list := next.replaceFaults(isOver, begin)
		crashed, paused := next.hitUnlike(before, fault.Down), next.hitUnlike(before, fault.Pause)
		resumed := before.hitUnlike(next, fault.Pause)
		restarted := append(before.hitUnlike(next, fault.Down), next.hitUnlike(before, fault.Up)...)
		survives := func(id int) bool { return n.Alive(id) && !next.inFault(fault.Down, id) }
		if !slices.ContainsFunc(s.ids(), survives) {
			return problem.Usagef("this would leave no node alive").
				WithHint("gossip stop-network stops all nodes; gossip fault 'pause all' suspends them")
		}
		signalled := slices.Concat(crashed, paused, resumed)
		err := cmp.Or(s.checkReachable(slices.Concat(signalled, restarted)...), s.checkSignals(signalled))
		if err != nil {
			return nothingChanged(ctx, err)
		}
		if err := n.startAgain(ctx, restarted); err != nil {
			return err // the crash stays on record, so that heal can try again
		}
		next.Nodes = slices.Clone(s.Nodes) // with the new processes
		next.endOutage(restarted...)
		for i, node := range next.Nodes {
			if !slices.Equal(before.peersToSend(node.ID, false), next.peersToSend(node.ID, false)) {
				next.Nodes[i].NotInformed = true
			}
		}
		if err = before.signal(resumed, unix.SIGCONT); err == nil {
			err = n.saveState(next)
		}
		if err != nil {
			return errors.Join(nothingChanged(ctx, err), n.finish(ctx)) // the old faults are in force again
		}
		changed = list
		notCrashed := s.signal(crashed, unix.SIGKILL)
		_, missed := n.inform(ctx, n.notInformed())
		return cmp.Or(notCrashed, s.signal(paused, unix.SIGSTOP), missed)
	})
	return changed, err
}

// replaceFaults ends some faults and begins others, each with a name of its own, and returns both. A latency
// or a loss of 0 only ends.
func (s *State) replaceFaults(isOver func(Fault) bool, begin []Fault) (changed []Fault) {
	for _, f := range s.Faults {
		if f.Over = isOver(f); f.Over {
			changed = append(changed, f)
		}
	}
	s.Faults = slices.DeleteFunc(s.Faults, isOver)
	for _, f := range begin {
		if f.Kind == 0 && f.Loss == 0 && (f.Latency == "" || f.Latency == "0s") {
			continue
		}
		kind := f.Name
		for i := 2; slices.ContainsFunc(s.Faults, func(old Fault) bool { return old.Name == f.Name }); i++ {
			f.Name = fmt.Sprintf("%s-%d", kind, i)
		}
		f.SinceNS = time.Now().UnixNano()
		s.Faults, changed = append(s.Faults, f), append(changed, f)
	}
	return changed
}

// hitUnlike lists the nodes that faults of a kind hit in this state, but not in the other.
func (s *State) hitUnlike(other State, kind fault.ChangeKind) []int {
	return slices.DeleteFunc(s.ids(), func(id int) bool {
		return !s.inFault(kind, id) || other.inFault(kind, id)
	})
}

func (s *State) inFault(kind fault.ChangeKind, id int) bool {
	return slices.ContainsFunc(s.Faults, func(f Fault) bool {
		return f.Kind == kind && slices.Contains(f.Nodes, id)
	})
}

// Kill ends the processes of nodes. Unlike a crash it records nothing, so it happens at once.
func (n *Network) Kill(ids []int) error { return n.state.signal(ids, unix.SIGKILL) }

// endOutage removes nodes from crashes and pauses: their processes are new, or the nodes are removed.
func (s *State) endOutage(ids ...int) {
	isOver := func(id int) bool { return slices.Contains(ids, id) }
	for i, f := range s.Faults {
		if f.Kind == fault.Down || f.Kind == fault.Pause {
			f.Nodes = slices.DeleteFunc(slices.Clone(f.Nodes), isOver)
			f.Text, f.Over = f.String(), len(f.Nodes) == 0
			s.Faults[i] = f
		}
	}
	s.Faults = slices.DeleteFunc(s.Faults, func(f Fault) bool { return f.Over })
}
