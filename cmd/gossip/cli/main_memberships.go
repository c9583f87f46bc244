package cli

import (
	"fmt"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/protocol"
)

// addMemberships adds a user's memberships to the catalog. It appends the built-in memberships that they replace to the
// names in replaced.
func addMemberships(memberships []protocol.Protocol, replaced []string) ([]string, error) {
	for _, p := range memberships {
		row, err := scenario.DeclareMembership(p)
		if err != nil {
			return nil, err
		}

		existing, err := catalog.LookupMembership(p.Name)
		if existing.IsAdded { // an earlier element of memberships has this name
			return nil, fmt.Errorf("membership %s is in Program.Memberships twice; give each one its own Name", p.Name)
		}
		if err == nil { // a built-in membership has this name
			replaced = append(replaced, existing.Name)
		}
		catalog.AddMembership(row)
	}
	return replaced, nil
}
