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

	// Sweeps is the set of the commands that take several values for a setting.
	Sweeps = Simulate | Run
	// Measuring is the set of the commands that start a network, and measure a workload in it.
	Measuring = Sweeps | Compare
	// Starting is the set of the commands that start nodes with the protocol core, simulated or real.
	Starting = Measuring | StartNetwork
	// AllDrivers is the set of the commands of the simulator, of real nodes and of the judge. They read scenario files.
	AllDrivers = Starting | Judge
)

// Has reports whether the set contains at least one of the given commands.
func (c Command) Has(others Command) bool { return c&others != 0 }

// Names returns the names of the commands in the set.
func (c Command) Names() (names []string) {
	byBit := []string{"simulate", "run", "compare", "start-network", "judge", "advise", "bench", "fault",
		"node", "maelstrom", "restructure-network", "describe-topology"}
	for i, name := range byBit {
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
	Name, Short string  // the name of the flag, and its one-letter shorthand
	Help        string  // the help text; a word in backquotes names the value; --help shows the first line
	Label       string  // the name in plots; "" means the words of Name
	Section     Section // the section of the help; set by InSection

	Form    Form
	Domain  Domain
	Default string // the default value; "" leaves the setting unset
	Neutral string // the value that means the same as no value, if there is one; every command accepts it
	Example string // a value that has an effect, for hints and for the test of all rows

	For      Command    // the commands that support the setting
	WhyNot   []Reason   // why other commands refuse the setting, where the usual reason of its section does not fit
	Everyday Command    // the commands whose --help lists the setting; gossip help lists all settings
	Needs    []*Need    // the preconditions; if one is not met, the setting is refused
	Wants    []*Need    // the conditions for an effect; if no point of a sweep meets them, the user gets a note
	In       []Override // the differences in individual commands

	// Set puts a value into a network. Set is nil if the value needs the graph or a file; package scenario then reads
	// the value from the Flag.
	Set func(*Network, Value)
	// Get returns the value in the syntax of the flag, or "" if the value is neutral. The state file and the command
	// line of a node contain this text, so a setting must have a Get in order to reach real nodes.
	Get func(*Network) string

	// Var, unless it is nil, parses the value and stores it in a variable of its own. It replaces Domain and Set.
	Var pflag.Value
}

// An Override replaces fields of a row for some commands. A zero field keeps the value of the row.
type Override struct {
	For           Command
	Help, Default string
	Domain        *Domain
	Needs         []*Need
}

// in returns the row with the overrides for a command. It copies the row only if there are any.
func (r *Row) in(c Command) *Row {
	for _, o := range r.In {
		if !o.For.Has(c) {
			continue
		}

		r = new(*r)
		r.Help = cmp.Or(o.Help, r.Help)
		r.Default = cmp.Or(o.Default, r.Default)
		if o.Domain != nil {
			r.Domain = *o.Domain
		}
		if o.Needs != nil {
			r.Needs = o.Needs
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

// table returns all rows, in the order in which the help, JSON and CSV list the settings.
var table = sync.OnceValue(func() (all []*Row) {
	// The table points to the rows instead of copying them, because each node process would pay for the copies.
	add := func(section Section, groups ...[]Row) {
		for _, rows := range groups {
			InSection(section, rows)
			for i := range rows {
				all = append(all, &rows[i])
			}
		}
	}

	add(ProtocolSection, protocolRows(), protocolOptionRows())
	add(LinkSection, latencyRows(), nodeDelayRows(), packetRows(), roundRows())
	add(WorkloadSection, countRows(), scheduleRows(), urgencyRows(), textRows(), reachRows())
	add(WorkloadSection, otherWorkRows(), faultRows())
	add(StorageSection, storageRows())
	return all
})
