package topology

import (
	"fmt"
	"slices"
)

// Zones is a network of data centers or regions, as in hierarchical and geographic gossip: many edges within
// each zone, and a few between zones.
//
// The nodes are divided as Spec.ZoneSizes says, or else into zones of nearly equal size, as for [Turan]. Each zone is
// a [Random] graph whose degree is the parameter zone_degree, or a complete graph if the zone is too small for that
// degree. If both the size of a zone and the degree are odd, the degree in that zone is raised by one.
//
// Each pair of zones is joined by the same number of edges, the parameter zone_links. No node has two edges to the same
// other zone, so zone_links is reduced to the size of the smallest zone if necessary.
const Zones = "zones"

func zonesKind() Kind {
	return Kind{
		Name:    Zones,
		Summary: "zones, like data centers: many links within a zone, few between zones",
		Nodes:   "at least one per zone",
		Params: []Param{{
			Name:       "zones",
			Type:       Int,
			Default:    "4",
			Doc:        "number of zones",
			Bounds:     "1 to n",
			min:        1,
			max:        MaxNodes,
			defaultFor: func(n int) float64 { return float64(min(n, 4)) },
		}, {
			Name:       "zone_degree",
			Flag:       "zone-degree",
			Type:       Int,
			Default:    "6",
			Doc:        "number of neighbors that a node has within its zone",
			Bounds:     "2 or more (reduced for small zones)",
			min:        2,
			max:        MaxNodes,
			defaultFor: constant(6),
		}, {
			Name:       "zone_links",
			Flag:       "zone-links",
			Type:       Int,
			Default:    "2",
			Doc:        "number of links between each pair of zones",
			Bounds:     "1 or more (reduced for small zones)",
			min:        1,
			max:        MaxNodes,
			defaultFor: constant(2),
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
	if (degree*size)%2 == 1 {
		degree++ // the number of edge ends must be even
	}
	return float64(degree)
}

// zonesEdges returns the number of edges within and between the zones.
func zonesEdges(s Spec) float64 {
	zones := max(s.int("zones"), 1) // Spec.largestAllowed may pass 0 zones, and the code below divides by this number

	// edgesWithin returns the number of edges inside count zones of the given size.
	edgesWithin := func(count, size int) float64 { return float64(count*size) * zoneDegree(s, size) / 2 }

	var smallest int // the size of the smallest zone
	var edges float64
	if len(s.ZoneSizes) > 0 {
		smallest = slices.Min(s.ZoneSizes)
		for _, size := range s.ZoneSizes {
			edges += edgesWithin(1, size)
		}
	} else {
		smallest = s.N / zones
		larger := s.N % zones // the number of zones with one node more
		edges = edgesWithin(zones-larger, smallest) + edgesWithin(larger, smallest+1)
	}

	links := min(s.int("zone_links"), smallest)
	return edges + pairCount(zones)*float64(links)
}

func generateZones(s Spec, rng *randomSource) (*Graph, error) {
	zones := s.int("zones")
	sizes := s.ZoneSizes
	if len(sizes) == 0 {
		sizes = equalSizes(s.N, zones)
	}
	links := min(s.int("zone_links"), slices.Min(sizes))

	start := make([]int, zones) // the index of the first node of each zone
	for z := 1; z < zones; z++ {
		start[z] = start[z-1] + sizes[z-1]
	}
	// node returns the index of the i-th node of zone z, wrapping around at the end of the zone.
	node := func(z, i int) int32 { return int32(start[z] + i%sizes[z]) }

	edges := make([][2]int32, 0, int(zonesEdges(s)))
	for z := range zones {
		// Generate the zone as a graph of its own, and copy its edges.
		seed := rng.pcg.Uint64()
		zoneSpec := Spec{N: sizes[z], Seed: seed, Values: map[string]float64{"degree": zoneDegree(s, sizes[z])}}
		zone, err := randomKind().generateConnected(zoneSpec)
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

		// Link the zone to each earlier zone. The first link joins a random node of each zone, i and j. The other links
		// join i+1 to j+1, i+2 to j+2 and so on, so no two links share a node. Consecutive nodes are as good as
		// randomly drawn ones, because each zone is a random graph.
		for other := range z {
			i := rng.below(sizes[z])
			j := rng.below(sizes[other])
			for k := range links {
				edges = append(edges, [2]int32{node(z, i+k), node(other, j+k)})
			}
		}
	}
	return fromList(s.N, edges), nil
}
