package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/judge"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/internal/study/advise"
	"gossip/internal/study/advise/tuning"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// receiver declares the settings of a command. Its function returns what the driver gets, and the notes.
type receiver func(cmd *cobra.Command, c settings.Command) (*settings.Given,
	func() (got []any, notes []string, _ error))

// TestEverySettingInEveryCommand gives the example of each row to each command that has it, together with various
// other settings. It must be refused, get a note, or change what the driver receives, and that at least once.
func TestEverySettingInEveryCommand(t *testing.T) {
	t.Parallel()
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
	for commands, receive := range map[settings.Command]receiver{
		settings.Sweeps: receiveSweep,
		settings.StartNetwork | settings.Compare | settings.Judge: receiveNetwork,
		settings.Restructure | settings.DescribeTopology | settings.Maelstrom | settings.NodeProcess | settings.Fault |
			settings.Bench | settings.Advise: receivePart,
	} {
		for c := settings.Simulate; c <= settings.DescribeTopology; c <<= 1 {
			if commands.Has(c) {
				t.Run(c.String(), func(t *testing.T) { checkRows(t, c, receive, contexts) })
			}
		}
	}
}

func checkRows(t *testing.T, c settings.Command, receive receiver, contexts []string) {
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
			if strings.Contains(context, "--"+f.Name) && f.Name != "data" || !f.For.Has(c) && context != "" {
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
			hasEffect[f.Name] = hasEffect[f.Name] || err == nil && !isNoted && after != before
		}
	}
	for _, f := range given.All {
		assert.Equal(t, f.For.Has(c), hasEffect[f.Name], "--%s has an effect in some context", f.Name)
		assert.Equal(t, f.Default, strings.Join(f.Texts(), ","), "the default of --%s is valid", f.Name)
	}
}

// received parses a command line, whose files are in testdata/settings, and describes what the driver gets.
func received(t *testing.T, c settings.Command, receive receiver, words []string) (string, []string, error) {
	cmd := new(cobra.Command)
	_, result := receive(cmd, c)
	words = slices.Clone(words)
	for i, word := range words {
		if at := strings.Index(word, "=") + 1; strings.HasSuffix(word, ".csv") {
			words[i] = word[:at] + "testdata/settings/" + word[at:]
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

func describeProtocolOf(p *gossip.Protocol) any {
	if p == nil {
		return nil
	}
	return []any{p.Info().Name, p.Membership().Name, p.Settings()}
}

func describeData(set *dataset.Set) any {
	if set == nil {
		return nil
	}
	return set.Encode()
}

// describeLinks returns the links as a command's driver sees them. Real nodes get them through the state file.
func describeLinks(c settings.Command, links link.Settings) any {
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

func receiveSweep(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var o simulateOptions
	o.addFlags(cmd, c)
	return o.Given, func() (got []any, _ []string, _ error) {
		o.Topology = cmd.Flags().Args()
		d, err := o.design()
		if err != nil {
			return nil, nil, err
		}
		for _, p := range d.Points {
			cfg, err := p.Setup.Config(o.Seed.Value)
			if err != nil {
				return nil, nil, err
			}
			got = append(got, p.Setup.Topology, describeProtocolOf(cfg.Protocol), describeLinks(c, cfg.Network),
				describeData(cfg.Data))
			cfg.Graph, cfg.Protocol, cfg.Network, cfg.Data = nil, nil, link.Settings{}, nil
			got = append(got, cfg)
		}
		return append(got, d.Runs, d.Baseline, o.Metrics, o.IsOn("every-run"), o.IsOn("trace-hash")),
			d.Notes.Only(note.Unused, note.Latency).Strings(), nil
	}
}

func receiveNetwork(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var o startNetworkOptions
	a := &o.network
	a.addTo(cmd, c)
	return a.Given, func() ([]any, []string, error) {
		if err := a.read(context.Background(), cmd.Flags().Args(), 1); err != nil {
			return nil, nil, err
		}
		s := a.setup
		got := []any{s.Topology, describeLinks(c, s.Links), describeData(s.Data)}
		switch c {
		case settings.StartNetwork:
			o.passSettings()
			got = append(got, o.Protocol, o.Membership, o.Params, o.Node.Args(), o.OwnArgs)
		case settings.Compare:
			got = append(got, describeProtocolOf(s.Protocol), s.Node.Args(), s.Load, fmt.Sprint(s.Faults))
		case settings.Judge:
			got = append(got, a.FaultTexts())
		}
		return got,
			a.sweep.Notes.Only(note.Unused, note.Latency).Strings(), nil
	}
}

// receivePart is for the commands that take only some settings.
func receivePart(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var a topologyArgs
	a.addTo(cmd, c)
	return a.Given, func() (got []any, notes []string, err error) {
		n := &settings.Network{HasZones: true, Node: settings.Node{Compress: c == settings.Bench}}
		var spec topology.Spec
		if a.Supports("seed") {
			spec, err = a.spec(cmd.Flags().Args())
		}
		if a.Supports("protocol") && err == nil {
			n.Protocol, err = a.Protocol()
		}
		if err != nil {
			return nil, nil, err
		}
		var question tuning.Question
		if c == settings.Advise {
			question, _, _ = tuning.QuestionOf(a.Scenario)
		}
		a.Apply(n, nil)
		n.Links.Uploads, _ = n.Upload.Assign(20, nil, 1)
		notes, err = a.Check(n)
		return []any{spec, describeProtocolOf(n.Protocol), n.Node, describeLinks(c, n.Links), n.Load, a.DataSource(),
			question}, append(notes, a.InputNotes...), err
	}
}

// A lower group cannot import these limits, and has a copy.
func TestCopiedLimits(t *testing.T) {
	assert.Equal(t, gossip.MaxNodeID, text.MaxNodeID)
	assert.Equal(t, judge.MaxNodes, scenario.MaxJudgedNodes)
	loss := settings.Bind(new(pflag.FlagSet), settings.Advise).Flag("loss")
	assert.NoError(t, loss.Set(fmt.Sprint(advise.MaxChance)))
	assert.Error(t, loss.Set(fmt.Sprint(advise.MaxChance+0.001)))
}
