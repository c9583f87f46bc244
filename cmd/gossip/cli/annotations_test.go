package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/syntax"
)

// TestExclusiveFlagsAreDeclaredToBoth gives every pair of flags to every command. If cobra knew a group outside a
// completion, users would get cobra's error text and the wrong exit code.
func TestExclusiveFlagsAreDeclaredToBoth(t *testing.T) {
	t.Parallel()
	for _, cmd := range newRootCommand(clitest.NewCommand(), commandGroups(nil)).Commands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) { f.Changed = true })
		assert.NoError(t, cmd.ValidateFlagGroups(), cmd.Name())
		cmd.Flags().VisitAll(func(f *pflag.Flag) { f.Changed = false })

		syntax.DeclareExclusiveToCobra(cmd)
		var annotated []*pflag.Flag // cobra annotates each flag of a group
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if len(f.Annotations) > 0 {
				annotated = append(annotated, f)
			}
		})
		for i, a := range annotated {
			for _, b := range annotated[:i] {
				a.Changed, b.Changed = true, true
				assert.Equal(t, cmd.ValidateFlagGroups() != nil, syntax.CheckExclusive(cmd.Flags()) != nil,
					"%s --%s --%s", cmd.Name(), a.Name, b.Name)
				a.Changed, b.Changed = false, false
			}
		}
	}
}

func TestCommandsThatTakeATopologySaySo(t *testing.T) {
	t.Parallel()
	for _, cmd := range newRootCommand(clitest.NewCommand(), commandGroups(nil)).Commands() {
		words := strings.FieldsFunc(cmd.Use, func(r rune) bool { return strings.ContainsRune(" []", r) })
		assert.Equal(t, slices.Contains(words, "TOPOLOGY"), syntax.TakesTopology(cmd), cmd.Use)
	}
}
