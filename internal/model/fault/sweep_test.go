package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/nodename"
)

func TestTemplatesFindSweeps(t *testing.T) {
	for text, want := range map[string]string{
		"crash 0..50%:10%":                       "crash fraction",
		"CRASH 10%, 20% AT 1s..5s:1s for 1s,2s":  "CRASH fraction AT start for duration",
		"crash 1..4 nodes":                       "crash count nodes",
		"crash\u00a01%,2%":                       "crash\u00a0fraction",
		"pause 3..7:2":                           "pause node",
		"cut 1%,2%->3%,4% from 1,2 to 3..4":      "cut fraction->fraction from start to end",
		"partition 1..5|0..20%:5%|7,9":           "partition 1..5|fraction|7,9",
		"slow 3..7 by 1.5,2":                     "slow 3..7 by factor",
		"churn 1%,2% every 1s,2s":                "churn fraction every interval",
		`crash "a 1..5:1 at 1,2" at 1s,2s`:       `crash "a 1..5:1 at 1,2" at start`,
		"crash 3,7,10..20 at 1s":                 "",
		"crash 3, 7":                             "",
		"slow 1 .. 5,7 by 2.5":                   "",
		"crash 2.5 %":                            "",
		"cut 1,2->3..4":                          "",
		"crash 10.0.0.1:80,10.0.0.2:80,a-1..5:1": "",
	} {
		template := NewTemplate(text, nodename.Table{})
		if want == "" {
			assert.Empty(t, template.Sweeps, text)
			continue
		}
		var quantities []string
		for _, sweep := range template.Sweeps {
			quantities = append(quantities, string(sweep.Quantity))
		}
		assert.Equal(t, want, template.Fill(quantities))
	}
}

func TestASweptFaultMayHaveNoDuration(t *testing.T) {
	crash, err := NewTemplate("crash 3 at 1s for 0s,5s", nodename.Table{}).ParsePoint([]string{"0s"}, Clock{})
	require.NoError(t, err)
	assert.True(t, crash.IsEmpty())
	line, err := append(Plan{crash}, plan(t, "restart 3 at 2s", Clock{})...).Timeline(10, 1)
	require.NoError(t, err)
	assert.Empty(t, line)

	_, err = NewTemplate("crash 10%,20% for 0s", nodename.Table{}).ParsePoint([]string{"10%"}, Clock{})
	assert.ErrorContains(t, err, "is not after the start time", "no point would have the fault")
	_, err = NewTemplate("pause 3 from 1s,3s to 2s", nodename.Table{}).ParsePoint([]string{"3s"}, Clock{})
	assert.ErrorContains(t, err, "is not after the start time")
}

func TestCountsAreChecked(t *testing.T) {
	for text, want := range map[string]string{
		"pause 11 nodes":              "a network of 10 nodes does not have 11 nodes",
		"crash 10 nodes":              "no live node",
		"churn 10 nodes every 1s":     "it would crash every node",
		"cut 6 nodes -> 5 nodes":      "add up to more nodes",
		"partition 6 nodes | 5 nodes": "the groups need 11 nodes",
	} {
		assert.ErrorContains(t, plan(t, text, Clock{}).Validate(10), want)
	}
}
