package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSuggest(t *testing.T) {
	for typed, want := range map[string]string{
		"Crash  10%":             "Crash  10%",
		"drop 10%":               "drop 10%",
		"kill node 3":            "crash 3",
		"stop 3 and 7 after 2s":  "crash 3,7 at 2s",
		"down 1-8":               "crash 1..8",
		"fail 30% of the nodes":  "crash 30%",
		"kill 3 nodes 5s":        "crash 3 nodes for 5s",
		"crahs 0.3 at 2":         "crash 30% at 2s",
		"attack":                 "crash 10% hubs",
		"attack 5%":              "crash 5% hubs",
		"freeze 3 5s":            "pause 3 for 5s",
		"churn 5%":               "churn 5% every 1s",
		"churn 0.05 10s":         "churn 5% every 10s",
		"partition":              "partition 50%",
		"partition 1-8 9-16":     "partition 1..8 | 9..16",
		"split 1-8|9-16 for 5s":  "partition 1..8 | 9..16 for 5s",
		"partition 1,2 from 3,4": "partition 1,2 | 3,4",
		"isolate 3":              "partition 3",
		"cut 3 9":                "cut 3 <-> 9",
		"cut 3-9":                "cut 3 <-> 9",
		"cut 3 to 9":             "cut 3 -> 9",
		"cut 1-4 -> rest 20%":    "cut 1..4 -> rest by 20%",
		"disconnect 3":           "cut 3 <-> rest",
		"drop 1 -> 2 by 5%":      "cut 1 -> 2 by 5%",
		"delay 3 200ms":          "lag 3 by 200ms",
		"slow 3 by 200ms":        "lag 3 by 200ms",
		"slow 3 5x":              "slow 3 by 5",
		"lie 3 1000":             "lie 3 with 1000",
		"":                       "",
		"list":                   "",
		"show":                   "",
		"link 1 2":               "",
		"delay 200ms":            "",
		"loss 5%":                "",
		"cut 3 -":                "",
		"crash 101%":             "",
		"partition 1-8 5-9":      "",
	} {
		got, ok := Suggest(typed)
		assert.Equal(t, want, got, typed)
		assert.Equal(t, want != "", ok, typed)
	}
}

func TestSuggestCompletesEveryKindAndSynonym(t *testing.T) {
	for _, kind := range Kinds() {
		for _, word := range append(kind.aliases, kind.Name) {
			corrected, _ := Suggest(word)
			f, err := Parse(corrected, Clock{})
			require.NoError(t, err, word)
			assert.Equal(t, kind.Name, f.Kind, word)
		}
	}
}

func TestHintsDoNotMislead(t *testing.T) {
	hint := func(typed string, clock Clock) string {
		_, err := Parse(typed, clock)
		return hintOf(t, err)
	}

	assert.Contains(t, hint("kill 1-3", Clock{}), "try 'crash 1..3'")
	assert.Contains(t, hint("delay 200ms", Clock{}), "--latency")
	assert.NotContains(t, hint("list", Clock{}), "did you mean")
	assert.NotContains(t, hint("churn 5%", rounds()), "1s")
}
