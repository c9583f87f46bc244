package everyday

import (
	"context"
	"testing"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/base/note"
	"gossip/internal/model/settings"
	"gossip/internal/test/testenv"
)

func TestLongEverySettingHasAnEffect(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	clitest.CheckSettings(t, settings.StartNetwork, receiveNetwork)
}

func receiveNetwork(cmd *cobra.Command, c settings.Command) (*settings.Given, func() ([]any, []string, error)) {
	var o startNetworkOptions
	o.network.AddTo(cmd, c)
	return o.network.Given, func() ([]any, []string, error) {
		if err := o.network.Read(context.Background(), cmd.Flags().Args(), 1); err != nil {
			return nil, nil, err
		}
		o.passSettings()

		s := o.network.Setup
		got := []any{s.Topology, clitest.DescribeLinks(c, s.Links), clitest.DescribeData(s.Data),
			o.Protocol, o.Membership, o.Params, o.Node.Args(), o.OwnArgs}
		return got, o.network.Notes().Only(note.Unused, note.Latency).Strings(), nil
	}
}
