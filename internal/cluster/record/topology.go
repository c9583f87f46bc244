package record

import (
	"encoding/json"
	"maps"
)

// Topology says how the graph of a network was made.
type Topology struct {
	Kind   string
	Seed   uint64
	Params map[string]any // the parameters of the topology, by the name of their topology.Param
}

// ZoneSizesParam is the name under which Topology.Params has the sizes of the zones.
const ZoneSizesParam = "zone_sizes"

// The kinds topology.Zones and topology.Dial, as the state file has them.
const (
	zonesKind = "zones"
	dialKind  = "dial"
)

// HasZones reports whether the groups of the nodes are zones.
func (t Topology) HasZones() bool { return t.Kind == zonesKind || t.Params[ZoneSizesParam] != nil }

// MarshalJSON writes kind, seed and the parameters into one flat object.
func (t Topology) MarshalJSON() ([]byte, error) {
	flat := maps.Collect(maps.All(t.Params)) // unlike maps.Clone, never returns nil
	flat["kind"] = t.Kind
	flat["seed"] = t.Seed
	return json.Marshal(flat)
}

// UnmarshalJSON reads what MarshalJSON wrote. Numbers among the parameters become float64.
func (t *Topology) UnmarshalJSON(data []byte) error {
	var named struct {
		Kind string `json:"kind"`
		Seed uint64 `json:"seed"`
	}
	if err := json.Unmarshal(data, &named); err != nil {
		return err
	}
	t.Kind = named.Kind
	t.Seed = named.Seed

	t.Params = nil
	if err := json.Unmarshal(data, &t.Params); err != nil {
		return err
	}
	delete(t.Params, "kind")
	delete(t.Params, "seed")
	return nil
}
