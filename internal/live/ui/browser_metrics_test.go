package ui

import (
	"fmt"
	"net/url"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/test/testenv"
	"gossip/internal/web/form"
)

// showTheCommandsTable runs the commands that the page shows, and compares their tables with the page's.
func showTheCommandsTable(p tab) {
	p.open("num-nodes=4")
	for _, query := range []string{
		"protocol=rumor&topology=random 4&num-nodes=40&param=fanout=2&param=k=1",
		"protocol=rumor&topology=full&synchronous=true&messages=3",
		"topology=line&num-nodes=5&fault=crash 2 at 0s",                        // some metrics have no value
		"topology=grid&write=set drink tea on 1&right.write=&right.messages=1", // the sides have different rows
		"protocol=pushsum&param=weight=one&values=1",
		"membership=swim&protocol=hybrid&right.membership=hyparview",
		"preset=ethereum&num-nodes=40",
		"metrics=t_100,ldh,duplicates",
		"metrics=all&runs=5",
	} {
		before := p.text("#command")
		p.load(query)
		p.wait(fmt.Sprintf("command.textContent !== %q", before))

		for side, command := range strings.Split(p.text("#command"), "\n\n") {
			shell := exec.CommandContext(p.Context(), "sh", "-c",
				`"$0"`+strings.TrimPrefix(command, "gossip"), testenv.Program(p))
			printed, err := shell.Output()
			require.NoError(p, err, command)

			if side == 0 {
				assert.Equal(p, printedTable(string(printed)), shownTable(p, side), command)
			} else { // the first side decides the order of the rows
				assert.ElementsMatch(p, printedTable(string(printed)), shownTable(p, side), command)
			}
		}
	}
}

// printedTable returns the name and the value of each row in the output of gossip simulate.
func printedTable(printed string) (rows []string) {
	_, table, _ := strings.Cut(printed, " VALUE\n")
	table, _, _ = strings.Cut(table, "\n\n")
	for line := range strings.Lines(table) {
		rows = append(rows, withSingleSpaces(line))
	}
	return rows
}

// shownTable returns the name and the value of each row that the page has for a side.
func shownTable(p tab, side int) []string {
	return value[[]string](p, fmt.Sprintf(`[...document.querySelectorAll('#numbers code')]
		.map((name) => [name.textContent, name.closest('tr').cells[1 + %d].textContent])
		.filter(([, value]) => value).map((row) => row.join(' '))`, side))
}

func showTheSimulatorsCoverage(p tab) {
	compareCoverage(p,
		"topology=line&num-nodes=5&protocol=dedup&fault=crash 3 at 0s",
		"topology=line&num-nodes=5&protocol=dedup&fault=crash 4..5 at 1s",
		"topology=line&num-nodes=5&protocol=dedup&fault=pause 3 at 0s&fault=crash 3..5 at 1s",
		"topology=random 3&num-nodes=20&protocol=flood&fault=crash 2..9 at 30ms for 1s",
		"topology=random 3&num-nodes=20&protocol=rumor&fault=partition 1..10 at 0s",
		"topology=random 3&num-nodes=20&protocol=dedup&fault=churn 20%25 every 1s from 1s to 4s",
		"topology=full&num-nodes=20&protocol=rumor&fault=join 50%25 at 5s",
		"topology=full&num-nodes=20&protocol=flood&until=25ms",
		"topology=random 3&num-nodes=20&protocol=dedup&fault=drop 30%25&fault=crash 2..5 at 1s",
		"topology=random 4&num-nodes=20&protocol=dedup&fault=corrupt 2 nodes&signed=true",
		"topology=random 4&num-nodes=20&protocol=dedup&fault=corrupt 2 nodes&subscribers=0.8",
	)
}

// compareCoverage compares the final coverage that the page counts, and its time of "All reached", with simulate.
func compareCoverage(p tab, queries ...string) {
	const figures = `(async (query) => {
		const [{ Recording }, { Spread }] = [await import('./run/recording.js'), await import('./stage/spread.js')];
		const data = await (await fetch('/run', { method: 'POST', body: new URLSearchParams(query) })).json();
		const spread = new Spread(new Recording(data));
		const all = { coverage: spread.at(data.end).coverage, t_100: spread.timeTo(100) / 1e6 };
		return Object.fromEntries(Object.entries(all).filter(([, value]) => !Number.isNaN(value)));
	})`
	p.open("num-nodes=4")
	for _, query := range queries {
		query += "&seed=3"
		results, err := report.Run(p.Context(), designOf(p, query), nil)
		require.NoError(p, err)
		shown := value[map[string]float64](p, figures+"('"+query+"')")
		for _, name := range []string{"coverage", "t_100"} {
			want, defined := results.Points[0].Runs[0].Value(name)
			got, isShown := shown[name]
			assert.Equal(p, defined, isShown, "%s of %s", name, query)
			assert.InDelta(p, want, got, 1e-6, "%s of %s", name, query) // the page has whole µs
		}
	}
}

// designOf returns the single run that the page makes for a query string.
func designOf(t testing.TB, query string) *experiment.Design {
	t.Helper()
	settings, err := url.ParseQuery(query)
	require.NoError(t, err)
	design, err := experiment.ParseDesign(append(form.Words(settings), "--runs=1")...)
	require.NoError(t, err)
	return design
}
