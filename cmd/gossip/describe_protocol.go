package main

import (
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/gossip"
	"gossip/internal/human"
)

type protocolResult struct {
	gossip.ProtocolInfo
	Params []paramResult `json:"params"`
}

type protocolList []protocolResult

// paramResult is a parameter of a protocol. Values are written as --param takes them.
type paramResult struct {
	Name    string           `json:"name"`
	Type    gossip.ParamType `json:"type"`
	Unit    string           `json:"unit,omitempty"`
	Min     string           `json:"min,omitempty"`
	Max     string           `json:"max,omitempty"`
	ZeroOff bool             `json:"zero_is_off,omitempty"` // 0 is allowed, even below min
	Bounds  string           `json:"bounds"`
	Choices []string         `json:"choices,omitempty"`
	Default string           `json:"default"`
	Doc     string           `json:"doc"`
	Source  string           `json:"source"` // of the default
}

func newDescribeProtocolCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:        "describe-protocol [NAME]",
		Short:      "Explain the protocols and their parameters",
		SuggestFor: []string{"protocol"},
		Long: `
List the protocols, or explain one: its rule and where that was published, what it promises, and its
parameters with their bounds and defaults. start-network and simulate take them as --protocol NAME --param
NAME=VALUE.

All protocols that spread messages bring each message to every living node that can be reached, except
rumor, which is probabilistic by nature. pushsum and averaging spread no messages: they compute the mean
of a value at each node.

` + exitStatus(),
		Example: `  gossip describe-protocol
  gossip describe-protocol rumor
  gossip describe-protocol plumtree -o json`,
		Args: wants("[the name of a protocol]"),
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				var list protocolList
				for _, info := range gossip.Protocols() {
					list = append(list, newProtocolResult(info))
				}
				return c.print(list)
			}
			info, err := human.LookupProtocol(args[0])
			if err != nil {
				return err
			}
			return c.print(newProtocolResult(info))
		},
		ValidArgsFunction: completeFirst(completeProtocols),
	}
}

func (l protocolList) WriteText(p human.Page) error {
	var t human.Table
	t.Row("PROTOCOL", "REACHES", "RULE")
	for _, protocol := range l {
		reaches := "every node"
		switch {
		case protocol.Aggregates:
			reaches = "-"
		case !protocol.GuaranteesDelivery:
			reaches = "most nodes"
		}
		t.Row(protocol.Name, reaches, protocol.Summary)
	}
	return t.Write(p)
}

func (r protocolResult) WriteText(p human.Page) error {
	writeParagraphs(p, r.Name+": "+r.Summary, r.Doc)
	var head human.Table
	head.Row("source", r.Source)
	head.Row("promise", promise(r.ProtocolInfo))
	head.Write(p)
	return writeParams(p, r.Params)
}

func writeParagraphs(p human.Page, texts ...string) {
	for _, text := range texts {
		p.Printf("%s\n\n", strings.Join(human.Wrap(text, human.Width), "\n"))
	}
}

// writeParams writes a table of parameters. Their meaning and the sources of their defaults stand below it,
// because they are too long for a column.
func writeParams(p human.Page, params []paramResult) error {
	if len(params) == 0 {
		p.Printf("\nIt has no parameters.\n")
		return nil
	}
	p.Printf("\n")
	var t human.Table
	t.Row("PARAMETER", "TYPE", "DEFAULT", "BOUNDS")
	for _, param := range params {
		kind := string(param.Type)
		if param.Unit != "" {
			kind += " (" + param.Unit + ")"
		}
		t.Row(param.Name, kind, param.Default, param.Bounds)
	}
	t.Write(p)
	for _, param := range params {
		p.Printf("\n%s\n", param.Name)
		p.Paragraph(param.Doc)
		p.Paragraph("default " + param.Default + ": " + param.Source)
	}
	return nil
}

// promise says which nodes get a message.
func promise(info gossip.ProtocolInfo) string {
	switch {
	case info.Aggregates:
		return "no messages are spread; all estimates approach one number, which is right if nothing is lost"
	case info.GuaranteesDelivery:
		return "every living node gets every accepted message, once the living nodes are connected"
	}
	return "none: " + info.Name + " alone is probabilistic by nature, and a message may miss nodes"
}

func newProtocolResult(info gossip.ProtocolInfo) protocolResult {
	return protocolResult{info, newParamResults(info.Params)}
}

func newParamResults(params []gossip.Param) []paramResult {
	r := make([]paramResult, len(params))
	for i, p := range params {
		r[i] = paramResult{Name: p.Name, Type: p.Type, Unit: p.Unit, Bounds: p.Bounds(),
			Choices: p.Choices, ZeroOff: p.Optional, Default: p.Default, Doc: p.Doc, Source: p.Source}
		if p.Type == gossip.Duration || p.Type == gossip.Integer {
			r[i].Min, r[i].Max = p.Format(p.Min), p.Format(p.Max)
		}
	}
	return r
}
