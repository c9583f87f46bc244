package main

import (
	"errors"
	"flag"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// options holds the settings from the command line.
type options struct {
	program    string      // the absolute path of the gossip program
	sections   []string    // the names of the sections to measure; empty means all
	contenders []contender // the rows of the section "throughput"
	runs       int         // the number of repetitions of a measurement
	sizes      sizes
	isSmall    bool   // the sizes are tiny, to test the benchmark itself
	writeTo    string // the directory to write the pages to; if it is empty, the figures are only printed

	rate       float64       // the messages/s in the section "throughput"; 0 means as many as the network takes
	budget     time.Duration // the time after which no further repetition of a comparison begins; 0 means no limit
	deliveries int           // the most deliveries in one measurement of throughput; 0 means no limit
	messages   int           // the messages for each latency in the section "size"; 0 means enough for half a second
}

func parseOptions(args []string) (options, error) {
	var o options
	flags := flag.NewFlagSet("bench", flag.ExitOnError)
	flags.StringVar(&o.program, "program", "bin/gossip", "the gossip program")
	sectionList := flags.String("sections", "",
		"measure only these sections, separated by commas: "+strings.Join(namesOf(sections()), ", "))
	flags.IntVar(&o.runs, "runs", 5, "repetitions of a measurement")
	flags.BoolVar(&o.isSmall, "small", false, "use tiny sizes, to try the benchmark itself")
	flags.StringVar(&o.writeTo, "write", "",
		"write the pages below this `directory`: . updates them after a full run, and any other gets copies")

	var compare, nodes sizeList
	flags.Var(&compare, "compare", "measure the section throughput with these `sizes` of networks, such as 16,64")
	flags.Var(&nodes, "nodes", "measure the section size with these `sizes` of networks")
	only := flags.String("only", "", "compare only these `contenders` with "+referenceName+
		": libp2p, memberlist, or any protocol, also with a linger like dedup/5ms")
	protocols := flags.String("protocols", "", "without -only, compare these `protocols` and the libraries")
	o.addLoadFlags(flags)

	_ = flags.Parse(args) // on an error, Parse exits the program
	if flags.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q; -help lists the flags", flags.Arg(0))
	}

	o.sections = words(*sectionList)
	o.sizes = fullSizes()
	if o.isSmall {
		o.sizes = smallSizes()
	}

	names := words(*only)
	if len(names) == 0 && *protocols != "" {
		names = append(words(*protocols), libp2pName, "memberlist")
	}
	var contendersErr error
	o.contenders, contendersErr = chooseContenders(names)

	// Run all checks, so that all mistakes are reported together.
	var programErr error
	o.program, programErr = filepath.Abs(o.program)
	valuesErr := o.check()
	networksErr := o.setNetworks(compare, nodes)
	overwriteErr := o.checkOverwrite(flags)
	return o, errors.Join(valuesErr, networksErr, overwriteErr, contendersErr, programErr)
}

// checkOverwrite refuses to replace the project's own pages if a flag changes what is measured. Only a full run with
// the usual sizes may update them.
func (o *options) checkOverwrite(flags *flag.FlagSet) (err error) {
	here, _ := os.Stat(".")
	target, statErr := os.Stat(o.writeTo)
	writesHere := statErr == nil && os.SameFile(here, target)
	if !writesHere {
		return nil
	}

	flags.Visit(func(f *flag.Flag) {
		if !slices.Contains([]string{"program", "runs", "write"}, f.Name) {
			err = fmt.Errorf("-write %s replaces all figures of the manual, but -%s changes what is measured; "+
				"write to another directory", o.writeTo, f.Name)
		}
	})
	return err
}

func (o *options) addLoadFlags(flags *flag.FlagSet) {
	flags.Float64Var(&o.rate, "rate", 0, "messages/s in the section throughput (0: as many as the network takes)")
	flags.DurationVar(&o.budget, "budget", 0, "begin no further repetition of a comparison after this time")
	flags.IntVar(&o.deliveries, "deliveries", 0, "most deliveries in one measurement of throughput")
	flags.IntVar(&o.messages, "messages", 0, "messages for each latency in the section size")
}

func (o *options) check() error {
	switch {
	case o.runs < 1:
		return fmt.Errorf("-runs is %d; use 1 or more", o.runs)
	case o.rate < 0 || math.IsNaN(o.rate) || math.IsInf(o.rate, 0):
		return fmt.Errorf("-rate is %v; use a number of messages per second, or 0", o.rate)
	case o.budget < 0 || o.deliveries < 0 || o.messages < 0:
		return errors.New("-budget, -deliveries and -messages must not be negative")
	}
	return checkSections(o.sections)
}

// setNetworks applies the flags -compare and -nodes, which set the network sizes of the sections "throughput" and
// "size". Without -sections, they also choose what is measured:
//
//   - A flag with sizes chooses its section.
//   - A flag with an empty list, as in -compare=, means "the other of the two sections".
//   - If neither flag is given, no section is chosen, so all are measured.
func (o *options) setNetworks(compare, nodes sizeList) error {
	if len(compare.sizes) > 0 {
		o.sizes.compared = compare.sizes
	}
	if len(nodes.sizes) > 0 {
		o.sizes.networks = nodes.sizes
	}

	if len(o.sections) > 0 {
		return nil
	}
	if compare.isSetEmpty() && nodes.isSetEmpty() {
		return errors.New("-compare and -nodes are both empty, so nothing would be measured; give one a size")
	}

	var chosen []string
	if len(compare.sizes) > 0 || nodes.isSetEmpty() {
		chosen = append(chosen, "throughput")
	}
	if len(nodes.sizes) > 0 || compare.isSetEmpty() {
		chosen = append(chosen, "size")
	}
	o.sections = chosen
	return nil
}

// A sizeList is the value of a flag that lists network sizes.
type sizeList struct {
	sizes []int // the numbers of nodes, in ascending order
	isSet bool  // the flag was given
}

// isSetEmpty reports whether the flag was given with an empty list.
func (l *sizeList) isSetEmpty() bool { return l.isSet && len(l.sizes) == 0 }

// String implements flag.Value.
func (l *sizeList) String() string { return "" }

// Set implements flag.Value.
func (l *sizeList) Set(list string) error {
	*l = sizeList{isSet: true}
	for _, word := range words(list) {
		n, err := strconv.Atoi(word)
		if err != nil || n <= graphDegree || n%2 != 0 {
			return fmt.Errorf("%q is no size of a %d-regular graph; use an even number from 4", word, graphDegree)
		}
		l.sizes = append(l.sizes, n)
	}
	slices.Sort(l.sizes)
	return nil
}

// words splits a list at its commas, and drops empty items.
func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}
