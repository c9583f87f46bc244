package state

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/crdt"
	"gossip/internal/real/client"
)

// This file recognizes commands on the shared state that were probably meant for nodes, such as "delete 5".

// meantNode is the purpose of the commands that are offered instead.
const meantNode = "if you meant a node"

func isWordNode(key string) bool {
	return slices.Contains([]string{"node", "nodes"}, strings.ToLower(key))
}

// nodeLike returns the ID of the network's node that a word looks like, or "" if there is none.
func nodeLike(rec record.Network, word string) string {
	id, err := text.ParseNode(word)
	if err != nil || !slices.Contains(rec.IDs(), id) {
		return ""
	}
	return strconv.Itoa(id)
}

// nodeCommandForRead returns the words of the command that the user may have meant by reading a key, or nil.
func nodeCommandForRead(rec record.Network, key string) []string {
	if id := nodeLike(rec, key); id != "" {
		return []string{"get-messages", id}
	}
	if isWordNode(key) || key == "peers" {
		return []string{"list-nodes"}
	}
	if key == "messages" {
		return []string{"get-messages", strconv.Itoa(rec.IDs()[0])}
	}
	return nil
}

// nodeCommandForWrite returns the command that the user may have meant by a write whose key looks like a node, or nil.
func nodeCommandForWrite(rec record.Network, w crdt.Write) *problem.Command {
	id := nodeLike(rec, w.Key)
	if isWordNode(w.Key) {
		id = nodeLike(rec, w.Value)
	}

	switch {
	case w.Op == crdt.Add || w.Op == crdt.AddElement:
		return new(problem.NewCommand(meantNode, "add-node"))
	case w.Op == crdt.Set && !isWordNode(w.Key):
		return new(problem.NewCommand(meantNode, "send-message", id).WithText(w.Value))
	case w.Op != crdt.Set && id != "":
		return new(problem.NewCommand(meantNode, "remove-node", id))
	}
	return nil
}

// mayMeanNode reports whether a key is the word node, or else is the ID of a node and has no value at the asked node.
func mayMeanNode(ctx context.Context, network *cluster.Network, asked int, key string) bool {
	if nodeLike(network.Record(), key) == "" {
		return isWordNode(key)
	}

	reply, err := fetchValues(ctx, network, asked, key)
	if err != nil {
		return false
	}
	defer reply.Close()

	hasValue := false
	err = reply.EachValue(ctx, func(client.Value) { hasValue = true })
	return err == nil && !hasValue
}

// noteKeyIsNoNode says that a write has acted on a key, and names the command for nodes.
func noteKeyIsNoNode(c *running.Command, rec record.Network, w crdt.Write) {
	n := note.Newf("%q is a key of the shared state here, and not a node", w.Key)
	n.Command = nodeCommandForWrite(rec, w)
	c.PrintNote(n)
}
