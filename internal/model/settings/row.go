package settings

import (
	"cmp"
	"sync"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
)

// Command is a command that takes settings, or a set of such commands.
type Command uint16

// The commands. The first five describe a whole network.
const (
	Simulate Command = 1 << iota
	Run
	Compare
	StartNetwork
	Judge
	Advise
	Bench
	Fault
	NodeProcess
	Maelstrom
	Restructure
	DescribeTopology

	// Sweeps are the commands that take several values for a setting.
	Sweeps = Simulate | Run
	// Measuring are the commands that start a network, and measure a workload in it.
	Measuring = Sweeps | Compare
	// Starting are the commands that start nodes with the protocol core, simulated or real.
	Starting = Measuring | StartNetwork
	// AllDrivers are the commands of the simulator, of real nodes and of the judge. They read scenario files.
	AllDrivers = Starting | Judge
)

// Has reports whether a set has one of some commands.
func (c Command) Has(others Command) bool { return c&others != 0 }

// Names returns the names of the commands in the set.
func (c Command) Names() (names []string) {
	for i, name := range []string{"simulate", "run", "compare", "start-network", "judge", "advise", "bench", "fault",
		"node", "maelstrom", "restructure-network", "describe-topology"} {
		if c.Has(1 << i) {
			names = append(names, name)
		}
	}
	return names
}

func (c Command) String() string { return text.Or(c.Names()) }

// Section is the title of a group of flags in the help.
type Section string

// The sections.
const (
	TopologySection Section = "Topology Flags:"
	FileSection     Section = "Topology File Flags:"
	ProtocolSection Section = "Protocol Flags:"
	WorkloadSection Section = "Workload Flags:"
	LinkSection     Section = "Network Flags:"
	StorageSection  Section = "Storage Flags:"
	RunSection      Section = "Run Flags:"
	OutputSection   Section = "Output Flags:"
)

// Sections returns all sections in their order.
func Sections() []Section {
	return []Section{TopologySection, FileSection, ProtocolSection, LinkSection, WorkloadSection, StorageSection,
		RunSection, OutputSection}
}

// Form says how many values a setting takes.
type Form uint8

// The forms.
const (
	List     Form = iota // lists and ranges in the commands that sweep, and one value in the others
	Single               // one value, which may contain commas
	Repeated             // one text for each use of the flag
)

// A Row is one setting: a flag, and a key of scenario files.
type Row struct {
	Name, Short string
	Help        string  // a word in backquotes names the value
	Label       string  // in figures; "" means the words of the name
	Section     Section // set by InSection

	Form    Form
	Domain  Domain
	Default string // "" leaves the setting unset
	Neutral string // the value that means the same as no value, if there is one; every command accepts it
	Example string // a value with an effect, for the test of all rows

	For      Command // the commands that can carry it out
	Everyday Command // those whose --help lists it; gossip help lists all
	Needs    []*Need // if one is not met, the setting is refused
	Wants    []*Need // if no point meets them, it gets a note
	In       []Override

	// Set puts a value into a network. It is nil if the value needs the graph or a file, and package scenario
	// reads it.
	Set func(*Network, Value)
	// Get returns the value as the flag takes it, or "" if it is neutral. A setting needs it to reach real nodes:
	// the state file and the command line of a node have this text.
	Get func(*Network) string

	// Var parses and keeps the value of a setting that has a variable of its own, in place of Domain and Set.
	Var pflag.Value
}

// An Override replaces columns of a row for some commands. Those that it leaves zero stay.
type Override struct {
	For           Command
	Help, Default string
	Domain        *Domain
	Needs         []*Need
}

// in returns the row as a command has it.
func (r Row) in(c Command) Row {
	for _, o := range r.In {
		if o.For.Has(c) {
			r.Help, r.Default = cmp.Or(o.Help, r.Help), cmp.Or(o.Default, r.Default)
			r.Domain = *cmp.Or(o.Domain, &r.Domain)
			if o.Needs != nil {
				r.Needs = o.Needs
			}
		}
	}
	return r
}

// InSection sets the section of some rows.
func InSection(section Section, rows []Row) []Row {
	for i := range rows {
		rows[i].Section = section
	}
	return rows
}

// table returns all rows. Their order is that of the help, and of the settings in JSON and CSV.
var table = sync.OnceValue(func() (all []*Row) {
	add := func(section Section, groups ...[]Row) { // without copies, which each node process would pay for
		for _, rows := range groups {
			for i := range InSection(section, rows) {
				all = append(all, &rows[i])
			}
		}
	}
	add(ProtocolSection, protocolRows())
	add(LinkSection, delayRows(), packetRows(), roundRows())
	add(WorkloadSection, scheduleRows(), contentRows(), otherWorkRows())
	add(StorageSection, storageRows())
	return all
})
