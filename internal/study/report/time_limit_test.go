package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichMetricsTheTimeLimitCutsShort(t *testing.T) {
	const line = "line -n 10 --protocol dedup --latency 10ms "
	for _, c := range []struct{ flags, fault, cut, final string }{
		{line, "", "", "coverage t_last end_time"},
		{line + "--until 65ms", "", "t_last t_90 end_time messages", "coverage t_50 relative_error"},
		{line + "--until 65ms", "corrupt 3", "changed_delivered", "accepted"},
		{"full -n 5 --protocol dedup --latency 10ms --until 15ms", "corrupt 3", "changed_held", "changed_delivered"},
		{"full -n 5 --protocol dedup --latency 10ms --until 15ms", "", "end_time duplicates", "coverage t_last"},
		{"line -n 10 --protocol pushsum --synchronous --until 5", "", "end_time rounds messages",
			"relative_error mass_error variance_factor coverage"},
		{"full -n 10 --protocol averaging --synchronous", "lie 1", "end_time", "relative_error liar_pull"},
		{"full -n 5 --membership swim --until 5s", "crash 3", "", "end_time coverage detect_first"},
		{"full -n 5 --protocol learning --synchronous --until 3", "", "", "end_time test_error messages"},
	} {
		r := reportOf(t, designOf(t, c.flags, c.fault))
		for metric := range strings.FieldsSeq(c.cut) {
			assert.True(t, r.isCutShort(r.Points[0], metric), "%s: %s", c.flags, metric)
		}
		for metric := range strings.FieldsSeq(c.final) {
			assert.False(t, r.isCutShort(r.Points[0], metric), "%s: %s", c.flags, metric)
		}
	}
}
