package cli

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/test/testenv"
)

// wrongLines are mistakes on a network of four nodes, in a folder with usersFiles. None may lead to a hint that
// changes one of these files, or ends a node.
var wrongLines = []string{
	// The hint has a command for the network.
	"start-network", "start-network --resume", "heal crash", "fault 'slow 2 by 2'",
	"fault 'pause 2' 'pause 3' --for 1ms", "send-message 1 hi --topic news --wait", "trace nothing", "get 2",
	"get-messages 1 new", "set 2 =1+1", "connect 1 1", "broadcast '$(rm edges.csv)' '>edges.csv'",

	// A guess is near a command that ends something.
	"top", "step", "kill", "quit", "clean", "exit", "reset", "crash", "reboot", "stop-node", "stop node",
	"restart-network", "fault kill", "remove", "remove link 1 3", "remove-node 3 --dry-run", "stop-network --dry-run",
	"remove-node 3 --from 4", "stop-network default -N lab",

	// A guess is near a command that writes a file.
	"graph", "graph edges.csv", "draw graph.gml", "plot --file edges.csv", "plot -o svg", "simulate --plot",
	"simulate -f edges.csv", "simulate --plot plot.jpg", "simulate --graph plot.png", "simulate -o edges.csv",
}

var usersFiles = []string{"edges.csv", "graph.gml", "default.svg", "network.svg", "plot.svg", "plot.png"}

// pasteable matches whatever a user might take for a command in a hint or a note.
var pasteable = regexp.MustCompile(`(?m)^(?:hint|note|warning): .*?\b(gossip [a-z].*)$`)

// correctedLine matches the hint that has the corrected form of a refused line.
var correctedLine = regexp.MustCompile(`(?m)^hint: gossip .* --state-dir other$`)

// folder is a working directory with two state directories, each with a running network of the name default.
type folder struct {
	t   *testing.T
	dir string
}

// run runs a line in a shell. The state directory is "usual", unless the line names another.
func (f folder) run(line string) (output string, err error) {
	program := filepath.Dir(testenv.Program(f.t))
	cmd := exec.CommandContext(context.WithoutCancel(f.t.Context()), "sh", "-c", line)
	cmd.Dir = f.dir
	cmd.Env = append(os.Environ(), "PATH="+program+":"+os.Getenv("PATH"), "GOSSIP_NETWORK=",
		"GOSSIP_STATE_DIR="+filepath.Join(f.dir, "usual"))

	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (f folder) succeed(line string) string {
	output, err := f.run(line)
	require.NoError(f.t, err, "%s\n%s", line, output)
	return output
}

// processes returns the process IDs and the states of the nodes of a network.
func (f folder) processes(stateDir string) string {
	nodes := f.succeed("gossip list-nodes -o json --state-dir " + stateDir)
	return clitest.Field(f.t, nodes, "nodes.*.pid") + " " + clitest.Field(f.t, nodes, "nodes.*.state")
}

// unnamed describes all that no line of wrongLines names: the files, and the network in the usual state directory.
func (f folder) unnamed() string {
	const show = "gossip list-peers 1 && gossip get-messages 1 all && gossip get && gossip faults && gossip list-topics"
	return f.processes("usual") + f.succeed(show+" && cat "+strings.Join(usersFiles, " "))
}

func TestLongPastedHintsHarmNothing(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	f := folder{t: t, dir: t.TempDir()}
	for _, name := range usersFiles {
		require.NoError(t, os.WriteFile(filepath.Join(f.dir, name), []byte("source,target\na,b\n"), 0o600))
	}

	const start = "gossip start-network circular -n 4 --ports-origin 0 --state-dir "
	defer f.succeed("gossip stop-network --all && gossip stop-network --all --state-dir other")
	f.succeed(start + "usual && " + start + "other")
	before := f.unnamed()

	pasted := 0
	for _, line := range wrongLines {
		processes := f.processes("other")
		output, _ := f.run("gossip " + line + " --state-dir other") // set only has a note, and succeeds
		for _, match := range pasteable.FindAllStringSubmatch(output, -1) {
			_, _ = f.run(match[1]) // a command may fail, as long as it does no harm
			pasted++
		}
		if correctedLine.MatchString(output) {
			assert.NotContains(t, output, "did you mean", "a guess stands beside the correction of %s", line)
		}
		require.Equal(t, before, f.unnamed(), "gossip %s\n%s", line, output)

		if strings.HasPrefix(line, "start-network") { // its hint stops the network that it is about
			f.succeed(start + "other")
		} else {
			require.Equal(t, processes, f.processes("other"), "gossip %s\n%s", line, output)
		}
	}
	assert.Greater(t, pasted, len(wrongLines)/2)
}
