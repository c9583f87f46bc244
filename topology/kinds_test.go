package topology

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The table is complete, in the order of help.
func TestKinds(t *testing.T) {
	var names []string
	for _, k := range Kinds() {
		names = append(names, k.Name)
	}
	assert.Equal(t, []string{Circular, Random, PowerLaw, Turan, Line, Full, Star, Hubs, Tree, Grid, Torus,
		Grid3D, Imp2D, Imp3D, Hypercube, SmallWorld, Erdos, BarabasiAlbert, Zones, Dial, File}, names)
}

// Every row has all that help and completions need.
func TestRows(t *testing.T) {
	known := map[string]string{}
	for _, k := range Kinds() {
		t.Run(k.Name, func(t *testing.T) {
			assert.NotEmpty(t, k.Summary)
			assert.NotEmpty(t, k.Nodes)
			assert.NotNil(t, k.generate)
			for _, name := range append([]string{k.Name}, k.aliases...) {
				assert.Empty(t, known[name], "%q is two kinds", name)
				assert.Equal(t, strings.ToLower(name), name, "names are looked up in lower case")
				known[name] = k.Name
			}
			positional := 0
			for _, p := range k.Params {
				assert.NotEmpty(t, p.Doc)
				assert.NotEmpty(t, p.Bounds)
				assert.NotEqual(t, nodesParam, p.Name)
				if p.Positional() {
					positional++
				} else {
					assert.Equal(t, strings.ReplaceAll(p.Name, "_", "-"), p.Flag)
				}
				if p.Type == Path {
					continue
				}
				assert.NotEmpty(t, p.Default)
				if shown, err := p.Parse(p.Default); err == nil {
					assert.Equal(t, shown, p.defaultFor(16), "help shows the true default")
				}
			}
			assert.LessOrEqual(t, positional, 1)
		})
	}
}

func TestLookup(t *testing.T) {
	for _, k := range Kinds() {
		got, err := Lookup(k.Name)
		require.NoError(t, err)
		assert.Equal(t, k.Name, got.Name)
	}
	tests := map[string]struct{ name, hint string }{
		"misspelled":            {"cirular", `did you mean "circular"?`},
		"two errors":            {"poverlow", `did you mean "power-law"?`},
		"upper case":            {"File", `did you mean "file"?`},
		"known elsewhere":       {"preferential", `did you mean "barabasi-albert"?`},
		"elsewhere, misspelled": {"watts-strogats", `did you mean "smallworld"?`},
		"unknown": {"butterfly",
			"the topologies are circular, random-regular, power-law, turan, line, full,"},
		"empty": {"", "the topologies are circular,"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := Lookup(test.name)
			var unknown *UnknownKindError
			require.ErrorAs(t, err, &unknown)
			assert.Contains(t, err.Error(), `there is no topology "`+test.name+`"`)
			assert.Contains(t, unknown.Hint(), test.hint)
		})
	}
}

func TestOtherNamesGiveTheSameGraph(t *testing.T) {
	for typed, name := range map[string]string{
		"random-regular": "random", "RandomRegular": "random", "Power_Law": "powerlaw", "power law": "powerlaw",
		"TURÁN": "turan", "tura\u0301n": "turan", "Erdős–Rényi": "erdos", "ring": "circular", "Zones": "zones",
		"Barabási–Albert": "barabasi-albert", "BA": "barabasi-albert",
	} {
		spec, own := Spec{Kind: typed, N: 16, Seed: 1}, Spec{Kind: name, N: 16, Seed: 1}
		resolved, err := spec.Resolved()
		require.NoError(t, err)
		assert.Equal(t, name, resolved.Kind)
		got, err := Generate(spec)
		require.NoError(t, err)
		want, err := Generate(own)
		require.NoError(t, err)
		assert.Equal(t, want, got, typed)
		assert.Equal(t, Groups(own, want), Groups(spec, got), typed)
		assert.Equal(t, ZonesOf(own, want), ZonesOf(spec, got), typed)
	}
}

func TestParamParse(t *testing.T) {
	degree := Param{Name: "degree", Type: Int}
	v, err := degree.Parse("3")
	require.NoError(t, err)
	assert.Equal(t, 3.0, v)
	_, err = degree.Parse("three")
	assert.EqualError(t, err, `degree must be a whole number, not "three"`)
	probability := Param{Name: "edge_probability", Type: Float}
	v, err = probability.Parse("NaN")
	require.NoError(t, err, "bounds are for Resolved to judge")
	assert.True(t, math.IsNaN(v))
	_, err = probability.Parse("")
	assert.EqualError(t, err, `edge probability must be a number, not ""`)
}

func TestChangingAKindDoesNotAffectLookup(t *testing.T) {
	kind, err := Lookup(Random)
	require.NoError(t, err)
	kind.Params[0].Name = "changed"

	kind, err = Lookup(Random)
	require.NoError(t, err)
	assert.Equal(t, "degree", kind.Params[0].Name)
}
