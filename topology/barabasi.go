package topology

// BarabasiAlbert is the scale-free graph that grows by preferential attachment (A.-L. Barabási and R. Albert:
// Emergence of scaling in random networks, Science 286, 1999). It is a [PowerLaw] graph without triad steps, so it has
// the same distribution of degrees, but hardly any triangles.
//
// Gonum's generators are not used. PreferentialAttachment takes time in proportion to the square of the number of
// nodes, and gonum's PowerLaw makes loops and parallel edges.
const BarabasiAlbert = "barabasi-albert"

func barabasiAlbertKind() Kind {
	powerLaw := powerLawKind()
	return Kind{
		Name:    BarabasiAlbert,
		Summary: "a scale-free graph by preferential attachment: hubs as in power-law, but hardly any triangles",
		Nodes:   powerLaw.Nodes,
		Params:  powerLaw.Params,
		Random:  true,
		aliases: []string{"ba", "barabasi", "preferential-attachment"},
		related: []string{"preferential", "albert-barabasi"},
		check:   powerLaw.check,
		edges:   powerLaw.edges,
		generate: func(s Spec, rng *randomSource) (*Graph, error) {
			noTriads := chanceOf(0)
			return growPowerLaw(s.N, s.int("edges"), noTriads, rng), nil
		},
	}
}
