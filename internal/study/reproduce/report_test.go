package reproduce

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Agrees is null if we do not know whether all figures agree.
func TestAgreement(t *testing.T) {
	agrees, explained := Row{Verdict: Agrees}, Row{Verdict: Differs}
	unjudged, failed := Row{Verdict: Unjudged}, Row{Verdict: Differs, Failed: true}
	for name, tt := range map[string]struct {
		rows        []Row
		interrupted bool
		want        any
	}{
		"all agree":                    {[]Row{agrees, unjudged}, false, true},
		"one differs":                  {[]Row{agrees, failed}, false, false},
		"one differs as explained":     {[]Row{explained}, false, true},
		"too few runs":                 {[]Row{unjudged}, false, nil},
		"interrupted":                  {[]Row{agrees}, true, nil},
		"interrupted, and one differs": {[]Row{failed}, true, false},
		"interrupted at once":          {nil, true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var r Results
			r.Add(Result{Rows: tt.rows, Interrupted: tt.interrupted})
			if tt.want == nil {
				assert.Nil(t, r.Agrees)
			} else {
				require.NotNil(t, r.Agrees)
				assert.Equal(t, tt.want, *r.Agrees)
			}
			assert.Equal(t, tt.want == false, r.Disagreement() != nil)
		})
	}
}
