package cli

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

type completionResult struct {
	Shell  string `json:"shell"`
	Script string `json:"script"`
}

func (r completionResult) WriteText(p text.Page) error {
	_, err := io.WriteString(p, r.Script)
	return err
}

func newCompletionCommand(c *running.Command) *cobra.Command {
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
` + exit.Status(),
		Example: "  source <(gossip completion bash)",
		Args:    syntax.Wants("a shell: bash, zsh, fish or powershell"),
		PreRunE: func(cmd *cobra.Command, args []string) (err error) {
			generate, err = completionGenerator(cmd.Root(), args[0])
			return err
		},
		RunE: func(_ *cobra.Command, args []string) error {
			var script bytes.Buffer
			if err := generate(&script); err != nil {
				return fmt.Errorf("write the completion script: %w", err)
			}
			return c.Print(completionResult{args[0], script.String()})
		},
		ValidArgsFunction: complete.ByPosition(complete.Words("bash", "zsh", "fish", "powershell")),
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

// writeBashCompletion writes cobra's script for bash, corrected for lists. That script escapes each offer with
// printf %q, which turns a comma into "\,". An offer would then never match a list that the user has begun.
func writeBashCompletion(w io.Writer, root *cobra.Command, withDescriptions bool) error {
	var script strings.Builder
	if err := root.GenBashCompletionV2(&script, withDescriptions); err != nil {
		return err
	}

	const afterMatching = `_handle_special_char "$cur" =`
	withPlainCommas := strings.NewReplacer(
		`[[ $comp == "$cur"* ]]`, `[[ ${comp//\\,/,} == "${cur//\\,/,}"* ]]`,
		afterMatching, afterMatching+"\n"+`    COMPREPLY=("${COMPREPLY[@]//\\,/,}")`,
	)
	_, err := withPlainCommas.WriteString(w, script.String())
	return err
}
