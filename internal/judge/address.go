package judge

import (
	"slices"
	"strconv"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/judge/service"
)

// address is a node, a client or a service, as named by the src or dest of a message.
type address struct {
	name  string
	kind  addressKind
	index int // the ID of a node, or an index in clients.all or service.Names
}

type addressKind uint8

const (
	nodeAddress addressKind = iota
	clientAddress
	serviceAddress
)

// prepareAddresses indexes the nodes, the clients and the services by name.
func (h *host) prepareAddresses() {
	h.addresses = make(map[string]address)
	add := func(a address) { h.addresses[a.name] = a }

	for _, n := range h.nodes {
		add(address{n.name, nodeAddress, n.id})
	}
	for i, c := range h.clients.all {
		add(address{c.name, clientAddress, i})
	}
	for i, name := range service.Names() {
		add(address{name, serviceAddress, i})
	}
}

func clientName(index int) string { return "c" + strconv.Itoa(index) }

// The forms of the names of nodes and clients. A node name is restricted so that it needs no quoting in JSON, in a
// fault or as a file name.
var (
	nodeNameForm   = lazyre.New(`^[A-Za-z]([-.]?\w){0,39}$`)
	clientNameForm = lazyre.New(`^c\d+$`)
)

// CheckNames returns an error if there are too many node names, or if one is malformed, reserved or repeated.
func CheckNames(names []string) error {
	const hint = "use names such as n1,n2,n3; --node-count takes a number of nodes"
	if len(names) > MaxNodes {
		return tooManyNodesError(len(names))
	}

	for i, name := range names {
		switch {
		case !nodeNameForm().MatchString(name):
			return problem.Usagef("%q cannot be the name of a node: it must be a letter, and then up to 39 letters "+
				"and digits", name).WithHint(hint)
		case clientNameForm().MatchString(name) || slices.Contains(service.Names(), name):
			return problem.Usagef("%q cannot be the name of a node, because a client or a service has it", name).
				WithHint(hint)
		case slices.Contains(names[:i], name):
			return problem.Usagef("two nodes have the name %q", name).WithHint(hint)
		}
	}
	return nil
}
