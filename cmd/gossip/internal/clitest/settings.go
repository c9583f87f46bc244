package clitest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/internal/test/testenv"
)

// Receiver declares the settings of a command. Its function returns what the driver gets, and the notes.
type Receiver func(cmd *cobra.Command, c settings.Command) (*settings.Given,
	func() (got []any, notes []string, _ error))

// CheckSettings gives the example of each row to each of the commands that has it, together with various other
// settings. It must be refused, get a note, or change what the driver receives, and that at least once.
func CheckSettings(t *testing.T, commands settings.Command, receive Receiver) {
	contexts := []string{
		"", "zones 2", "powerlaw", "smallworld", "erdos", "dial 2", "file graph.csv", "--rtt-matrix=matrix.csv",
		"--synchronous --protocol=rumor", "--synchronous --protocol=rumor --connection-limit=3",
		"--membership=hyparview",
		"--messages=4", "--messages=4 --rate=5", "--messages=0", "--write=set\u00a0a\u00a0b",
		"--upload=2MB --urgent=100%",
		"--latency=3ms", "--loss=1%",
		"--upload=2MB", "--compress --size=2KB", "--protocol=pushsum", "--protocol=learning --data=other.csv",
		"--protocol=flood,dedup",
	}

	for c := settings.Simulate; c <= settings.DescribeTopology; c <<= 1 {
		if commands.Has(c) {
			t.Run(c.String(), func(t *testing.T) { checkRows(t, c, receive, contexts) })
		}
	}
}

func checkRows(t *testing.T, c settings.Command, receive Receiver, contexts []string) {
	given, _ := receive(new(cobra.Command), c)
	hasEffect := make(map[string]bool)
	for _, context := range contexts {
		var words []string
		for _, name := range []string{"num-nodes", "seed"} {
			if given.Supports(name) && !strings.HasPrefix(context, "file") {
				words = append(words, "--"+name+"=20")
			}
		}
		words = append(words, strings.FieldsFunc(context, func(r rune) bool { return r == ' ' })...)

		before, notesBefore, err := received(t, c, receive, words)
		if err != nil {
			continue // the command does not support this context
		}
		again, _, _ := received(t, c, receive, words)
		require.Equal(t, before, again, "the comparison itself")

		for _, f := range given.All {
			isInContext := strings.Contains(context, "--"+f.Name) && f.Name != "data"
			isRefusalChecked := !f.For.Has(c) && context != "" // the empty context suffices for that
			if isInContext || isRefusalChecked {
				continue
			}

			example := "--" + f.Name + "=" + f.Example
			if f.Name == "fault" && c == settings.Compare {
				example = "--fault=drop 2"
			}

			after, notes, err := received(t, c, receive, append(slices.Clip(words), example))
			isNoted := strings.Contains(strings.Join(notes, ""), "--"+f.Name) && !slices.Equal(notes, notesBefore)
			assert.True(t, err != nil || isNoted || after != before, "%s ignores %s", context, example)
			assert.True(t, err != nil || f.For.Has(c), "%s must be refused", example)
			hasEffect[f.Name] = hasEffect[f.Name] || (err == nil && !isNoted && after != before)
		}
	}

	for _, f := range given.All {
		assert.Equal(t, f.For.Has(c), hasEffect[f.Name], "--%s has an effect in some context", f.Name)
		assert.Equal(t, f.Default, strings.Join(f.Texts(), ","), "the default of --%s is valid", f.Name)
	}
}

// received parses a command line, whose files are in testdata/settings, and describes what the driver gets.
func received(t *testing.T, c settings.Command, receive Receiver, words []string) (string, []string, error) {
	cmd := new(cobra.Command)
	_, result := receive(cmd, c)
	words = slices.Clone(words)
	for i, word := range words {
		if strings.HasSuffix(word, ".csv") {
			at := strings.Index(word, "=") + 1
			words[i] = word[:at] + testenv.ProjectPath("cmd/gossip/internal/clitest/testdata/settings/"+word[at:])
		}
	}

	if err := cmd.Flags().Parse(words); err != nil {
		return "", nil, err
	}
	got, notes, err := result()
	if err != nil {
		return "", nil, err
	}

	description, err := json.Marshal(got)
	require.NoError(t, err)
	return string(description), notes, nil
}

// DescribeProtocolOf returns what identifies a protocol, which may be nil.
func DescribeProtocolOf(p *gossip.Protocol) any {
	if p == nil {
		return nil
	}
	return []any{p.Info().Name, p.Membership().Name, p.Settings()}
}

// DescribeData returns the content of a data set, which may be nil.
func DescribeData(set *dataset.Set) any {
	if set == nil {
		return nil
	}
	return set.Encode()
}

// DescribeLinks returns the links as a command's driver sees them. Real nodes get them through the state file.
func DescribeLinks(c settings.Command, links link.Settings) any {
	if c == settings.Simulate || c == settings.Judge || c == settings.Advise {
		plain := links
		plain.Table, plain.Uploads = nil, nil
		return []any{fmt.Sprint(plain), links.Table, links.Uploads}
	}
	var rec record.Network
	rec.ReplaceFaults(nil, record.LinkFaults(links), time.Time{})
	zones := make([]int, 20)
	zones[19] = 1
	model := link.NewModel(rec.Links(), zones)
	return []wire.Conditions{model.Wire(0, 1), model.Wire(0, 19)}
}
