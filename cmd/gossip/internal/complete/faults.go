package complete

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/lazyre"
	"gossip/internal/cluster"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
)

// Fault offers the words of an unquoted fault: a kind or a link setting, then nodes, and then keywords.
func Fault(c *running.Command, links *settings.Given) Func {
	return func(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return offerFaultKinds(links), nodesDirective
		}

		kind, err := fault.LookupKind(args[0])
		switch {
		case err != nil:
			return nil, nodesDirective
		case len(args) > 1:
			return offerFaultKeywords(kind, args), nodesDirective
		case strings.HasPrefix(kind.Synopsis, kind.Name+" PERCENT"):
			return nil, nodesDirective
		}

		listed := listBefore(word)
		return nodesExcept(c, strings.Split(listed, ","), listed), nodesDirective
	}
}

// offerFaultKinds offers the first words that gossip fault accepts.
func offerFaultKinds(links *settings.Given) (offers []cobra.Completion) {
	for _, kind := range fault.Kinds() {
		if kind.Name != fault.Join.Fault() {
			offers = append(offers, cobra.CompletionWithDesc(kind.Name, kind.Synopsis))
		}
	}
	for _, setting := range links.All {
		offers = append(offers, cobra.CompletionWithDesc(setting.Name, "for all links, such as "+setting.Example))
	}
	return offers
}

// offerFaultKeywords offers the keywords in the synopsis of a kind that are not typed yet, unless a value must follow.
func offerFaultKeywords(kind fault.Kind, typed []string) (offers []cobra.Completion) {
	for _, match := range synopsisKeyword().FindAllStringSubmatch(kind.Synopsis, -1) {
		keyword := match[1]
		if keyword == typed[len(typed)-1] {
			return nil
		}
		if !slices.Contains(typed, keyword) {
			offers = append(offers, keyword)
		}
	}
	return offers
}

// synopsisKeyword matches a keyword and the beginning of its value.
var synopsisKeyword = lazyre.New(`[ \[]([a-z]+) \w`)

// ActiveFaults offers all, and the names of the active faults that are not among the arguments yet.
func ActiveFaults(c *running.Command) Func {
	return func(_ *cobra.Command, args []string, _ string) (
		offers []cobra.Completion, _ cobra.ShellCompDirective) {
		if len(args) == 0 {
			all := cobra.CompletionWithDesc(cluster.AllFaults, "everything that gossip fault has done")
			offers = append(offers, all)
		}

		if network, err := c.Open(); err == nil {
			for _, f := range network.Record().Faults {
				if !slices.Contains(args, f.Name) {
					offers = append(offers, cobra.CompletionWithDesc(f.Name, f.Quoted()))
				}
			}
		}
		return offers, nodesDirective
	}
}
