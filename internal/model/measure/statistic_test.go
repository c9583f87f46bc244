package measure

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesOfStatistics(t *testing.T) {
	for name, base := range map[string]string{
		"t_95": "t", "t_1": "t", "estimate_min": "estimate", "sent_bytes_max": "sent_bytes", "hop_sd": "hop",
		"gossipsub_mesh_50": "gossipsub_mesh", "t_90": "t_90", "test_error_10": "test_error_10", "t": "t",
	} {
		m, found := LookupMetric(name)
		assert.True(t, found, name)
		assert.Equal(t, base, m.Base())
	}

	for name := range strings.FieldsSeq("t_0 t_101 t_05 t_+5 t_5x t_ _max max rmr_max t_max_max t_90_sd") {
		_, found := LookupMetric(name)
		assert.False(t, found, name)
	}
}
