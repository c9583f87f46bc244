package form

import (
	"cmp"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
)

// paramPrefix begins the name of the control of a parameter.
const paramPrefix = "param."

// mainParams is how many parameters are shown without a request for more.
const mainParams = 2

// paramControls returns the controls of the parameters that apply. Their labels lack the prefix.
func (d describer) paramControls(params []param.Param, prefix string) (main, more []Control) {
	current := param.ByName(d.setup.Protocol.Settings())
	for _, p := range params {
		value, applies := current[p.Name]
		if !applies {
			continue
		}
		c := d.paramControl(p, value)
		c.Label = cmp.Or(p.Label, paramTitle(strings.TrimPrefix(p.Name, prefix)))
		if len(c.Options) < 2 {
			continue
		}
		isDetail := p.Minor || c.Kind == Switch || p.Unit == "percent" || p.Unit == "bytes" // jitters and limits
		if isDetail || len(main) == mainParams {
			more = append(more, c)
		} else {
			main = append(main, c)
		}
	}
	return main, more
}

func (d describer) paramControl(p param.Param, value string) Control {
	number, _ := p.Parse(value)
	c := Control{Name: paramPrefix + p.Name, Kind: Slider, Value: p.Format(number), Detail: p.Name + ": " + p.Doc}
	lead, _, _ := strings.Cut(p.Doc, "; ")
	switch p.Type {
	case param.Boolean:
		c.Kind = Switch
	case param.Choice:
		c.Kind = Menu
	}
	for _, v := range paramValues(p, number) {
		if v == number || d.accepts(p, v) {
			c.Options = append(c.Options, Option{Value: p.Format(v), Label: paramLabel(p, v), Doc: choiceDoc(p, v)})
		}
	}
	if doc := c.current().Doc; strings.Contains(doc, " ") { // one word, such as "both", needs the other choices
		subject, _, _ := strings.Cut(lead, ": ")
		lead = subject + ": " + doc
	}
	c.Doc = sentence(lead)
	return c
}

// paramTitle writes a name as words. A name of one letter is a symbol of a paper, and keeps its case.
func paramTitle(name string) string {
	if first, _, _ := strings.Cut(name, "_"); len(first) == 1 {
		return name
	}
	return text.Capitalized(strings.ReplaceAll(name, "_", " "))
}

// choiceDoc returns what the text of a parameter says of a choice, as in "push (send the rumors)", or "".
func choiceDoc(p param.Param, v int64) string {
	if p.Type != param.Choice {
		return ""
	}
	match := regexp.MustCompile(`\b` + regexp.QuoteMeta(p.Format(v)) + ` \(([^()]*)\)`).FindStringSubmatch(p.Doc)
	if match == nil {
		return ""
	}
	return match[1]
}

// accepts reports whether a parameter would keep this value, beside the others that were given.
func (d describer) accepts(p param.Param, v int64) bool {
	changed := withParam(d.settings, p.Name, p.Format(v))
	protocol, err := protocolFor(changed, givenParams(changed))
	if err != nil || protocol.Pairing() != d.setup.Protocol.Pairing() {
		return false
	}
	kept, _ := p.Parse(param.ByName(protocol.Settings())[p.Name])
	return kept == v && !(d.setup.Rounds.Synchronous && p.InRounds == param.AlwaysZero)
}

// protocolFor builds the protocol of the first run with some parameters, and those of its preset.
func protocolFor(settings url.Values, given map[string]string) (*gossip.Protocol, error) {
	membership, protocol := membershipOf(settings), protocolOf(settings)
	use := scenario.PresetUse{Preset: presetOf(settings)}
	return catalog.NewProtocolOver(membership, protocol, use.AddParams(membership, protocol, given))
}

// givenParams returns the parameters of the first run by their full names.
func givenParams(settings url.Values) map[string]string {
	membership, _ := catalog.LookupMembership(membershipOf(settings))
	given := make(map[string]string)
	for _, text := range settings["param"] {
		name, value, _ := strings.Cut(text, "=")
		given[catalog.FullParamName(membership, protocolOf(settings), name)] = value
	}
	return given
}

func withParams(settings url.Values, given map[string]string) url.Values {
	var texts []string
	for _, name := range slices.Sorted(maps.Keys(given)) {
		texts = append(texts, name+"="+given[name])
	}
	return with(settings, "param", texts...)
}

// withParam sets a parameter of the first run, and removes those that need another value of it. It leaves the
// parameter out if it has the value anyway.
func withParam(settings url.Values, name, value string) url.Values {
	given := givenParams(settings)
	for _, p := range declaredParams(settings) {
		if p.Needs.Name == name && p.Needs.Value != value {
			delete(given, p.Name)
		}
	}
	delete(given, name)
	if protocol, err := protocolFor(settings, given); err != nil || param.ByName(protocol.Settings())[name] != value {
		given[name] = value
	}
	return withParams(settings, given)
}

// declaredParams returns the parameters of the protocol and of the membership of the first run.
func declaredParams(settings url.Values) []param.Param {
	protocol, _ := catalog.LookupProtocol(protocolOf(settings))
	membership, _ := catalog.LookupMembership(membershipOf(settings))
	return append(protocol.AllParams(), membership.FullParams()...)
}

// withParamsOf keeps only the parameters among some declared ones.
func withParamsOf(settings url.Values, declared []param.Param) url.Values {
	given := givenParams(settings)
	maps.DeleteFunc(given, func(name, _ string) bool { return !param.Has(declared, name) })
	return withParams(settings, given)
}
