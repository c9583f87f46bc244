package study

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/core/param"
	"gossip/internal/files/agentlog"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

var update = flag.Bool("update", false, "rewrite the generated tables of the manual")

// TestReferenceTables checks that the generated tables of the manual match the tables of the code. make doc
// rewrites them.
func TestReferenceTables(t *testing.T) {
	tables := map[string]string{
		"protocols":     protocolTable(),
		"setting names": settingNameTable(),
		"causes":        causeTable(),
	}
	generated := regexp.MustCompile(`(?s)(<!-- make doc: ([a-z ]+) -->\n).*?(<!-- end -->)`)
	for path, text := range clitest.ReadDocs(t) {
		want := generated.ReplaceAllStringFunc(text, func(section string) string {
			match := generated.FindStringSubmatch(section)
			table, ok := tables[match[2]]
			require.True(t, ok, "%s: the table %q is unknown, or is on another page too", path, match[2])
			delete(tables, match[2])
			return match[1] + table + match[3]
		})
		if *update && want != text {
			require.NoError(t, os.WriteFile(testenv.ProjectPath(path), []byte(want), 0o644))
			continue
		}
		assert.Equal(t, want, text, "%s is out of date: run make doc", path)
	}
	assert.Empty(t, tables, "no page has these tables")
}

func tableHeader(titles ...string) string {
	return tableRow(titles...) + strings.Repeat("|---", len(titles)) + "|\n"
}

func tableRow(cells ...string) string {
	line := "|"
	for _, cell := range cells {
		line += " " + strings.ReplaceAll(strings.Join(strings.Fields(cell), " "), "|", `\|`) + " |"
	}
	return line + "\n"
}

func backquoted(text string) string { return "`" + text + "`" }

func causeTable() string {
	table := tableHeader("`cause`", "Meaning")
	for _, hint := range agentlog.Hints() {
		table += tableRow(backquoted(hint.Name), hint.Meaning)
	}
	return table
}

func protocolTable() string {
	table := tableHeader("Protocol", "Rule", "Reaches every node", "Source")
	for _, info := range catalog.Protocols() {
		guarantee := "not always"
		if !info.SpreadsMessages() {
			guarantee = "has no messages"
		} else if info.Reliable {
			guarantee = "yes"
		}
		table += tableRow(backquoted(info.Name), info.Summary, guarantee, info.Source)
	}
	return table
}

// settingNameTable has the names of swim's parameters in real systems, and their values in the presets.
func settingNameTable() string {
	info, _ := catalog.LookupMembership("swim")
	presets := slices.DeleteFunc(scenario.Presets(), func(p scenario.Preset) bool {
		return p.Flag("membership") != info.Name
	})
	titles := append([]string{"Parameter"}, info.OtherNames.Systems...)
	for _, p := range presets {
		titles = append(titles, backquoted(p.Name))
	}
	table := tableHeader(titles...)
	for _, names := range newMembershipResult(info).otherNameRows() {
		var cells []string
		for _, name := range names {
			cells = append(cells, strings.ReplaceAll(backquoted(name), "`-`", "-"))
		}
		for _, p := range presets {
			cells = append(cells, param.ByName(p.Params)[names[0]])
		}
		table += tableRow(cells...)
	}
	return table
}
