package ui

import (
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/study/render"
	"gossip/topology"
)

// startTopologies lists the topologies that the page can start, as arguments of start-network. random-regular has no
// degree, because only then does it allow every number of nodes.
var startTopologies = []struct {
	words []string
	about string
}{
	{[]string{"circular"}, "The nodes form a ring."},
	{[]string{defaultStartTopology}, "Every node has 3 random peers."},
	{[]string{"power-law", "2"}, "A few hubs have many peers."},
	{[]string{"turan", "3"}, "3 groups, with all links between them."},
}

const defaultStartTopology = "random-regular"

// These describe the example graph in the picture of a topology.
const (
	exampleNodes = 12
	exampleSeed  = 1
	exampleSize  = 100 // the length of the longer side
)

// topologyChoice is a topology that the page offers.
type topologyChoice struct {
	Name     string   `json:"name"`
	Words    []string `json:"words"` // the arguments of start-network
	About    string   `json:"about"`
	MinNodes int      `json:"min_nodes"`

	// X and Y place the nodes of an example around the point 0, 0. Edges has the indexes of their two ends.
	X     []float64 `json:"x"`
	Y     []float64 `json:"y"`
	Edges [][2]int  `json:"edges"`
}

func topologyChoices() (choices []topologyChoice, _ error) {
	for _, row := range startTopologies {
		choice := topologyChoice{Name: row.words[0], Words: row.words, About: row.about}
		kind, err := topology.Lookup(choice.Name)
		if err != nil {
			return nil, err
		}
		spec := topology.Spec{Kind: kind.Name, N: exampleNodes, Seed: exampleSeed}
		if err := spec.SetArgument(kind, row.words); err != nil {
			return nil, err
		}

		if err := choice.drawExample(spec); err != nil {
			return nil, err
		}
		choice.MinNodes = fewestNodes(spec)
		choices = append(choices, choice)
	}
	return choices, nil
}

// drawExample lays out a graph as gossip plot does.
func (c *topologyChoice) drawExample(spec topology.Spec) error {
	graph, err := topology.Generate(spec)
	if err != nil {
		return err
	}
	for a, b := range graph.Pairs() {
		c.Edges = append(c.Edges, [2]int{a - 1, b - 1})
	}

	options := render.Options{Kind: spec.Kind, Groups: topology.Groups(spec, graph), Seed: spec.Seed}
	c.X, c.Y, err = render.Positions(graph, options, exampleSize)
	return err
}

// fewestNodes returns the smallest size that a topology allows. The size of spec must be valid.
func fewestNodes(spec topology.Spec) int {
	for spec.N = minStartNodes; ; spec.N++ {
		if _, err := spec.Resolved(); err == nil {
			return spec.N
		}
	}
}

// startTopologyWords returns the arguments of start-network for a topology that the page offers.
func startTopologyWords(name string) ([]string, error) {
	var names []string
	for _, row := range startTopologies {
		names = append(names, row.words[0])
	}

	i := slices.Index(names, name)
	if i < 0 {
		offered := strings.Join(names, ", ")
		return nil, problem.Usagef("the web UI cannot start the topology %q; it has %s", name, offered).
			WithHint("use gossip start-network for the others; gossip help topologies lists them")
	}
	return startTopologies[i].words, nil
}
