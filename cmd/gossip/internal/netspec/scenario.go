package netspec

import (
	"cmp"
	"context"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// ScenarioArgs describe a whole network: the arguments, the settings and --scenario.
type ScenarioArgs struct {
	TopologyArgs
	FilePath string // the scenario file; empty if there is none
}

// AddTo declares the flags. If the command has its own flag with the name of a setting, declare that flag first.
func (a *ScenarioArgs) AddTo(cmd *cobra.Command, command settings.Command) {
	a.TopologyArgs.AddTo(cmd, command)
	a.AddFileFlag(cmd)
	complete.RegisterProtocolFlags(cmd)
	complete.Register(cmd, map[string]complete.Func{
		"values":  complete.Files(),
		"data":    complete.Files(),
		"preset":  complete.Presets,
		"latency": complete.Words(string(settings.FromWorld), string(settings.FromGeo), string(settings.FromEdges)),
	})
}

// AddFileFlag declares only --scenario.
func (a *ScenarioArgs) AddFileFlag(cmd *cobra.Command) {
	cmd.Flags().Var(flags.Text(&a.FilePath, "", syntax.FileNoun), "scenario",
		"read the settings from a TOML `file`; see gossip help scenarios\n"+
			"the JSON of earlier results works too; flags override the file")
	complete.Register(cmd, map[string]complete.Func{"scenario": complete.Files()})
}

// ReadSettings completes the flags. It reads the scenario file, and then replaces a textbook name, as in
// --protocol push, with the protocol and the parameters that the name stands for.
func (a *ScenarioArgs) ReadSettings(ctx context.Context) error {
	if err := a.readFile(ctx); err != nil {
		return err
	}
	return a.ExpandTextbookNames()
}

// readFile takes the settings that the command line lacks from the scenario file, if there is one.
func (a *ScenarioArgs) readFile(ctx context.Context) error {
	if a.FilePath == "" {
		return nil
	}

	maxSize := int64(1 << 20) // bytes
	if strings.EqualFold(filepath.Ext(a.FilePath), ".json") {
		maxSize = 1 << 30 // results can have a million runs
	}

	read := func() ([]byte, error) { return nodecmd.ReadInput(a.FilePath, maxSize) }
	content, err := parallel.Interruptible(ctx, read)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil && !a.IsGiven("scenario") { // the file is the argument of gossip run
		return problem.Usagef("read the scenario: %v", err).
			WithHint("the argument of gossip run is a topology or a TOML file; see gossip help scenarios")
	}
	if err != nil {
		return problem.Usagef("--scenario: %v", err).WithHint("give the path of a TOML file; see gossip help scenarios")
	}
	return a.ReadFile(a.FilePath, content)
}

// FlagGroups returns the flag groups of a command's help: one group for each section of the settings, followed
// by extraGroups. To place its own flags in a section, a command passes the whole flag list of that section in
// ownLists; see helppage.FlagGroup.flags for the format.
func FlagGroups(ownLists map[settings.Section]string, extraGroups ...helppage.FlagGroup) (groups []helppage.FlagGroup) {
	usualLists := map[settings.Section]string{settings.ProtocolSection: "preset *", settings.RunSection: "scenario *"}
	for _, section := range settings.Sections() {
		names := cmp.Or(ownLists[section], usualLists[section], "*")
		groups = append(groups, helppage.FlagGroup{Title: string(section), Flags: names})
	}
	return append(groups, extraGroups...)
}
