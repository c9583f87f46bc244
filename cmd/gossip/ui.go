package main

import (
	"net/url"
	"strconv"

	"github.com/spf13/cobra"

	"gossip/internal/experiment"
	"gossip/internal/flags"
)

func newUICommand(c *cli) *cobra.Command {
	var page pageFlags
	var lesson int
	var preset experiment.Preset
	cmd := &cobra.Command{
		Use:        "ui [--lesson[=N]]",
		Short:      "Open the web UI to watch gossip spread",
		SuggestFor: []string{"web", "browser", "gui", "page", "lesson"},
		Long: `
Open the web UI in a browser. It shows the running network, or a simulation if no network is running. You
can play, pause and rewind, crash a node, and compare two protocols side by side. The command serves the UI
until you press Ctrl-C, and then exits with code 0.

Only you can use the web UI: its URL contains an access token, and on Linux, connections from other users
of the machine are refused. /metrics needs no token. To use it from another machine, run this command on that machine:

  ssh -t -L 8080:127.0.0.1:8080 HOST gossip ui --listen 127.0.0.1:8080

` + exitStatus(exitBusy),
		Example: `  gossip ui
  gossip ui --lesson
  gossip ui --preset ethereum
  gossip simulate random 3 -n 100 --protocol rumor --ui
  gossip replay run.jsonl`,
		Args: func(cmd *cobra.Command, args []string) error {
			if lesson == 0 || len(args) != 1 {
				return wants()(cmd, args)
			}
			if err := cmd.Flags().Set("lesson", args[0]); err != nil { // as in --lesson 2, without the =
				return c.flagError(cmd, err)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			settings := url.Values{}
			if lesson > 0 {
				settings = url.Values{"show": {"lesson"}, "lesson": {strconv.Itoa(lesson)}}
			} else if preset.Name != "" {
				settings.Set("preset", preset.Name)
			} else if _, err := c.open(); err == nil {
				settings.Set("show", "network")
			} else if cmd.Flags().Changed("network") {
				c.note("note: %v; the web UI will show a simulation instead", err)
			}
			return page.open(cmd.Context(), c, "", settings)
		},
	}
	fs := cmd.Flags()
	fs.Var(flags.Int(&lesson, 0, 1, 99), "lesson", "open lesson `N`, or the first lesson if N is omitted")
	fs.Lookup("lesson").NoOptDefVal, fs.Lookup("lesson").DefValue = "1", ""
	experiment.AddPresetFlag(fs, &preset)
	fs.Lookup("preset").Usage = "simulate the real system with this `name`; see gossip presets"
	registerCompletions(cmd, map[string]completer{"preset": completePresets})
	markExclusive(cmd, "lesson", "preset")
	page.addTo(fs)
	page.openNodes.AddTo(fs)
	return cmd
}
