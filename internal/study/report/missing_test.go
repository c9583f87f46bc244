package report

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

func TestWhyAnEarlierPartLacksTheMetricsOfIncidents(t *testing.T) {
	report := reportOf(t, designOf(t, "--preset consul-lan -n 5 --messages 0", "pause 2 for 5s"))
	for _, name := range measure.Incidents.Names() {
		reason := report.whyMissing(report.Points[0], experiment.Run{}, scenario.MetricNamed(name))
		assert.Contains(t, reason, "a release that did not measure this", name)
	}
}
