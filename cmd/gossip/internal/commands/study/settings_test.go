package study

import (
	"testing"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/base/note"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/internal/test/testenv"
)

func TestLongEverySettingHasAnEffect(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	clitest.CheckSettings(t, settings.Sweeps, receiveSweep)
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
			got = append(got, p.Setup.Topology, clitest.DescribeProtocolOf(cfg.Protocol),
				clitest.DescribeLinks(c, cfg.Network), clitest.DescribeData(cfg.Data))
			cfg.Graph, cfg.Protocol, cfg.Network, cfg.Data = nil, nil, link.Settings{}, nil
			got = append(got, cfg)
		}
		return append(got, d.Runs, d.Baseline, o.Metrics, o.IsOn("every-run"), o.IsOn("trace-hash")),
			d.Notes.Only(note.Unused, note.Latency).Strings(), nil
	}
}
