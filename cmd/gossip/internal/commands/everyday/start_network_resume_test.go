package everyday

import (
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
	"gossip/internal/model/link"
)

// compareWithSaved checks the command line of a resume against a saved network, and returns the remarks and the error.
func compareWithSaved(t *testing.T, line string, saved record.Network) (text string) {
	_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		c.StateDir = t.TempDir()
		var opts startNetworkOptions
		cmd := new(cobra.Command)
		opts.addFlags(cmd, c)
		require.NoError(t, cmd.ParseFlags(clitest.ShellWords(line)))

		err := opts.parseResume(t.Context(), c, cmd.Flags().Args())
		if err == nil {
			err = opts.checkUnchanged(c, saved)
		}
		if err == nil {
			err = opts.adjustStorage(c, &saved)
		}
		if err != nil {
			text = "error: " + err.Error()
		}
	})
	return stderr + text
}

func TestAResumeComparesItsCommandLineWithTheSavedNetwork(t *testing.T) {
	t.Parallel()
	const accepted, unchecked = "^$", "^warning: .* did not record whether it was started with "
	startedWith := func(line string) record.Network {
		return record.Network{StartSettings: mustParseStart(t, line).startSettings()}
	}
	fromFile := startedWith("file testdata/names.csv")
	withoutHash := startedWith("file testdata/names.csv")
	delete(withoutHash.StartSettings, topologySetting+hashSuffix)
	withOtherName := record.Network{Protocol: "rumor", StartSettings: settingTexts{"protocol": "push"}}
	withLoss := startedWith("line --loss 1%")
	withLoss.Faults = record.LinkFaults(link.Settings{Loss: 0.01})

	// An earlier release has recorded no StartSettings.
	earlier := record.Network{StartNodes: 3, Hosts: []record.Host{{Addr: "a:7400"}}, KeyFile: "/key"}
	rumor := record.Network{Protocol: "rumor", Membership: "swim", Params: map[string]string{"k": "3"}}

	for name, tt := range map[string]struct {
		saved      record.Network
		line, want string
	}{
		"the default of a topology's flag": {startedWith("small-world"), "--rewire-probability 0.1", accepted},
		"a link setting that applies":      {withLoss, "--loss 1%", accepted},
		"the same file by another path":    {fromFile, "file ./testdata/names.csv", accepted},
		"a file without a saved hash":      {withoutHash, "file testdata/names.csv", accepted},
		"one of two tags":                  {startedWith("line --tag 1:a=1 --tag 2:a=1"), "--tag 1:a=1", "^error: "},
		"another name of the protocol":     {withOtherName, "--protocol rumor", accepted},
		"a flag of simulations":            {startedWith("line"), "--synchronous", "not support --synchronous"},

		"the size, by an earlier release":   {earlier, "-n 3", accepted},
		"the hosts, by an earlier release":  {earlier, "--slices a", accepted},
		"an unrecorded setting":             {earlier, "--loss 0", unchecked + "no --loss"},
		"a parameter that is left out":      {rumor, "--param fanout=1", accepted},
		"the short name of a parameter":     {rumor, "--param suspicion=9", "started with --param .*suspicion=4 "},
		"no parameter for a user's program": {record.Network{Protocol: "mine"}, "", accepted},
	} {
		assert.Regexp(t, tt.want, compareWithSaved(t, tt.line, tt.saved), name)
	}
}
