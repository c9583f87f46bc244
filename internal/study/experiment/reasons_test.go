package experiment_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/base/text"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/test/property"
	"gossip/internal/test/testenv"
)

// TestEveryEmptyResultHasAReason checks that the text has a metric for the work of the run, and explains each dash.
func TestEveryEmptyResultHasAReason(t *testing.T) {
	emptyRow := regexp.MustCompile(`(?m)^(\w+) +-( |$)`)
	explained := regexp.MustCompile(`no value for ([^:]+): `)
	otherMetrics := regexp.MustCompile(`^\w+ and (\d+) other metrics$`)

	for _, info := range testenv.Sample(6, catalog.Protocols()) {
		t.Run(info.Name, property.MakeCheck(func(t *rapid.T) {
			words := append(experiment.DrawSettings(t, info), "--runs", "1")
			if among := rapid.SampledFrom([]string{"", "", "affected", "2"}).Draw(t, "among"); among != "" {
				words = append(words, "--among", among)
			}
			if rapid.IntRange(0, 4).Draw(t, "leave") == 0 {
				words = append(words, "--fault", "leave 1")
			}
			d, err := experiment.ParseDesign(words...)
			if err != nil {
				t.Skip(err) // rapid draws other settings, and fails if most are refused
			}
			t.Logf("gossip simulate '%s'", strings.Join(words, "' '"))

			r, err := report.Run(t.Context(), d, nil)
			require.NoError(t, err)
			var b strings.Builder
			require.NoError(t, r.WriteText(text.Page{Writer: &b}))
			out := b.String()
			prose := strings.Join(strings.Fields(out), " ")

			reasons := 0 // the number of metrics that have a reason
			for _, match := range explained.FindAllStringSubmatch(prose, -1) {
				if others := otherMetrics.FindStringSubmatch(match[1]); others != nil {
					count, _ := strconv.Atoi(others[1])
					reasons += count + 1
				} else {
					reasons += len(strings.Fields(strings.Replace(match[1], " and ", " ", 1)))
				}
			}
			require.Len(t, emptyRow.FindAllString(out, -1), reasons, out)
			require.NotContains(t, prose, "did not meet the conditions", "the reason must be specific")
			require.NotContains(t, prose, "the run ended before the first message", "no drawn run is that short")
			require.Regexp(t, `(?m)^(coverage|agreement|relative_error|test_error|detect_last|false_positives) `, out)
		}))
	}
}
