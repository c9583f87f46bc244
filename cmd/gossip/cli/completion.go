package cli

import (
	"bytes"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/model/settings"
)

type completionResult struct {
	Shell  string `json:"shell"`
	Script string `json:"script"`
}

func (r completionResult) WriteText(p text.Page) error {
	_, err := io.WriteString(p, r.Script)
	return err
}

func newCompletionCommand(c *cli) *cobra.Command {
	var generate func(io.Writer) error
	return &cobra.Command{
		Use:   "completion {bash | zsh | fish | powershell}",
		Short: "Print the completion script for a shell",
		Long: `
Print a shell completion script for gossip. It completes commands, flags, network names, node IDs and
names, topologies, parameters and faults, and continues a list after a comma. Bash needs the package
bash-completion. To enable it, run the line for your shell:

  bash        source <(gossip completion bash)
  zsh         gossip completion zsh > "${fpath[1]}/_gossip"
  fish        gossip completion fish > ~/.config/fish/completions/gossip.fish
  powershell  gossip completion powershell | Out-String | Invoke-Expression

[details]
` + exitStatus(),
		Example: "  source <(gossip completion bash)",
		Args:    wants("a shell: bash, zsh, fish or powershell"),
		PreRunE: func(cmd *cobra.Command, args []string) (err error) {
			generate, err = completionGenerator(cmd.Root(), args[0])
			return err
		},
		RunE: func(_ *cobra.Command, args []string) error {
			var script bytes.Buffer
			if err := generate(&script); err != nil {
				return fmt.Errorf("write the completion script: %w", err)
			}
			return c.print(completionResult{args[0], script.String()})
		},
		ValidArgsFunction: completeByPosition(completeWords("bash", "zsh", "fish", "powershell")),
	}
}

// completionGenerator returns the function that writes the script for a shell.
func completionGenerator(root *cobra.Command, shell string) (func(io.Writer) error, error) {
	const withDescriptions = true
	generators := map[string]func(io.Writer) error{
		"bash":       func(w io.Writer) error { return writeBashCompletion(w, root, withDescriptions) },
		"zsh":        root.GenZshCompletion,
		"fish":       func(w io.Writer) error { return root.GenFishCompletion(w, withDescriptions) },
		"powershell": root.GenPowerShellCompletionWithDesc,
	}

	generate, ok := generators[shell]
	if !ok {
		return nil, problem.Usagef("unsupported shell %q", shell).
			WithHint("the supported shells are bash, zsh, fish and powershell")
	}
	return generate, nil
}

// A completer returns the words that the shell offers at one position of the command line. It runs while the user
// types, so it reports no errors: after a failure it offers nothing.
type completer = func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective)

// completeWords offers fixed words.
func completeWords(words ...string) completer {
	return cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp)
}

// completeByPosition combines one completer for each argument, in order. It offers nothing for further arguments.
func completeByPosition(each ...completer) completer {
	return func(cmd *cobra.Command, args []string, word string) (
		[]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) >= len(each) {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return each[len(args)](cmd, args, word)
	}
}

// completeFiles offers files with one of the endings, or all files if none is given.
func completeFiles(endings ...string) completer {
	if len(endings) == 0 {
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)
	}
	return cobra.FixedCompletions(endings, cobra.ShellCompDirectiveFilterFileExt)
}

// registerCompletions sets the completers of flags, by the names of the flags. If a flag takes a list, its completer
// needs to offer only one item.
func registerCompletions(cmd *cobra.Command, flags map[string]completer) {
	for name, complete := range flags {
		if takesList(cmd.Flags().Lookup(name)) {
			complete = completeList(complete)
		}
		if err := cmd.RegisterFlagCompletionFunc(name, complete); err != nil {
			panic("gossip: " + err.Error()) // the command has no such flag
		}
	}
}

// completeNetworks offers the networks that are running.
func (c *cli) completeNetworks(cmd *cobra.Command, _ []string, _ string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	var networks []cluster.Summary
	if stateDir, err := c.findStateDir(); err == nil {
		networks, _ = stateDir.Networks(cmd.Context())
	}

	var names []cobra.Completion
	for _, network := range networks {
		if network.Condition == cluster.Running || network.Condition == cluster.PartlyRunning {
			names = append(names, network.Network)
		}
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

// prepareCompletion does nothing unless the command line is a request from a completion script. Cobra parses the flags
// of such a request twice, so a flag that collects a list would get each value twice, and refuse the duplicate.
// prepareCompletion makes these flags ignore a repeated value. It also tells cobra which flags exclude each other.
func prepareCompletion(root *cobra.Command, args []string) {
	isRequest := len(args) > 0 && (args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd)
	if !isRequest {
		return
	}

	declareExclusiveToCobra(root)
	for _, cmd := range root.Commands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if setting, ok := f.Value.(*settings.Flag); ok && setting.IsList() {
				f.Value = &distinctValue{Value: f.Value}
			}
		})
	}
}
