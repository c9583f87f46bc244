package scenario

import (
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// DeclareObserver turns a user's observer into a row of the catalog, as declare.Observer does. It also refuses the
// names that the user's other additions in the catalog have. Like DeclareProtocol, it accepts the names of gossip.
func DeclareObserver(o protocol.Observer) (gossip.ObserverInfo, error) {
	row, err := declare.Observer(o)
	if err != nil {
		return row, err
	}
	if catalog.HasObserver(o.Name) {
		return row, fmt.Errorf("observer %s is in cli.Program twice; give each one its own Name", o.Name)
	}

	for _, other := range usersAdditions() {
		if shared := other.sharedName(row); shared != "" {
			return row, fmt.Errorf("observer %q: %s already has a %s; choose another name", o.Name, other.title, shared)
		}
	}
	return row, nil
}

// addition holds the full names that a user has declared in one row of the catalog.
type addition struct {
	title   string // such as "protocol counted"
	params  []param.Param
	metrics []gossip.Metric
}

func usersAdditions() (all []addition) {
	for _, p := range catalog.Protocols() {
		if p.IsAdded {
			all = append(all, addition{title: "protocol " + p.Name, params: p.Params, metrics: p.Metrics})
		}
	}
	for _, m := range catalog.Memberships() {
		if m.IsAdded {
			all = append(all, addition{title: "membership " + m.Name, params: m.FullParams(), metrics: m.Metrics})
		}
	}
	for _, o := range catalog.Observers() {
		all = append(all, addition{title: "observer " + o.Name, params: o.Params, metrics: o.Metrics})
	}
	return all
}

// sharedName returns what the addition and an observer both declare, such as "metric spy_recall", or else "".
func (a addition) sharedName(o gossip.ObserverInfo) string {
	for _, p := range a.params {
		if param.IndexAsTyped(o.Params, p.Name) >= 0 {
			return "parameter " + p.Name
		}
	}
	for _, m := range a.metrics {
		if o.HasMetric(m.Name) {
			return "metric " + m.Name
		}
	}
	return ""
}
