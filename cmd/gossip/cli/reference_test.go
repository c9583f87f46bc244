package cli

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

var update = flag.Bool("update", false, "rewrite the generated tables of the manual")

// TestReferenceTables checks that the generated tables of the manual match the tables of the code. make doc
// rewrites them.
func TestReferenceTables(t *testing.T) {
	tables := map[string]string{
		"commands":              commandTables(),
		"exit codes":            exitCodeTable(),
		"topologies":            topologyTable(),
		"protocols":             protocolTable(),
		"protocol parameters":   protocolParamTable(),
		"membership parameters": membershipParamTables(),
		"setting names":         settingNameTable(),
		"faults":                faultTable(),
		"metrics":               metricTables(),
		"glossary":              glossaryTable(),
	}
	generated := regexp.MustCompile(`(?s)(<!-- make doc: ([a-z ]+) -->\n).*?(<!-- end -->)`)
	for path, text := range readDocs(t) {
		want := generated.ReplaceAllStringFunc(text, func(section string) string {
			match := generated.FindStringSubmatch(section)
			table, ok := tables[match[2]]
			require.True(t, ok, "%s: the table %q is unknown, or is on another page too", path, match[2])
			delete(tables, match[2])
			return match[1] + table + match[3]
		})
		if *update && want != text {
			require.NoError(t, os.WriteFile(inProject(path), []byte(want), 0o644))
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

func commandTables() string {
	root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
	root.InitDefaultHelpCmd()
	var tables []string
	for _, group := range root.Groups() {
		table := "## " + strings.TrimSuffix(group.Title, ":") + "\n\n" + tableHeader("Command", "Description")
		for _, cmd := range root.Commands() {
			if cmd.GroupID == group.ID && !cmd.Hidden {
				table += tableRow(backquoted(cmd.Use), cmd.Short)
			}
		}
		tables = append(tables, table)
	}
	return strings.Join(tables, "\n")
}

func exitCodeTable() string {
	table := tableHeader("Code", "Meaning")
	for _, e := range exitCodes() {
		table += tableRow(fmt.Sprint(e.Code), e.Text)
	}
	return table
}

func topologyTable() string {
	table := tableHeader("Kind", "Graph", "Defaults")
	for _, kind := range topology.Kinds() {
		var defaults []string
		for _, param := range kind.Params {
			name := text.Words(param.Name)
			if !param.Positional() {
				name = backquoted("--" + param.Flag)
			}
			if param.Default != "" {
				defaults = append(defaults, name+" "+param.Default)
			}
		}
		table += tableRow(backquoted(kind.Synopsis()), kind.Summary, strings.Join(defaults, ", "))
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

// protocolParamTable has one row for a parameter that several protocols define alike.
func protocolParamTable() string {
	type definition struct{ name, value, doc string }
	var params []definition
	protocols := make(map[definition][]string)
	for _, info := range catalog.Protocols() {
		for _, p := range info.AllParams() {
			key := definition{p.Name, p.Default, p.Doc}
			if protocols[key] == nil {
				params = append(params, key)
			}
			protocols[key] = append(protocols[key], info.Name)
		}
	}
	table := tableHeader("Protocols", "Parameter", "Default", "Meaning")
	for _, p := range params {
		table += tableRow(strings.Join(protocols[p], ", "), backquoted(p.name), backquoted(p.value), p.doc)
	}
	return table
}

func membershipParamTables() string {
	var tables []string
	for _, info := range catalog.Memberships() {
		table := tableHeader("Parameter of "+backquoted(info.Name), "Default", "Meaning")
		for _, p := range info.Params {
			table += tableRow(backquoted(p.Name), backquoted(p.Default), p.Doc)
		}
		if len(info.Params) > 0 {
			tables = append(tables, table)
		}
	}
	return strings.Join(tables, "\n")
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

func faultTable() string {
	table := tableHeader("Syntax", "Effect", "Example")
	for _, kind := range fault.Kinds() {
		table += tableRow(backquoted(kind.Synopsis), kind.Doc, backquoted(kind.Examples[0]))
	}
	return table
}

func metricTables() string {
	var tables []string
	for _, group := range metricGroups() {
		table := "## " + group.title + "\n\n" + tableHeader("Metric", "Unit", "Definition")
		for _, m := range group.metrics {
			table += tableRow(backquoted(m.Name), m.Unit, m.Doc)
		}
		tables = append(tables, table)
	}
	return strings.Join(tables, "\n")
}

func glossaryTable() string {
	table := tableHeader("Term", "Meaning")
	for _, t := range glossary() {
		table += tableRow(t.name, t.meaning)
	}
	return table
}
