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
	All     []*Flag // in the order of the table
	Params  flags.Params

	rows       []*Row            // all known settings, including those that the command does not have
	typedNames map[string]string // the names of the parameters as the user typed them, by their full names
}

// Bind declares a flag for each row that a command supports. The rows in more extend the table. The commands of
// AllDrivers also get each other's rows as hidden flags, so that CheckCommand can say where they apply. A flag that
// the command has declared already keeps its own meaning.
func Bind(fs *pflag.FlagSet, c Command, more ...Row) *Given {
	g := &Given{Command: c, FlagSet: fs, typedNames: make(map[string]string)}
	g.rows = slices.Clip(table())
	for i := range more {
		g.rows = append(g.rows, &more[i])
	}
	for _, section := range Sections() {
		for _, row := range g.rows {
			isBound := row.For.Has(c) || AllDrivers.Has(c) && AllDrivers.Has(row.For)
			if row.Section == section && isBound && fs.Lookup(row.Name) == nil {
				g.All = append(g.All, g.declare(row))
			}
		}
	}
	return g
}

func (g *Given) declare(row *Row) *Flag {
	f := &Flag{Row: row.in(g.Command), command: g.Command}
	if f.Name == paramFlag {
		f.Var = &g.Params
	}
	if f.Default != "" {
		f.Values, _ = f.parse(f.Default) // a test checks the defaults
	}
	f.declared = g.FlagSet.VarPF(cmp.Or[pflag.Value](f.Var, f), f.Name, f.Short, f.Help)
	f.declared.Hidden = !f.For.Has(g.Command)
	f.declared.Annotations = map[string][]string{sectionAnnotation: {string(f.Section)}}
	if f.Everyday.Has(g.Command) {
		MarkEveryday(g.FlagSet, f.Name)
	}
	if f.isSwitch() {
		f.declared.NoOptDefVal = "true"
	}
	if f.Neutral != "" && f.Default == "" && !f.IsList() && !strings.Contains(f.Help, "(default") {
		f.declared.DefValue = f.Neutral
	}
	return f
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

// IsGiven reports whether a flag, the scenario file or the preset has a value for a setting. Unlike Text, it accepts
// any name, because some callers take the name from a file.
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

// IsOn reports whether a switch is true.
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

// Apply puts the settings into a network that has its protocol, if it needs one. In a sweep, point has the value
// of each list by its key.
func (g *Given) Apply(n *Network, point map[string]Value) {
	n.Load = Load{Count: 1, Node: 1}
	if n.Protocol != nil && n.Protocol.Info().Aggregates() {
		n.Error = 1e-6
	}
	for _, f := range g.All {
		if f.Row.Set == nil || f.Values == nil || !f.For.Has(g.Command) {
			continue
		}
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

// chooseEntropy makes the texts of --size and --urgent-size random if the nodes compress them, and only then.
func (n *Network) chooseEntropy() {
	if !n.Node.Compress || n.Load.Size == 0 && n.Load.UrgentSize == 0 {
		n.Load.Entropy = nil
	} else if n.Load.Entropy == nil {
		n.Load.Entropy = new(filler.DefaultEntropy)
	}
}

// Protocol returns the one protocol of real nodes. It gives the parameters their full names.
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
	protocol, err := catalog.NewProtocolOver(g.Text("membership"), g.ProtocolName(), g.Params.Values())
	membership, _ := catalog.LookupMembership(g.Text("membership")) // err has an unknown one
	g.CompleteParamNames(membership, g.ProtocolName())
	if err != nil {
		return nil, g.ErrorAsTyped(err)
	}
	declared := protocol.Params()
	for i, p := range g.Params { // the state file and JSON have one spelling of each choice
		g.Params[i].Value = text.Respell(p.Value, declared[param.Index(declared, p.Name)].Choices)
	}
	if pairing := protocol.Pairing(); pairing != gossip.NoPairing {
		return nil, problem.Usagef("pairing=%s needs a central coordinator to pair the nodes, "+
			"and a real network has none", pairing).
			WithHint("omit the pairing parameter, or use gossip simulate --synchronous")
	}
	return protocol, nil
}

// ProtocolName returns the name that Protocol passes to the catalog. It is empty if the membership chooses.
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
