package study

import (
	"cmp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/commands/everyday"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/internal/test/testenv"
)

func TestEveryFlagOfSimulateIsTakenOrRefusedWithAReason(t *testing.T) {
	c := clitest.NewCommand()
	others := []*cobra.Command{NewRun(c), NewCompare(c), everyday.NewStartNetwork(c), NewAdvise(c)}

	var flags []*pflag.Flag
	NewSimulate(c).Flags().VisitAll(func(f *pflag.Flag) {
		if f.Name != "output" { // the other commands inherit it
			flags = append(flags, f)
		}
	})

	for _, f := range testenv.Sample(30, flags) {
		row, exists := netspec.SimulateRow(f.Name)
		assert.True(t, exists || f.Name == "scenario", "--%s has no row", f.Name)

		for _, cmd := range others {
			own := cmd.Flags().Lookup(f.Name)
			isReleasedAndHidden := cmd.Name() == "run" && (f.Name == "every-run" || f.Name == "trace-hash")
			if own != nil && (!own.Hidden || isReleasedAndHidden) {
				continue
			}

			code, _, stderr := clitest.Execute(t, cmd.Name(), "--"+f.Name+"="+cmp.Or(row.Example, "1"), "-o", "json")
			assert.Equal(t, 2, code, "%s --%s", cmd.Name(), f.Name)
			assert.Contains(t, stderr, "gossip "+cmd.Name()+" does not support --"+f.Name+", because ")
		}
	}
}

func TestRefusalsGiveTheirReason(t *testing.T) {
	for line, want := range testenv.SampleByName(5, map[string]string{
		"simulate --until 1s,5s":                 "share their time limit",
		"simulate --runs 1,2":                    "takes one value",
		"run --seed 1..3":                        "takes one value",
		"compare -n 4,8":                         "takes one value",
		"compare --protocol rumor --param k=1,2": "takes one value",
		"start-network --loss 1%,2%":             "takes one value",
		"advise -n 100,200":                      "takes one value",
		"advise --crash 10,20%":                  "takes one value",
		"advise random 4,6":                      "takes one value",
		"advise --membership swim,phi":           "takes one value",
		"advise -r 2":                            "--relays, because",
		"advise --latency 50ms":                  "assume one fixed latency",
		"advise --fault crash --reliability 99%": "cannot be used with --fault",
		"advise circular":                        "hold only for these",
		"advise full --topology random":          "contradicts --topology random",
	}) {
		code, _, stderr := clitest.Execute(t, strings.Fields(line+" -o json")...)
		assert.Equal(t, 2, code, line)
		assert.Contains(t, stderr, want, line)
		assert.NotContains(t, stderr, "--synchronous", line)
	}
}

func TestAdviseTakesTheTopologyAsAnArgument(t *testing.T) {
	for args, flags := range map[string]string{"full": "--topology full", "random-regular 12": "--degree 12"} {
		const advise = "advise -n 100 --theory -o json "
		_, want, _ := clitest.Execute(t, strings.Fields(advise+flags)...)
		code, got, stderr := clitest.Execute(t, strings.Fields(advise+args)...)
		assert.Zero(t, code, stderr)
		assert.JSONEq(t, want, got)
	}
}

func TestFlagsWithoutEffectGetAWarning(t *testing.T) {
	const simulate = "simulate -n 8 --runs 1 --seed 1 -o csv "
	for line, flag := range map[string]string{
		simulate + "--no-browser":                              "--no-browser",
		simulate + "--protocol dedup --relays 2":               "--relays",
		simulate + "--messages 0 --processing-delay 5ms":       "--processing-delay",
		simulate + "--loss 0,1% --against loss":                "--against",
		"advise --theory --seed 2":                             "--seed",
		"advise --theory --membership swim --param linger=5ms": "--param linger",
	} {
		code, _, stderr := clitest.Execute(t, strings.Fields(line)...)
		assert.Zero(t, code, line)
		assert.Contains(t, stderr, "warning: "+flag+" has no effect", line)
	}
}
