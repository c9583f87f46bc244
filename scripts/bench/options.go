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

// options are the command line.
type options struct {
	program    string   // absolute
	sections   []string // empty: all
	contenders []contender
	runs       int
	sizes      sizes
	isSmall    bool
	writeTo    string // empty: the figures are only printed

	rate       float64       // messages/s of the comparison; 0: as many as the network takes
	budget     time.Duration // after which no further repetition of a comparison begins; 0: no limit
	deliveries int           // at most, in one measurement of throughput; 0: no limit
	messages   int           // for each latency of the section size; 0: as many as take half a second
}

func parseOptions(args []string) (o options, err error) {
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
	only := flags.String("only", "", "compare only these `contenders` with "+reference+
		": libp2p, memberlist, or any protocol, also with a linger like dedup/5ms")
	protocols := flags.String("protocols", "", "without -only, compare these `protocols` and the libraries")
	o.addLoadFlags(flags)
	_ = flags.Parse(args) // it ends the program if something is wrong
	if flags.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q; -help lists the flags", flags.Arg(0))
	}
	if o.sections, o.sizes = words(*sectionList), fullSizes(); o.isSmall {
		o.sizes = smallSizes()
	}
	names := words(*only)
	if len(names) == 0 && *protocols != "" {
		names = append(words(*protocols), library, "memberlist")
	}
	var contendersErr error
	o.contenders, contendersErr = chooseContenders(names)
	o.program, err = filepath.Abs(o.program)
	return o, errors.Join(o.check(), o.setNetworks(compare, nodes), o.checkComplete(flags), contendersErr, err)
}

// checkComplete refuses to replace the project's pages with the figures of a partial or different run.
func (o *options) checkComplete(flags *flag.FlagSet) (err error) {
	here, _ := os.Stat(".")
	if there, missing := os.Stat(o.writeTo); missing != nil || !os.SameFile(here, there) {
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
	case !(o.rate >= 0) || math.IsInf(o.rate, 0):
		return fmt.Errorf("-rate is %v; use a number of messages per second, or 0", o.rate)
	case o.budget < 0 || o.deliveries < 0 || o.messages < 0:
		return errors.New("-budget, -deliveries and -messages must not be negative")
	}
	return checkSections(o.sections)
}

// setNetworks applies -compare and -nodes. Without -sections, they also choose the sections: those for which
// they list sizes, or the other one if the only list is empty.
func (o *options) setNetworks(compare, nodes sizeList) error {
	var chosen []string
	if len(compare.sizes) > 0 {
		o.sizes.compared = compare.sizes
	}
	if len(compare.sizes) > 0 || !compare.isSet && nodes.isEmpty() {
		chosen = append(chosen, "throughput")
	}
	if len(nodes.sizes) > 0 {
		o.sizes.networks = nodes.sizes
	}
	if len(nodes.sizes) > 0 || !nodes.isSet && compare.isEmpty() {
		chosen = append(chosen, "size")
	}
	if len(o.sections) > 0 {
		return nil
	}
	if compare.isEmpty() && nodes.isEmpty() {
		return errors.New("-compare and -nodes are both empty, so nothing would be measured; give one a size")
	}
	o.sections = chosen
	return nil
}

// A sizeList is the value of a flag with numbers of nodes.
type sizeList struct {
	sizes []int
	isSet bool
}

func (l *sizeList) isEmpty() bool { return l.isSet && len(l.sizes) == 0 }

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

func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}
