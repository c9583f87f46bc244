package cli

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/test/testenv"
)

// badLine is a wrong command line.
type badLine struct {
	name  string
	args  []string
	error string // part of it
	hint  string // part of it
}

// TestBadCommandLines checks errors, hints and exit codes. No network runs, and none is looked for.
func TestBadCommandLines(t *testing.T) {
	t.Parallel()
	foundByTheRun := []string{ // these depend on a file that only the run reads, or on the machine
		"no such file to describe", "ui lesson apart", "ports end",
		"simulate, memory", "simulate, huge network with a dense default topology",
	}

	lines := slices.Concat(ofTheProgram(), ofMessages(), ofNodes(), ofTopologies(), ofOthers(),
		ofSimulations(), ofTraces(), ofNearMisses())
	for _, tt := range testenv.Sample(10, lines) {
		t.Run(tt.name, func(t *testing.T) {
			code, stdout, stderr := execute(t, tt.args...)
			assert.Equal(t, exit.Usage, code, stderr)
			assert.Empty(t, stdout)
			first, rest, _ := strings.Cut(stderr, "\n")
			assert.Contains(t, first, tt.error)
			assert.True(t, strings.HasPrefix(first, "error: "), first)
			assert.Contains(t, rest, tt.hint)

			// A suggestion could contain any mistake that the check does not see.
			if !slices.Contains(foundByTheRun, tt.name) {
				err := checkCommandLine(t.Context(), clitest.WithoutNetworks(t), tt.args)
				require.Error(t, err)
				assert.Contains(t, text.Printable(err.Error()), tt.error)
				assertCorrectionReplacesAdvice(t, err, rest)
			}

			code, stdout, stderr = execute(t, append([]string{"-o", "json"}, tt.args...)...)
			assert.Equal(t, exit.Usage, code)
			assert.Empty(t, stdout)
			var d struct {
				Error, Hint string
				Code        int
			}
			require.NoError(t, json.Unmarshal([]byte(stderr), &d), stderr)
			assert.Equal(t, exit.Usage, d.Code)
			assert.NotEmpty(t, d.Error)
			assert.NotEmpty(t, d.Hint, "what next")
		})
	}
}

// assertCorrectionReplacesAdvice checks that the printed hints have either the error's own hint or a corrected command.
func assertCorrectionReplacesAdvice(t *testing.T, err error, printed string) {
	t.Helper()
	own := problem.AdviceOf(err)
	ownHint, _, _ := strings.Cut(own.Hint, "\n")
	ownAdvice := text.Target{}.Hint(own)

	for line := range strings.Lines(printed) {
		hint := strings.TrimSpace(strings.TrimPrefix(line, "hint: "))
		isCorrection := strings.HasPrefix(hint, "gossip ") && !strings.Contains(ownAdvice, hint)
		if isCorrection && ownHint != "" {
			assert.NotContains(t, printed, ownHint)
		}
	}
}

// ofNearMisses returns command lines whose hint spells out what was probably meant.
func ofNearMisses() []badLine {
	words := strings.Fields
	return []badLine{
		{"no fault", words("fault"), "specify a fault, --latency or --loss", "gossip help faults"},
		{"--for in the past", words("fault --latency 50ms --loss 1% --for -1s"), "--for must be positive",
			"use a time such as 10s\n"},
		{"--for alone", words("fault --for 1s"), "--for needs a fault", "'pause 3' --for 10s"},
		{"loss as a simulated fault", []string{"simulate", "--fault", "loss 3% at 1s"}, "not a kind of fault",
			"--loss "},
		{"latency with a factor", []string{"fault", "latency 7 by 10"}, "no fault", "'slow 7 by 10'"},
		{"text without a node", words("send-message Hello"), "needs a node ID and a message text",
			"send-message 1 Hello\n"},
		{"value without a key", words("add 5"), "needs a key and an amount", "usage: gossip add KEY AMOUNT\n"},
		{"scenario as a topology", words("simulate a.toml"), "no topology", "write --scenario a.toml\n"},
		{"size as a topology", words("start-network 32"), "no topology", "start-network -n 32\n"},
		{"sizes as a topology", words("simulate 1e3,1e4"), "no topology", "simulate -n 1e3,1e4\n"},
		{"size where there is no -n", words("restructure-network 32"), "no topology", "the topologies are"},
		{"param of other protocols", words("simulate --param k=3"), `has no parameter "k"`,
			"k is a parameter of rumor, hybrid and probabilistic\n"},
		{"percentages without a step", words("simulate --loss 0..50%"), "like 0..50%:5%", ""},
		{"reliability without %", words("advise --reliability 99.9"), "did you mean 99.9%?", ""},
		{"loss without %", words("simulate --loss 5"), "did you mean 5%?", ""},
		{"coverage without %", words("send-message 1 x --wait --coverage 99"), "did you mean 99%?", ""},
		{"latency without a unit", words("start-network --latency 50"), "missing a unit, as in 50ms", ""},
		{"link after remove", words("remove link 1 2"), `unknown command "remove"`, "gossip disconnect 1 2\n"},
		{"logs after show", words("show logs"), `unknown command "show"`, "gossip logs\n"},
		{"faults after list", words("list faults"), `unknown command "list"`, "gossip faults\n"},
		{"node after start", words("start node 2"), `no topology "node"`, "gossip restart-node 2\n"},
		{"node after add", words("add node"), "add needs a key and an amount", "gossip add-node\n"},
		{"--size as -n", words("start-network --size 8"), "does not support --size", "start-network -n 8\n"},
		{"delay with a number", words("fault delay 2"), `no fault "delay"`, "--latency delays all packets"},
		{"latency too long", words("start-network --latency 2h"), "from 0 to 1h, such as", ""},
	}
}

func TestDashHintOnlyWhereThereAreArguments(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{"advise --protocol dedup": false, "version -5": false,
		"send-message 1 -xyzzy": true, "trace -xyzzy": true, "send-message 1 --xyzzy": false, "trace --xyzzy": false,
		"simulate --xyzzy": false, "plot -x": false} {
		code, _, stderr := execute(t, strings.Fields(line)...)
		assert.Equal(t, exit.Usage, code, line)
		assert.Equal(t, want, strings.Contains(stderr, "put -- before"), stderr)
	}
}

func ofTheProgram() []badLine {
	return []badLine{
		{"unknown command", []string{"lst-nodes"}, `unknown command "lst-nodes"`, "hint: gossip list-nodes\n"},
		{"unknown command, nothing near", []string{"xyzzyxyzzy"}, `unknown command "xyzzyxyzzy"`,
			"gossip --help"},
		{"unknown command with flags", []string{"lst-nodes", "--bar"}, `unknown command "lst-nodes"`,
			"list-nodes"},
		{"what others call list-nodes", []string{"ls"}, `unknown command "ls"`,
			"gossip list-nodes\nhint: gossip list-networks\n"},
		{"what others call stop", []string{"kill", "3"}, `unknown command "kill"`,
			"gossip fault 'crash 3'\nhint: gossip remove-node 3\n"},
		{"help for another's word", []string{"help", "neighbors"}, `unknown command "neighbors"`, "list-peers?"},
		{"part of a command", []string{"start-net"}, `unknown command "start-net"`, "gossip start-network\n"},
		{"empty command", []string{""}, `unknown command ""`, "gossip --help"},
		{"unknown flag", []string{"list-nodes", "--bar"}, "unknown flag: --bar", "gossip list-nodes --help"},
		{"misspelled flag", []string{"start-network", "--protcol", "rumor"}, "unknown flag: --protcol",
			"gossip start-network --protocol rumor\n"},
		{"start of a flag", []string{"simulate", "--num", "9"}, "unknown flag: --num", "simulate --num-nodes 9\n"},
		{"param as a flag", []string{"simulate", "--fanout", "3"}, "unknown flag: --fanout",
			"gossip simulate --param fanout=3 --protocol rumor\n"},
		{"param as a flag with =", []string{"start-network", "--fanout=3", "-n", "8"},
			"unknown flag: --fanout", "--param fanout=3 -n 8 --protocol rumor\n"},
		{"param where there are none", []string{"list-nodes", "--fanout", "3"}, "unknown flag: --fanout",
			"gossip list-nodes --help"},
		{"unknown output", []string{"list-nodes", "-o", "yaml"},
			`invalid value "yaml" for --output: it must be text or json`, "gossip list-nodes --help\n"},
		{"bad network", []string{"list-nodes", "-N", "../x"}, `cannot begin with "."`, "A-Z"},
		{"empty network", []string{"list-nodes", "-N", ""}, "cannot be empty", "A-Z"},
		{"unknown help topic", []string{"help", "exit-cods"}, `unknown command "exit-cods"`, "help exit-codes"},
	}
}

func ofMessages() []badLine {
	return []badLine{
		{"no arguments", []string{"send-message"}, "send-message needs a node ID",
			"gossip send-message --help"},
		{"no text", []string{"send-message", "1"}, "send-message needs a node ID and a message text",
			"send-message 1 -\n"},
		{"too many", []string{"send-message", "1", "a", "b"}, `unexpected argument "b"`, "1 'a b'\n"},
		{"no quotes", []string{"send-message", "3", "hello", "world"}, `unexpected argument "world"`,
			`hint: gossip send-message 3 'hello world'`},
		{"empty text", []string{"send-message", "1", ""}, "cannot be empty", "each line of standard input"},
		{"large text", []string{"send-message", "1", strings.Repeat("x", 1<<20+1)},
			"the message text is too large", "at most 1.0 MiB"},
		{"text not UTF-8", []string{"send-message", "1", "a\xff"}, "is not valid UTF-8",
			"gossip send-message --help"},
		{"text like a flag", []string{"send-message", "1", "-hi"}, "unknown shorthand flag", "put -- before"},
		{"relays 0", []string{"send-message", "1", "a", "-r", "0"},
			`invalid value "0" for --relays: it must be an integer from 1 to 64`, ""},
		{"relays 65", []string{"send-message", "1", "a", "-r65"}, "from 1 to 64", ""},
		{"relays x", []string{"send-message", "1", "a", "--relays=x"}, "from 1 to 64", ""},
		{"coverage 0", []string{"send-message", "1", "a", "--wait", "--coverage", "0%"},
			`invalid value "0%" for --coverage: it must be above 0% and at most 100%`, ""},
		{"coverage 90", []string{"send-message", "1", "a", "--wait", "--coverage", "90"},
			"such as 100%, 99.5% or 0.9", ""},
		{"coverage x", []string{"send-message", "1", "-", "--wait", "--coverage", "x"}, "--coverage", ""},
		{"coverage without wait", []string{"send-message", "1", "a", "--coverage", "90%"},
			"--coverage requires --wait", "--coverage 90% --wait\n"},
		{"timeout without wait", []string{"send-message", "1", "-", "--timeout", "1s"},
			"--timeout requires --wait", "--timeout 1s --wait\n"},
		{"timeout 0", []string{"send-message", "1", "a", "--wait", "--timeout", "0s"},
			"--timeout must be positive", "10s"},
		{"timeout x", []string{"send-message", "1", "a", "--wait", "--timeout", "10"},
			`invalid value "10" for --timeout: it must be a duration with a unit, such as 500ms`, " 10s\n"},
		{"a hyphen too many", []string{"send-message", "1", "-", "-"}, `unexpected argument "-"`, ""},
		{"trace two", []string{"trace", "a", "b"}, `unexpected argument "b"`, ""},
		{"trace empty", []string{"trace", ""}, "cannot be empty", ""},
		{"trace not UTF-8", []string{"trace", "a\xff"}, "is not valid UTF-8", ""},
		{"trace format", []string{"trace", "a", "-o", "yaml"},
			`invalid value "yaml" for --output: it must be tree, text, json or dot`, ""},
		{"watch a node", []string{"watch", "1"}, `unexpected argument "1"`, ""},
		{"watch for nothing", []string{"watch", "--for", "0s"}, "--for must be positive", "until Ctrl-C"},
		{"watch backwards", []string{"watch", "--for", "-1s"}, "--for must be positive", ""},
	}
}

func ofNodes() []badLine {
	return []badLine{
		{"node 0", []string{"get-messages", "0"}, `invalid node "0"`, ""},
		{"node -1", []string{"get-messages", "-1"}, `invalid node "-1": it must be an ID from 1`, "running network"},
		{"text -5 before a flag without its value", []string{"send-message", "1", "-5", "--topic"},
			"flag needs an argument: --topic", ""},
		{"node x", []string{"list-peers", "x"}, `invalid node "x"`, "running network"},
		{"node 1.5", []string{"list-peers", "1.5"}, "invalid node", ""},
		{"node +1", []string{"list-peers", "+1"}, "invalid node", ""},
		{"node huge", []string{"list-peers", "99999999999"}, "invalid node", ""},
		{"node with escape", []string{"list-peers", "\x1b[31m"}, `invalid node "\x1b[31m"`, ""},
		{"which", []string{"get-messages", "1", "new"}, `invalid filter "new": it must be unread, read or all`,
			"gossip get-messages 1 all"},
		{"pppp", []string{"get-messages", "1", "-pppp"}, "-p cannot be given 4 times", "-ppp both"},
		{"tttt", []string{"get-messages", "1", "-tt", "-tt"}, "-t cannot be given 4 times", "-ttt"},
		{"A and p", []string{"get-messages", "1", "-A", "-p"}, "cannot be used together",
			"use only one of them"},
		{"depth 0", []string{"list-peers", "1", "--depth", "0"}, `invalid value "0" for --depth`, ""},
	}
}

func ofTopologies() []badLine {
	return []badLine{
		{"unknown kind", []string{"start-network", "randm"}, `there is no topology "randm"`,
			"start-network random-regular\n"},
		{"odd product", []string{"start-network", "random", "3", "-n", "15"}, "must be even",
			"random 3 -n 14\nhint: gossip start-network random 3 -n 16\n"},
		{"degree too large", []string{"start-network", "random", "16"}, "16", "random -n 16\n"},
		{"degree not a number", []string{"start-network", "random", "x"}, `not "x"`, "degree"},
		{"a parameter too many", []string{"start-network", "random", "3", "4"}, `but also got "4"`,
			"gossip start-network random 3 -n 4\n"},
		{"no parameter", []string{"start-network", "circular", "3"}, "circular takes no argument",
			"gossip start-network circular -n 3\n"},
		{"probability without flag", []string{"start-network", "erdos", "0.3"}, "erdos takes no argument",
			"erdos --edge-probability 0.3\n"},
		{"negative parameter", []string{"start-network", "random", "-3"},
			"degree -3", ""},
		{"flag of another kind", []string{"start-network", "circular", "--edge-probability", "0.5"},
			"circular has no edge probability", "choose the topology erdos"},
		{"flag not a number", []string{"start-network", "erdos", "--edge-probability", "x"},
			"--edge-probability", ""},
		{"num-nodes 0", []string{"start-network", "-n", "0"}, "--num-nodes", ""},
		{"num-nodes x", []string{"start-network", "-n", "x"}, `invalid value "x" for --num-nodes`, ""},
		{"seed -1", []string{"start-network", "--seed", "-1"}, "--seed", ""},
		{"no such file", []string{"start-network", "file", "nowhere.txt"}, "nowhere.txt",
			"use a file with one edge per line"},
		{"no such file to describe", []string{"describe-topology", "file", "nowhere.txt"}, "nowhere.txt",
			"use a file with one edge per line"},
		{"picture of another format", []string{"start-network", "--plot", "x.jpg"}, `cannot plot to "x.jpg"`, ".svg"},
		{"degree as a flag", []string{"simulate", "--degree", "4"}, "unknown flag", "gossip simulate random-regular 4"},
		{"picture nowhere at all", []string{"start-network", "--plot="},
			`invalid value "" for --plot: it must be a file name`, ""},
		{"picture format", []string{"start-network", "--plot=x.doc"}, `cannot plot to "x.doc"`,
			".svg, .png or .pdf"},
		{"picture nowhere", []string{"start-network", "--plot=" + filepath.Join("no", "where", "x.svg")},
			"directory no/where", "an existing, writable directory"},
		{"host", []string{"start-network", "--host", "nowhere.invalid"}, "--host", "127.0.0.1"},
		{"ports", []string{"start-network", "--ports-origin", "70000"}, "--ports-origin", ""},
		{"ports end", []string{"start-network", "--ports-origin", "65530"}, "the highest port is 65535",
			"--ports-origin 65519"},
		{"timeout", []string{"start-network", "--timeout", "-1s"}, "--timeout", ""},
		{"store limit", []string{"start-network", "--store-limit", "0"}, "--store-limit", "help start-network"},
		{"unknown protocol", []string{"start-network", "--protocol", "plumtre"}, `no protocol "plumtre"`,
			"start-network --protocol plumtree\n"},
		{"unknown protocol, nothing near", []string{"start-network", "--protocol", "xyzzy"},
			`no protocol "xyzzy"`, "the protocols are flood, dedup"},
		{"empty protocol", []string{"start-network", "--protocol", ""}, "cannot be empty",
			"the protocols are flood"},
		{"protocol before topology", []string{"start-network", "randm", "--protocol", "xyzzy"},
			`no protocol "xyzzy"`, ""},
		{"unknown param", []string{"start-network", "--protocol", "rumor", "--param", "fanuot=2"},
			`rumor has no parameter "fanuot"`, "--param fanout=2\n"},
		{"unknown param, nothing near", []string{"start-network", "--protocol", "rumor", "--param", "xyzzy=2"},
			`rumor has no parameter "xyzzy"`, "its parameters are fanout, mode"},
		{"param of another protocol", []string{"start-network", "--param", "k=2"},
			`flood has no parameter "k"`, "--param k=2 --protocol rumor\n"},
		{"param out of bounds", []string{"start-network", "--protocol", "rumor", "--param", "fanout=0"},
			"fanout of protocol rumor must be 1 to 1024", "the default is fanout=1"},
		{"param no choice", []string{"start-network", "--protocol", "rumor", "--param", "mode=pll"},
			"push, pull, pushpull", "the default is mode=push"},
		{"params that clash", []string{"start-network", "--protocol", "rumor", "--param", "interval=50ms",
			"--param", "max_interval=10ms"}, "must be at least interval, which is 50ms", "omit max_interval"},
		{"param twice", []string{"start-network", "--protocol", "rumor", "--param", "k=2", "--param", "k=3"},
			"k is given twice", "each parameter once"},
		{"param without value", []string{"start-network", "--protocol", "rumor", "--param", "k"},
			"such as fanout=2", "--help"},
		{"param with escape", []string{"start-network", "--protocol", "rumor", "--param", "k=\x1b[31m"},
			`k=\x1b[31m: k of protocol rumor`, ""},
		{"too many links", []string{"start-network", "full", "-n", "1000"}, "499,500 links", "fewer nodes"},
	}
}

func ofOthers() []badLine {
	return []badLine{
		{"all and one", []string{"stop-network", "--all", "-N", "x"}, "cannot be used together", ""},
		{"peers and degree", []string{"add-node", "--peers", "1", "--degree", "2"},
			"cannot be used together", ""},
		{"peers", []string{"add-node", "--peers", "1,x"}, "--peers", ""},
		{"degree 0", []string{"add-node", "--degree", "0"}, "--degree", ""},
		{"port", []string{"add-node", "--port", "65536"}, "--port", ""},
		{"add-node argument", []string{"add-node", "3"}, `unexpected argument "3"`, ""},
		{"restart nothing", []string{"restart-node"}, "restart-node needs a node ID",
			"gossip restart-node --help"},
		{"restart 1 x", []string{"restart-node", "1", "x"}, `invalid node "x"`, ""},
		{"restart x", []string{"restart-node", "x"}, `invalid node "x"`, ""},
		{"remove nothing", []string{"remove-node"}, "needs a node ID", ""},
		{"remove a bad range", []string{"remove-node", "1", "3..2"}, "ends before it begins", ""},
		{"connect one", []string{"connect", "1"}, "needs a node ID and a second node ID", ""},
		{"connect itself", []string{"connect", "1", "1"}, "two different nodes", "gossip list-nodes"},
		{"disconnect x", []string{"disconnect", "1", "x"}, `invalid node "x"`, ""},
		{"restructure nothing", []string{"restructure-network"}, "needs a topology", ""},
		{"restructure, a file name", []string{"restructure-network", "randm"}, "no topology", "random"},
		{"plot nothing", []string{"plot", ""}, "FILE is empty", "omit FILE"},
		{"plot format", []string{"plot", "x.doc"}, `cannot plot to "x.doc"`, ""},
		{"logs lines", []string{"logs", "-n", "-1"}, "--lines", ""},
		{"describe nothing", []string{"describe-topology"}, "needs a topology", ""},
		{"describe protocol", []string{"describe-protocol", "rumer"}, `no protocol "rumer"`,
			"gossip describe-protocol rumor\n"},
		{"describe two protocols", []string{"describe-protocol", "rumor", "flood"},
			`unexpected argument "flood"`, ""},
		{"bench argument", []string{"bench", "5"}, `unexpected argument "5"`, ""},
		{"bench rate and window", []string{"bench", "--rate", "5", "--window", "5"},
			"--rate and --window cannot be used together", "for a fixed send rate"},
		{"bench rate", []string{"bench", "--rate", "0"},
			`invalid value "0" for --rate: it must be a number from 0.01 to 1000000`, ""},
		{"bench window", []string{"bench", "--window", "0"}, "from 1 to 65536", ""},
		{"bench size", []string{"bench", "--size", "2MiB"}, "from 1 to 1048576", ""},
		{"bench messages", []string{"bench", "--messages", "0"}, "from 1 to 10000000", ""},
		{"bench from", []string{"bench", "--from", "some"}, `it must be "all" or a node ID`, ""},
		{"bench timeout", []string{"bench", "--timeout", "11m"}, "from 1ms to 10m", ""},
		{"node protocol", []string{"node", "--id", "1", "--listen", "127.0.0.1:0", "--protocol", "xyzzy"},
			`no protocol "xyzzy"`, "the protocols are flood"},
		{"node param", []string{"node", "--id", "1", "--listen", "127.0.0.1:0", "--param", "k=2"},
			`flood has no parameter "k"`, ""},
		{"node weight", []string{"node", "--id", "1", "--listen", "127.0.0.1:0",
			"--peer", "2=127.0.0.1:9002@0"}, `the weight "0" must be a number from 1e-06 to 1e+06`, ""},
		{"completion shell", []string{"completion", "tcsh"}, `unsupported shell "tcsh"`, "bash"},
		{"node without id", []string{"node"}, "id", "gossip node --help"},
	}
}

// A suggestion passes the same validation as the command itself.
func TestNoRefusedCommandIsSuggested(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"link 3 4":                        "gossip connect 3 4",
		"link 3 3":                        "",
		"add visits 5 --nod 2":            "gossip add visits 5 --node 2",
		"add visits x --nod 2":            "",
		"diagnose --xyzzy":                "",
		"simulate --merge --sed 1 x.json": "",
		"slice --listne nonsense":         "",
		"node --id 1 --listen :0 --signd": "",
		"judge test --xyzzy":              "",
	} {
		code, _, stderr := execute(t, strings.Fields(line)...)
		assert.Equal(t, exit.Usage, code, line)

		suggested := ""
		for hint := range strings.Lines(stderr) {
			command, isCommand := strings.CutPrefix(strings.TrimSpace(hint), "hint: gossip ")
			if isCommand && !strings.Contains(command, "help") {
				suggested = "gossip " + command
			}
		}
		assert.Equal(t, want, suggested, line)
	}
}
