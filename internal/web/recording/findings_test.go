package recording

import (
	"bytes"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web/form"
)

const smallPool = "preset=consul-lan&num-nodes=13&latency=1ms&seed=1&"

func TestTheLeadOfAnIncidentIsTheMemberThatDied(t *testing.T) {
	r := recordQuery(t, smallPool+
		"fault=cut 1 <-> rest by 60%25 from 12s to 161s&fault=pause 2 for 5s every 19s from 10s to 148s")
	assert.Equal(t, "The pool declared node 1 dead (2 deaths).", r.Findings.Verdict[0])

	deaths, lead := r.Findings.Timeline.Deaths, r.Findings.Timeline.Lead
	require.Len(t, deaths, 2)
	assert.Equal(t, []int{0, 0, 0}, []int{deaths[0].Node, deaths[1].Node, lead.Node})
	assert.IsIncreasing(t, []int64{lead.From, deaths[0].At, lead.To, deaths[1].At})
}

func TestTheLeadOfSeveralCrashesIsTheFirst(t *testing.T) {
	r := recordQuery(t, smallPool+"fault=crash 9 at 1s&fault=crash 2 at 20s")
	assert.Equal(t, 8, r.Findings.Timeline.Lead.Node)
	assert.Empty(t, r.Findings.Timeline.Deaths)
	assert.Empty(t, r.Findings.Verdict)
}

func TestOnlyAnIncidentIgnoresItsDefaultMessage(t *testing.T) {
	const cut = "fault=cut 1 <-> rest from 2s to 20s"
	for settings, isIgnored := range map[string]bool{
		cut:                      true,
		cut + "&messages=1":      false,
		cut + "&messages=0":      false,
		cut + "&protocol=hybrid": false,
		"fault=crash 2 at 1s":    false,
		"":                       false,
	} {
		assert.Equal(t, isIgnored, recordQuery(t, smallPool+settings).Findings.IgnoresMessage, settings)
	}
}

func TestOnlyAFullViewHasATimeline(t *testing.T) {
	const network = "num-nodes=12&protocol=dedup&seed=1&fault=crash 2 at 1s"
	assert.Nil(t, recordQuery(t, network).Findings.Timeline)

	partial := recordQuery(t, network+"&membership=hyparview").Findings
	assert.Nil(t, partial.Timeline)
	assert.Equal(t, "detect_last", partial.Metrics[0].Name)
}

func TestATraceHasTheTimelineAndTheMetricsOfItsRun(t *testing.T) {
	const common = "messages=0&metrics=detect_first,detect_dead,detect_last,false_suspicions,false_positives&" +
		"fault=crash 3 at 1s for 20s&fault=cut 1 <-> rest from 2s to 40s&"
	for _, query := range []string{
		common + smallPool + "fault=join 12..13 at 5s",
		common + "num-nodes=8&seed=1&membership=phi&protocol=hybrid",
	} {
		settings, err := url.ParseQuery(query)
		require.NoError(t, err)
		design, err := form.Design(settings)
		require.NoError(t, err)
		write, err := design.Trace()
		require.NoError(t, err)

		var trace bytes.Buffer
		require.NoError(t, write(t.Context(), &trace))
		replayed, err := ReadTrace(&trace)
		require.NoError(t, err)

		want := recordQuery(t, query).Findings
		require.NotEmpty(t, want.Timeline.Deaths)
		want.Verdict = nil
		want.Timeline.Faults = nil
		for i := range want.Metrics {
			want.Metrics[i].Text = ""
		}
		assert.Equal(t, want, replayed.Findings, query)
	}
}
