package topology

import (
	"fmt"
	"slices"
)

// Zones is a network of data centers or regions, as in hierarchical and geographic gossip: many edges within
// each zone, and a few between zones.
//
// The nodes are divided as Spec.ZoneSizes says, or else as for Turan. Each zone is a Random graph of the zone
// degree, or complete if it is too small for that. If both its size and the degree are odd, the degree is one
// more. Each pair of zones is joined by the same number of edges, which share no node; so the size of the
// smallest zone is their limit.
const Zones = "zones"

func zonesKind() Kind {
	return Kind{
		Name:    Zones,
		Summary: "zones, like data centers: many links within a zone, few between zones",
		Nodes:   "at least one per zone",
		Params: []Param{{
			Name: "zones", Type: Int, Default: "4",
			Doc: "number of zones", Bounds: "1 to n",
			min: 1, max: MaxNodes, fallback: func(n int) float64 { return float64(min(n, 4)) },
		}, {
			Name: "zone_degree", Flag: "zone-degree", Type: Int, Default: "6",
			Doc:    "number of neighbors that a node has within its zone",
			Bounds: "2 or more (reduced for small zones)",
			min:    2, max: MaxNodes, fallback: constant(6),
		}, {
			Name: "zone_links", Flag: "zone-links", Type: Int, Default: "2",
			Doc: "number of links between each pair of zones", Bounds: "1 or more (reduced for small zones)",
			min: 1, max: MaxNodes, fallback: constant(2),
		}},
		Random:   true,
		related:  []string{"regions", "datacenters", "hierarchical", "geographic"},
		check:    checkZones,
		edges:    zonesEdges,
		generate: generateZones,
	}
}

func checkZones(s Spec) *ParamError {
	if s.int("zones") <= s.N {
		return nil
	}
	return refuse("zones", fmt.Sprintf("must be at most the number of nodes, %d", s.N),
		set("zones", float64(s.N)), set(nodesParam, s.float("zones")))
}

// zoneDegree returns the degree within a zone of the given size.
func zoneDegree(s Spec, size int) float64 {
	degree := min(s.int("zone_degree"), size-1)
	return float64(degree + degree*size%2) // an edge has two ends
}

func zonesEdges(s Spec) float64 {
	zones := max(s.int("zones"), 1) // largestAllowed also tries 0
	size, larger := s.N/zones, s.N%zones
	within := func(count, size int) float64 { return float64(count*size) * zoneDegree(s, size) / 2 }
	edges := within(zones-larger, size) + within(larger, size+1)
	if len(s.ZoneSizes) > 0 {
		edges, size = 0, slices.Min(s.ZoneSizes)
		for _, each := range s.ZoneSizes {
			edges += within(1, each)
		}
	}
	return edges + pairCount(zones)*float64(min(s.int("zone_links"), size))
}

func generateZones(s Spec, rng *randomSource) (*Graph, error) {
	zones, sizes := s.int("zones"), s.ZoneSizes
	if len(sizes) == 0 {
		sizes = equalSizes(s.N, zones)
	}
	links := min(s.int("zone_links"), slices.Min(sizes))
	edges := make([][2]int32, 0, int(zonesEdges(s)))
	first := make([]int, zones+1) // zone z has the indexes from first[z] to first[z+1]-1
	size := func(z int) int { return sizes[z] }
	node := func(z, i int) int32 { return int32(first[z] + i%size(z)) }
	for z := range zones {
		first[z+1] = first[z] + size(z)
		zone, err := randomKind().generateConnected(Spec{N: size(z), Seed: rng.pcg.Uint64(),
			Values: map[string]float64{"degree": zoneDegree(s, size(z))}})
		if err != nil {
			return nil, err
		}
		for i := range zone.Len() {
			neighbors := zone.Neighbors(i)
			for k := range neighbors.Len() {
				if j := neighbors.At(k); i < j {
					edges = append(edges, [2]int32{node(z, i), node(z, j)})
				}
			}
		}
		for other := range z {
			// Consecutive nodes differ, and are as good as drawn ones because the zones are random.
			i, j := rng.below(size(z)), rng.below(size(other))
			for k := range links {
				edges = append(edges, [2]int32{node(z, i+k), node(other, j+k)})
			}
		}
	}
	return fromList(s.N, edges), nil
}
