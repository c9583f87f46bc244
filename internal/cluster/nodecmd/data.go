package nodecmd

import (
	"cmp"
	"fmt"
	"io"
	"runtime/debug"

	"github.com/spf13/pflag"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/handover"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/files/datafile"
	"gossip/internal/model/flags"
)

// dataFlags are the flags of a node that learns. Each node divides all rows among the nodes in the same way, and keeps
// only its own share.
type dataFlags struct {
	seed        flags.Seed
	share       int  // the number of the share that the node keeps; 0 means the node's ID
	isInherited bool // the data comes from the starter, see package handover
}

func (d *dataFlags) addTo(fs *pflag.FlagSet) {
	fs.Var(&d.seed, "data-seed",
		"`seed` for dividing the rows of --data among --num-nodes nodes; must be the same on every node (default 0)")
	fs.Var(flags.Int(&d.share, 0, 1, gossip.MaxNodeID), "data-share",
		"`number` of the share of --data that this node trains on (default: its ID)\n"+
			"with a number above --num-nodes, the node gets no rows")
	fs.Lookup("data-share").DefValue = "" // the usage text already names the default
	fs.BoolVar(&d.isInherited, "inherit-data", false, "use the data inherited from start-network")
	_ = fs.MarkHidden("inherit-data") // fails only for an unknown flag
}

// readExamples reads the node's share of the data, unless it inherits the data.
func (o *Options) readExamples(stderr io.Writer) error {
	d := o.data
	info := o.Protocol.Info()
	switch {
	case !info.Learns() && (d.seed.Given || d.share > 0):
		return problem.Usagef("protocol %s trains no model, so --data-seed and --data-share do not apply",
			info.Name).WithHint("omit them, or choose --protocol learning")
	case !info.Learns():
		return nil
	case d.isInherited && !o.inherit:
		return problem.Usagef("--inherit-data is only for nodes launched by start-network").
			WithHint("use --data FILE")
	case d.isInherited:
		return nil
	}

	source := o.Settings.DataSource()
	file, err := source.Read()
	if err != nil {
		return err
	}
	o.keepShare(file.Set)

	if source.Path != "" {
		fmt.Fprintln(stderr, note.Newf("%s has %s", source.Path, file.Summary()).Line())
	}
	for _, warning := range datafile.Warnings(file.Size(), file.OmittedRows) {
		fmt.Fprintln(stderr, warning.Line())
	}
	if !o.inherit && d.share == 0 && o.ID > o.Nodes {
		warning := note.Warningf("this node gets no training rows, because its ID is above --num-nodes %d; "+
			"choose its share with --data-share, from 1 to %[1]d", o.Nodes)
		fmt.Fprintln(stderr, warning.Line())
	}
	return nil
}

// inheritExamples takes the data of a spawned node from its starter.
func (o *Options) inheritExamples(in *handover.Handover) error {
	if !o.data.isInherited {
		return nil
	}

	encoded, err := in.Data()
	var set *dataset.Set
	if err == nil {
		set, err = dataset.Decode(encoded)
	}
	if err != nil {
		return fmt.Errorf("read the data to learn from: %w", err)
	}
	o.keepShare(set)
	return nil
}

// keepShare divides the rows of the data among all nodes, and keeps the share of this node as its examples.
func (o *Options) keepShare(set *dataset.Set) {
	dealt := set.Deal(o.Nodes, o.Protocol.ClassSkew(), o.data.seed.Value)
	o.Examples = dealt.Share(cmp.Or(o.data.share, o.ID))
	debug.FreeOSMemory() // returns the memory of the other nodes' rows to the system
}
