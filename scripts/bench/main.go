// Command bench measures the figures of doc/measurements.md on this Linux machine, and prints them as they
// come. `make bench` runs it, and has it write them into that page and the README. Run it in the root of the
// checkout:
//
//	go run ./scripts/bench [-sections NAME,...] [-contenders NAME,...] [-runs 5] [-small] [-write DIR]
//
// Each section (sections.go) produces one block of Markdown, which replaces the text between two markers of a
// page (page.go). The targets and the README's headline are derived from the sections' figures (goals.go).
//
// The throughput of gossip is compared with a minimal reference (rawflood), go-libp2p-pubsub (scripts/libp2p)
// and hashicorp/memberlist (scripts/memberlist); see contender.go. The baseline for starting a network is
// scripts/bench/listener, and that for the simulator is scripts/bench/bareloop.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"gossip/internal/cluster"
	"gossip/internal/nodecmd"
	"gossip/scripts/bench/rawflood"
)

// rawNode is the first argument of a process that runs a node of the reference.
const rawNode = "raw-node"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), nodecmd.EndingSignals()...)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // a closed pipe must not leave nodes behind
	defer stop()
	run := runBench
	if len(os.Args) > 1 && os.Args[1] == rawNode {
		run = runRawNode
	}
	if err := run(ctx, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// runRawNode runs a node of the reference in a process that the benchmark has started.
func runRawNode(_ context.Context, args []string) error {
	if len(args) != 2 {
		return fmt.Errorf("want %s <id>, got %q", rawNode, args)
	}
	id, err := strconv.ParseUint(args[1], 10, 32)
	if err != nil {
		return fmt.Errorf("node ID: %w", err)
	}
	return rawflood.Run(uint32(id), os.Stdin, os.Stdout)
}

// options are the command line.
type options struct {
	program    string   // absolute
	sections   []string // empty: all
	contenders []contender
	runs       int
	isSmall    bool
	writeTo    string // empty: the figures are only printed
}

func parseOptions(args []string) (o options, err error) {
	flags := flag.NewFlagSet("bench", flag.ExitOnError)
	flags.StringVar(&o.program, "program", "bin/gossip", "the gossip program")
	sectionList := flags.String("sections", "",
		"measure only these sections, separated by commas: "+strings.Join(namesOf(sections()), ", "))
	contenderList := flags.String("contenders", "",
		"compare only these with "+reference+" in the section throughput: any protocol, libp2p or memberlist")
	flags.IntVar(&o.runs, "runs", 5, "repetitions of a measurement")
	flags.BoolVar(&o.isSmall, "small", false, "use tiny sizes, to try the benchmark itself")
	flags.StringVar(&o.writeTo, "write", "",
		"write the pages below this `directory`: . updates them, and any other gets copies")
	_ = flags.Parse(args) // it ends the program if something is wrong
	if flags.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q; -help lists the flags", flags.Arg(0))
	}
	if o.runs < 1 {
		return o, fmt.Errorf("-runs is %d; use 1 or more", o.runs)
	}
	o.sections = words(*sectionList)
	if err := checkSections(o.sections); err != nil {
		return o, err
	}
	if o.contenders, err = chooseContenders(words(*contenderList)); err != nil {
		return o, err
	}
	o.program, err = filepath.Abs(o.program)
	return o, err
}

func runBench(ctx context.Context, args []string) (err error) {
	o, err := parseOptions(args)
	if err != nil {
		return err
	}
	if err := checkPages("."); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "gossip-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	b := &bench{options: o, sizes: fullSizes(), dir: dir, figures: figures{},
		home: cluster.StateDir{Path: filepath.Join(dir, "state"), Executable: o.program}}
	if o.isSmall {
		b.sizes = smallSizes()
	}
	blocks, err := b.measure(ctx, sections(), os.Stdout)
	if err != nil || o.writeTo == "" {
		return err
	}
	return writePages(".", o.writeTo, blocks)
}

func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}
