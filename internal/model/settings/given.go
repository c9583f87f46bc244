package settings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/files/datafile"
	"gossip/internal/model/filler"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
)

const paramFlag = "param"

// Given has the settings of one command, from its flags, a scenario file or a preset.
type Given struct {
	Command Command
	FlagSet *pflag.FlagSet
	All     []*Flag // the flags of the command's settings, in the order of the table
	Params  flags.Params

	rows       []*Row            // all known settings, including those that the command does not have
	typedNames map[string]string // the names of the parameters as the user typed them, by their full names
}

// Bind declares a flag for each row that a command supports. The rows in more extend the table. Bind skips a row if the
// command has already declared a flag with the same name.
//
// A command of AllDrivers also gets hidden flags for the rows that only other commands of AllDrivers support. If the
// user gives such a flag, CheckCommand can then say which commands support it.
func Bind(fs *pflag.FlagSet, c Command, more ...[]Row) *Given {
	g := BindWithoutHelp(fs, c, more...)
	for _, f := range g.All {
		g.configureHelp(f)
	}
	return g
}

// BindWithoutHelp is Bind for a FlagSet that only parses arguments. It needs less than half of the memory.
func BindWithoutHelp(fs *pflag.FlagSet, c Command, more ...[]Row) *Given {
	g := &Given{Command: c, FlagSet: fs, typedNames: make(map[string]string)}
	g.rows = slices.Clip(table()) // with Clip, append cannot write into the table, which all commands share
	for _, rows := range more {
		for i := range rows {
			g.rows = append(g.rows, &rows[i])
		}
	}

	for _, section := range Sections() {
		for _, row := range g.rows {
			// Has is true if the two sets of commands overlap.
			isRowOfAnyDriver := row.For.Has(AllDrivers)
			getsFlag := row.For.Has(c) || (AllDrivers.Has(c) && isRowOfAnyDriver)
			if row.Section == section && getsFlag && fs.Lookup(row.Name) == nil {
				g.All = append(g.All, g.declare(row))
			}
		}
	}
	return g
}

// declare makes the Flag for a row, and adds it to the FlagSet.
func (g *Given) declare(row *Row) *Flag {
	f := g.newFlag(row)

	var value pflag.Value = f
	if f.Var != nil {
		value = f.Var
	}
	f.declared = g.FlagSet.VarPF(value, f.Name, f.Short, f.Help)
	if f.isSwitch() {
		f.declared.NoOptDefVal = "true" // --signed means --signed=true
	}
	return f
}

// newFlag returns the Flag for a row, with the overrides for the command and with its default value.
func (g *Given) newFlag(row *Row) *Flag {
	f := &Flag{Row: row.in(g.Command), command: g.Command}
	if f.Name == paramFlag {
		f.Row = new(*f.Row) // all commands share the table, so its row cannot point to a variable
		f.Var = &g.Params
	}
	if f.Default != "" {
		f.Values, _ = f.parse(f.Default) // a test checks that all defaults are valid
	}
	return f
}

// configureHelp sets whether the help lists a declared flag, in which section, and with which default.
func (g *Given) configureHelp(f *Flag) {
	f.declared.Hidden = !f.For.Has(g.Command)
	f.declared.Annotations = map[string][]string{sectionAnnotation: {string(f.Section)}}
	if f.Everyday.Has(g.Command) {
		MarkEveryday(g.FlagSet, f.Name)
	}

	// If a flag states no default and takes only one value, the help shows its neutral value as the default.
	statesDefault := f.Default != "" || strings.Contains(f.Help, "(default")
	if f.Neutral != "" && !statesDefault && !f.IsList() {
		f.declared.DefValue = f.Neutral
	}
}

// Flag returns the flag of a setting, or nil if the command has none.
func (g *Given) Flag(name string) *Flag {
	if i := slices.IndexFunc(g.All, func(f *Flag) bool { return f.Name == name }); i >= 0 {
		return g.All[i]
	}
	return nil
}

// Supports reports whether the command can carry out a setting.
func (g *Given) Supports(name string) bool {
	f := g.Flag(name)
	return f != nil && f.For.Has(g.Command)
}

// IsGiven reports whether a flag, the scenario file or the preset has a value for a setting. Unlike Text, it does not
// panic if the name is unknown, because some callers take the name from a file.
func (g *Given) IsGiven(name string) bool { return g.FlagSet.Changed(name) }

// Text returns the values of a setting as its flag takes them. It returns "" if the setting has no value, or if
// the command does not have the setting. It panics if no setting has that name, because a misspelled name would
// otherwise read as a setting without a value.
func (g *Given) Text(name string) string {
	if f := g.Flag(name); f != nil {
		return f.String()
	}

	isKnown := slices.ContainsFunc(g.rows, func(row *Row) bool { return row.Name == name })
	if !isKnown {
		panic(fmt.Sprintf("settings: no setting is named %q", name))
	}
	return ""
}

// IsOn reports whether a boolean setting is true.
func (g *Given) IsOn(name string) bool { return g.Text(name) == "true" }

// Names returns the names of the given settings, in the order of the table.
func (g *Given) Names() (names []string) {
	for _, f := range g.All {
		if f.isGiven() {
			names = append(names, f.Name)
		}
	}
	return names
}

// DefaultError is the default of --error.
const DefaultError = 1e-6

// Apply puts the settings into a network. If the command chooses a protocol, n.Protocol must be set already. In a
// sweep, point has the current value of each list flag, by Flag.Key.
func (g *Given) Apply(n *Network, point map[string]Value) {
	n.Load = Load{Count: 1, Node: 1}
	if n.Protocol != nil && n.Protocol.Info().Aggregates() {
		n.Error = DefaultError
	}

	for _, f := range g.All {
		if f.Row.Set == nil || f.Values == nil || !f.For.Has(g.Command) {
			continue
		}

		// f.Row.Set puts a value into the network, whereas f.Set would parse an argument.
		if !f.IsList() {
			f.Row.Set(n, f.Values[0])
		} else if v, ok := point[f.Key()]; ok {
			f.Row.Set(n, v)
		}
	}

	if n.Protocol != nil && !n.Protocol.Info().SpreadsMessages() {
		n.Load = Load{}
	}
	n.chooseEntropy()
}

// chooseEntropy decides whether the texts are random. Their content matters only if the nodes compress and the texts
// have a size (--size or --urgent-size). Such texts get the default entropy, unless --entropy is given. In all other
// cases, Load.Entropy becomes nil.
func (n *Network) chooseEntropy() {
	hasSizedTexts := n.Load.Size != 0 || n.Load.UrgentSize != 0
	if !n.Node.Compress || !hasSizedTexts {
		n.Load.Entropy = nil
	} else if n.Load.Entropy == nil {
		n.Load.Entropy = new(filler.DefaultEntropy)
	}
}

// Protocol returns the chosen protocol. It is for the commands that run real nodes, which take only one protocol and
// one membership. It also replaces the names and values in g.Params by their standard spellings.
func (g *Given) Protocol() (*gossip.Protocol, error) {
	for _, name := range []string{"protocol", "membership"} {
		if list := g.Text(name); strings.Contains(list, ",") {
			return nil, problem.Usagef("--%s %s: %v", name, list, g.Command.OneValueError())
		}
	}
	if _, err := catalog.ParseProtocol(g.Text("protocol")); err != nil {
		return nil, err
	}
	if name := g.Params.Repeated(); name != "" {
		return nil, problem.Usagef("--param: %s is given twice", name).WithHint("give each parameter once")
	}

	// Complete the names before checking err, because ErrorAsTyped needs the names that CompleteParamNames records.
	protocol, err := catalog.NewProtocolOver(g.Text("membership"), g.ProtocolName(), g.Params.Values())
	membership, _ := catalog.LookupMembership(g.Text("membership")) // if the membership is unknown, err says so
	g.CompleteParamNames(membership, g.ProtocolName())
	if err != nil {
		return nil, cmp.Or(g.refuseParamLists(), g.ErrorAsTyped(err))
	}

	declared := protocol.Params()
	for i, p := range g.Params { // the state file and the JSON output use one spelling of each choice
		choices := declared[param.Index(declared, p.Name)].Choices
		g.Params[i].Value = text.Respell(p.Value, choices)
	}

	if pairing := protocol.Pairing(); pairing != gossip.NoPairing {
		return nil, problem.Usagef("pairing=%s needs a central coordinator to pair the nodes, "+
			"and a real network has none", pairing).
			WithHint("omit the pairing parameter, or use gossip simulate --synchronous")
	}
	return protocol, nil
}

// refuseParamLists returns an error if a parameter has a list or a range.
func (g *Given) refuseParamLists() error {
	for _, p := range g.Params {
		if LooksLikeList(p.Value) {
			return problem.Usagef("--param %s=%s: %v", g.AsTyped(p.Name), p.Value, g.Command.OneValueError())
		}
	}
	return nil
}

// ProtocolName returns the name that Protocol passes to the catalog. The name is empty if only a membership is given,
// which then determines the protocol.
func (g *Given) ProtocolName() string {
	if g.IsGiven("membership") && !g.IsGiven("protocol") {
		return ""
	}
	return g.Text("protocol")
}

// DataSource returns the values of --data and --label.
func (g *Given) DataSource() datafile.Source {
	return datafile.Source{Path: g.Text("data"), Label: g.Text("label")}
}
