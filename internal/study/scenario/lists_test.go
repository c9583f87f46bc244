package scenario

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/note"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// parseLine makes the sweep of a command line, in which a tilde stands for a space within an argument.
func parseLine(line string) (*Sweep, error) {
	words := strings.Fields(line + " --seed 1")
	for i, word := range words {
		words[i] = strings.ReplaceAll(word, "~", " ")
	}
	return Parse(words...)
}

func sweptValues(w *Sweep) string {
	if len(w.Swept) == 0 {
		return ""
	}
	return strings.Join(w.Swept[0].texts(), " ")
}

func TestListsAreReadAsMeantOrGetAWarning(t *testing.T) {
	for _, c := range []struct{ line, values, otherSpelling string }{
		{"--loss 0,1,5%", "0 0.01 0.05", ""},
		{"--loss 0.5,1,2%", "0.005 0.01 0.02", ""},
		{"--loss 1,5,10%", "0.01 0.05 0.1", ""},
		{"--loss 1,100%", "0.01 1", ""},
		{"--loss 1..3%:1", "0.01 0.02 0.03", ""},
		{"--loss 0..20%:10", "0 0.1 0.2", ""},
		{"--loss 10..30%:10", "0.1 0.2 0.3", ""},
		{"--loss 10..30%:0.1", "0.1 0.2 0.3", "10%..30%:0.1%"},
		{"--loss 0.01,5%", "0.01 0.05", "0.01%,5%"},
		{"--loss 1,0.5%", "1 0.005", "1%,0.5%"},
		{"--loss 0,5%", "0 0.05", ""},
		{"--size 64,1KiB", "64 1KiB", ""},
		{"--size 1,10,100KiB", "1 10 100KiB", "1KiB,10KiB,100KiB"},
		{"--size 1,100KiB", "1 100KiB", "1KiB,100KiB"},
		{"--size 100,10,1KiB", "100 10 1KiB", "100KiB,10KiB,1KiB"},
		{"--size 1KiB,10,100", "1KiB 10 100", "1KiB,10KiB,100KiB"},
		{"--size 100,500KiB,1MiB", "100 500KiB 1MiB", "100KiB,500KiB,1MiB"},
		{"--upload 10,50Mbit,unlimited", "10 50Mbit unlimited", "10Mbit,50Mbit,unlimited"},
		{"--upload 1MB..2MB:1MB,unlimited", "1MB 2MB unlimited", ""},
		{"--upload 20%=10,80%=50Mbit", "", "20%=10Mbit,80%=50Mbit"},
		{"--latency 10..30ms:10", "10ms 20ms 30ms", ""},
		{"--latency 1,10..50ms", "1ms 10ms..50ms", ""},
		{"--latency 1,10,100ms", "1ms 10ms 100ms", ""},
		{"--latency 1ms..2ms:1ms,world,exp:2ms", "1ms 2ms world exp:2ms", ""},
		{"--latency 1,500ms", "1ms 500ms", "1500ms"},
		{"-n 1,500", "1 500", "1500"},
		{"-n 12,500", "12 500", "12500"},
		{"-n 800,1,500", "800 1 500", "800,1500"},
		{"-n 10,100", "10 100", ""},
		{"-n 100,200", "100 200", ""},
		{"--messages 1,000", "1 0", "1000"},
		{"--zone-sizes 1,500", "", "1500"},
		{"tree 2,500", "2 500", "2500"},
		{"smallworld --rewire-probability 0,1,5%", "0 0.01 0.05", ""},
		{"--protocol rumor --param k=1,500", "1 500", "1500"},
		{"--fault crash~0.5,1,2%", "0.005 0.01 0.02", ""},
		{"--fault crash~0.5,5,20%", "0.005 0.05 0.2", ""},
		{"--fault crash~0..20%:10", "0 0.1 0.2", ""},
		{"--fault crash~1,500~nodes", "1 500", "1500"},
	} {
		t.Run(c.line, func(t *testing.T) {
			w, err := parseLine(c.line)
			require.NoError(t, err)
			assert.Equal(t, c.values, sweptValues(w))

			warnings := ""
			for _, n := range w.Notes.Only(note.Arguments) {
				if n.IsWarning() {
					warnings += n.Text
				}
			}
			assert.Equal(t, c.otherSpelling != "", warnings != "", warnings)
			assert.Contains(t, warnings, c.otherSpelling)
		})
	}
}

func TestRefusedListsShowTheRightSpelling(t *testing.T) {
	for line, want := range map[string]string{
		"-n 10,000":             "write 10000",
		"-n 1,000,10,000":       "write 1000,10000",
		"--loss 5,1,10%":        "write 5%,1%,10%",
		"--loss 1..5%":          "1%..5% needs a step",
		"--fault crash~0.1,20%": "0.1%,20%",
	} {
		_, err := parseLine(line)
		assert.ErrorContains(t, err, want, line)
	}
}

func sweepOfContent(t *testing.T, content string) *Sweep {
	s := Simulation()
	require.NoError(t, s.ReadFile("file", []byte(content)))
	w, err := s.Sweep()
	require.NoError(t, err)
	return w
}

// repeatedSweeps returns the sweeps that the results and the shards of a sweep describe.
func repeatedSweeps(t *testing.T, w *Sweep) []*Sweep {
	stored, err := json.Marshal(w.Provenance(1).Scenario)
	require.NoError(t, err)
	merged, err := Simulation().Restore(w.Describe())
	require.NoError(t, err)
	return []*Sweep{merged, sweepOfContent(t, fmt.Sprintf(`{"points":[],"scenario":%s}`, stored))}
}

func TestStoredListsKeepTheirValues(t *testing.T) {
	const asMeant, literal = "0 0.01 0.05", "0 1 0.05"
	for content, want := range map[string]string{
		`loss = [0, 1, "5%"]`: asMeant,
		"protocol = 'gossipsub'\nparams.gossip_factor = '0,1,5%'": asMeant,

		`{"points":[],"scenario":{"loss":"0,1,5%"}}`:                                            literal,
		`{"points":[],"scenario":{"protocol":"gossipsub","params":{"gossip_factor":"0,1,5%"}}}`: literal,
	} {
		first := sweepOfContent(t, content)
		for _, w := range append(repeatedSweeps(t, first), first) {
			assert.Equal(t, want, sweptValues(w), content)
		}
	}
}

func TestEveryNumberTakesARangeWithAStep(t *testing.T) {
	domains := make(map[string]settings.Domain)
	for _, f := range Simulation().All {
		isName := f.Name == "protocol" || f.Name == "topic" // a name may consist of digits
		if f.IsList() && !isName {
			domains["--"+f.Name] = f.Domain
		}
	}
	addParams := func(owner string, params []param.Param) {
		for _, p := range params {
			domains[owner+" "+p.Name] = settings.ParamDomain(p)
		}
	}
	for _, info := range catalog.Protocols() {
		addParams(info.Name, info.AllParams())
	}
	for _, info := range catalog.Memberships() {
		addParams(info.Name, info.FullParams())
	}

	ranges := map[string]string{
		"2,4,6":          "2..6:2",
		"10%,20%,30%":    "10%..30%:10%",
		"10ms,20ms,30ms": "10ms..30ms:10ms",
		"1KB,2KB,3KB":    "1KB..3KB:1KB",
	}
	for name, domain := range domains {
		for list, stepped := range ranges {
			want, _ := domain.Parse(list)
			if len(want) != 3 { // the setting takes other values
				continue
			}

			got, err := domain.Parse(stepped)
			require.NoError(t, err, name)
			assert.Equal(t, Axis{Values: want}.Listed(), Axis{Values: got}.Listed(), name)
		}
	}
}
