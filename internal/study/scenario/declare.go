package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/erasure"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// DeclareProtocol turns a user's protocol into a row of the catalog, as declare.Added does. It also refuses the verbs
// of clients. It accepts the names of gossip's own settings and metrics, because a protocol must keep working when a
// later release takes one of its names.
func DeclareProtocol(p protocol.Protocol) (gossip.ProtocolInfo, error) {
	row, err := declare.Added(p)
	if err != nil {
		return row, err
	}

	if err := checkVerbs(row.Packets); err != nil {
		return row, fmt.Errorf("protocol %q: %w", p.Name, err)
	}

	// Package declare cannot set the code, because gossip-node contains that package and needs no code.
	for _, kind := range row.Packets {
		if kind.CarriesPart() {
			kind.Code = erasure.ReedSolomon{}
		}
	}
	return row, nil
}

// DeclareMembership is like DeclareProtocol, for a user's membership.
func DeclareMembership(p protocol.Protocol) (gossip.MembershipInfo, error) {
	row, err := declare.AddedMembership(p)
	if err != nil {
		return row, err
	}

	if text.SameName(p.Name, catalog.Static) {
		return row, fmt.Errorf("membership %q: this name stands for fixed peers; choose another", p.Name)
	}
	if err := checkVerbs(row.Packets); err != nil {
		return row, fmt.Errorf("membership %q: %w", p.Name, err)
	}
	return row, nil
}

// checkVerbs refuses a kind that has the verb of a client's request.
func checkVerbs(kinds []*gossip.PacketKind) error {
	for _, kind := range kinds {
		if slices.Contains(wire.ReservedVerbs(), kind.Verb) {
			return fmt.Errorf("kind %q: clients use the Verb %s; omit it", kind, kind.Verb)
		}
	}
	return nil
}
