package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/topology"
)

// The help of simulate lists each flag once, and a new flag does not end up among those of the topology.
func TestFlagGroupsOfSimulate(t *testing.T) {
	t.Parallel()
	listed := func(text string) (names []string) {
		for _, match := range regexp.MustCompile(`(?m)^  (?:-\w,|   ) --([\w-]+)`).FindAllStringSubmatch(text, -1) {
			names = append(names, match[1])
		}
		return names
	}
	_, help, _ := execute(t, "simulate", "--help")
	_, help, _ = strings.Cut(help, "\nTopology Flags:\n")
	help, _, _ = strings.Cut(help, "\nGlobal Flags:\n")

	var all []string
	newSimulateCommand(newCLI(newTestStreams(nil).streams)).Flags().VisitAll(func(f *pflag.Flag) {
		all = append(all, f.Name)
	})
	require.NotEmpty(t, all)
	assert.ElementsMatch(t, all, listed(strings.Replace(help, "--help", "", 1)))

	ofTopology := []string{"num-nodes"}
	for _, kind := range topology.Kinds() {
		for _, param := range kind.Params {
			ofTopology = append(ofTopology, param.Flag)
		}
	}
	first, _, _ := strings.Cut(help, "\nProtocol Flags:\n")
	assert.Subset(t, ofTopology, listed(first))
}
