package cmdline

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
)

func testCommands() *cobra.Command {
	root := &cobra.Command{Use: "gossip"}
	root.PersistentFlags().StringP("network", "N", "", "")
	start := &cobra.Command{Use: "start-network", Aliases: []string{"start"}}
	start.Flags().StringP("num-nodes", "n", "", "")
	start.Flags().BoolP("quiet", "q", false, "")
	root.AddCommand(start)
	return root
}

func TestParseFindsFlagsAndValues(t *testing.T) {
	for typed, want := range map[string]string{
		"start ring -n 5":        "=ring num-nodes=5",
		"start -qn5 ring":        "num-nodes=5 =ring",
		"start -n=5 -q ring":     "num-nodes=5 quiet= =ring",
		"start --num-nodes -q":   "num-nodes=-q",
		"-N start start":         "network=start",
		"--odd start --even 2 3": "odd= even=2 =3",
		"start -3 -.5 -> -n -1":  "=-3 =-.5 =-> num-nodes=-1",
		"-n 5 start ring":        "num-nodes=5 =ring",
		"start - -- -n 5":        "=-",
	} {
		line := Parse(testCommands(), strings.Fields(typed))
		var items []string
		for _, item := range line.Items {
			items = append(items, item.Name+"="+item.Value)
		}
		assert.Equal(t, "start-network", line.Cmd.Name(), typed)
		assert.Equal(t, want, strings.Join(items, " "), typed)
	}
}

func TestChangesKeepTheSpellingAndTheOriginal(t *testing.T) {
	line := Parse(testCommands(), []string{"start", "-qn5", "--nam=a b"})
	assert.Equal(t, "gossip start -qn7 '--network=a b'", line.WithFlag("num-nodes", "7").Rename(1, "network").String())
	assert.Equal(t, "gossip start -qn5 '--nam=a b'", line.String())
}

func FuzzParseKeepsAllWords(f *testing.F) {
	for _, seed := range []string{"-qn5=6 --x= -=", "--=  -é -n", "-q=false --- -- --"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		words := strings.Split("start "+typed, " ")
		assert.Equal(t, words, Parse(testCommands(), words).Words())
	})
}
