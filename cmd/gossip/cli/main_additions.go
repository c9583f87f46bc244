package cli

import (
	"cmp"
	"fmt"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/study/scenario"
	"gossip/protocol"
)

// This file adds the protocols, memberships and observers of a Program to the catalog. Their names may be those of
// built-in ones, but must differ from each other.

// Program is the gossip program with the additions of a user. Name the fields in a literal, because it may gain more.
type Program struct {
	// Protocols are offered by --protocol.
	Protocols []protocol.Protocol

	// Memberships are offered by --membership. Their Behaviors must implement protocol.Viewer.
	Memberships []protocol.Protocol

	// Observers add metrics to all simulations.
	Observers []protocol.Observer
}

// addToCatalog checks the additions of the program, and adds them. It returns the names of the built-in protocols and
// memberships that they replace.
func (p Program) addToCatalog() (replaced []string, _ error) {
	rows, err := p.declare()
	if err != nil {
		return nil, err
	}
	if err := checkClashes(rows.additions()); err != nil {
		return nil, err
	}

	for _, row := range rows.protocols {
		if builtIn, err := catalog.LookupProtocol(row.Name); err == nil {
			replaced = append(replaced, builtIn.Name)
		}
		catalog.Add(row)
	}
	for _, row := range rows.memberships {
		if builtIn, err := catalog.LookupMembership(row.Name); err == nil {
			replaced = append(replaced, builtIn.Name)
		}
		catalog.AddMembership(row)
	}
	for _, row := range rows.observers {
		catalog.AddObserver(row)
	}
	return replaced, nil
}

// catalogRows holds the additions of a Program as rows of the catalog.
type catalogRows struct {
	protocols   []gossip.ProtocolInfo
	memberships []gossip.MembershipInfo
	observers   []gossip.ObserverInfo
}

// declare checks each addition by itself, and returns the rows.
func (p Program) declare() (catalogRows, error) {
	protocols, protocolErr := declareEach(p.Protocols, scenario.DeclareProtocol)
	memberships, membershipErr := declareEach(p.Memberships, scenario.DeclareMembership)
	observers, observerErr := declareEach(p.Observers, declare.Observer)
	return catalogRows{protocols, memberships, observers}, cmp.Or(protocolErr, membershipErr, observerErr)
}

func declareEach[Declaration, Row any](all []Declaration, newRow func(Declaration) (Row, error)) ([]Row, error) {
	var rows []Row
	for _, declaration := range all {
		row, err := newRow(declaration)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// addition holds the full names that a user's protocol, membership or observer declares.
type addition struct {
	kind    string // "protocol", "membership" or "observer"
	name    string
	params  []param.Param
	metrics []gossip.Metric
}

func (rows catalogRows) additions() (all []addition) {
	for _, p := range rows.protocols {
		all = append(all, addition{"protocol", p.Name, p.Params, p.Metrics})
	}
	for _, m := range rows.memberships {
		all = append(all, addition{"membership", m.Name, m.FullParams(), m.Metrics})
	}
	for _, o := range rows.observers {
		all = append(all, addition{"observer", o.Name, o.Params, o.Metrics})
	}
	return all
}

// checkClashes refuses two additions that a command line could not tell apart.
func checkClashes(all []addition) error {
	for i, a := range all {
		for _, earlier := range all[:i] {
			if a.isNamedLike(earlier) {
				return fmt.Errorf("%s %s is in the program twice; give each one its own Name", a.kind, a.name)
			}
			if shared := cmp.Or(a.sharedParam(earlier), a.sharedMetric(earlier)); shared != "" {
				return fmt.Errorf("%s %q: %s %s already has a %s; choose another name",
					a.kind, a.name, earlier.kind, earlier.name, shared)
			}
		}
	}
	return nil
}

func (a addition) isNamedLike(other addition) bool {
	if a.kind != other.kind {
		return false
	}
	if a.kind == "membership" { // --membership ignores the separators between words
		return text.SameName(a.name, other.name)
	}
	return a.name == other.name
}

// sharedParam returns a text such as "parameter spy_share" for a parameter that both additions declare, or else "".
// Two protocols may share parameters, because --param then sets them for both sides of a comparison.
func (a addition) sharedParam(other addition) string {
	if a.kind == "protocol" && other.kind == "protocol" {
		return ""
	}

	for _, p := range other.params {
		if param.IndexAsTyped(a.params, p.Name) >= 0 {
			return "parameter " + p.Name
		}
	}
	return ""
}

// sharedMetric returns a text such as "metric spy_recall" for a metric that both additions declare, or else "".
func (a addition) sharedMetric(other addition) string {
	for _, own := range a.metrics {
		for _, m := range other.metrics {
			if own.Name == m.Name {
				return "metric " + m.Name
			}
		}
	}
	return ""
}
