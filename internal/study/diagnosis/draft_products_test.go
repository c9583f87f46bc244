package diagnosis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/agentlog"
	"gossip/internal/study/experiment"
)

func TestADraftLeadsToTheSettingsThatTheProductHas(t *testing.T) {
	t.Parallel()
	const lan = "--preset consul-lan -n 8 --latency 1ms --fault"
	for product, want := range map[agentlog.Product]struct {
		arguments, remark string
		namesAdvise       bool
	}{
		agentlog.Consul:       {lan, "takes the same flags.", true},
		agentlog.Dskit:        {"--preset loki -n 8 --latency 1ms --fault", "takes the same flags.", true},
		agentlog.Memberlist:   {lan, "If you can change the program's memberlist.Config", true},
		agentlog.Serf:         {lan, "-profile=wan", false},
		agentlog.Alertmanager: {lan, "--cluster.probe-interval", false},
		agentlog.Alloy:        {lan, "Alloy has no settings", false},
		agentlog.Nomad: {
			"--preset consul-wan -n 8 --latency 1ms --param gossip_nodes=4 --fault", "Nomad has no settings", false,
		},
	} {
		p := plan{timing: timingOf(&agentlog.Pool{Product: product}), size: 8}
		p.add("crash 1", "at 10s")
		r := Report{shown: &Incident{plan: p}}
		require.NoError(t, r.AddDraft(t.Context()))

		_, err := experiment.ParseDesign(r.Draft.Arguments...)
		assert.NoError(t, err, product)
		assert.Contains(t, r.Draft.Command, want.arguments, product)

		remarks := strings.Join(r.shown.draftRemarks(r.Draft), " ")
		assert.Contains(t, remarks, want.remark, product)
		assert.Equal(t, want.namesAdvise, strings.Contains(remarks, "gossip advise"), product)
	}
}
