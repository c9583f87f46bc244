package netspec

import (
	"context"
	"fmt"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/judge"
	"gossip/internal/model/settings"
	"gossip/internal/study/advise"
	"gossip/internal/study/advise/tuning"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// The packages of start-network and simulate have this test for their commands.
func TestLongEverySettingHasAnEffect(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	clitest.CheckSettings(t, settings.Compare|settings.Judge, receiveNetwork)
	clitest.CheckSettings(t, settings.Restructure|settings.DescribeTopology|settings.Maelstrom|settings.NodeProcess|
		settings.Fault|settings.Bench|settings.Advise, receivePart)
}

func receiveNetwork(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var a NetworkArgs
	a.AddTo(cmd, c)
	return a.Given, func() ([]any, []string, error) {
		if err := a.Read(context.Background(), cmd.Flags().Args(), 1); err != nil {
			return nil, nil, err
		}
		s := a.Setup
		got := []any{s.Topology, clitest.DescribeLinks(c, s.Links), clitest.DescribeData(s.Data)}
		switch c {
		case settings.Compare:
			got = append(got, clitest.DescribeProtocolOf(s.Protocol), s.Node.Args(), s.Load, fmt.Sprint(s.Faults))
		case settings.Judge:
			got = append(got, a.FaultTexts())
		}
		return got,
			a.sweep.Notes.Only(note.Unused, note.Latency).Strings(), nil
	}
}

// receivePart is for the commands that take only some settings.
func receivePart(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var a TopologyArgs
	a.AddTo(cmd, c)
	return a.Given, func() (got []any, notes []string, err error) {
		n := &settings.Network{HasZones: true, Node: settings.Node{Compress: c == settings.Bench}}
		var spec topology.Spec
		if a.Supports("seed") {
			spec, err = a.GraphSpec(cmd.Flags().Args())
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
		return []any{spec, clitest.DescribeProtocolOf(n.Protocol), n.Node, clitest.DescribeLinks(c, n.Links), n.Load,
			a.DataSource(), question}, append(notes, a.InputNotes...), err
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
