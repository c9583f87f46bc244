package state

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/crdt"
	"gossip/internal/real/client"
)

// This file recognizes commands on the shared state that were probably meant for nodes, such as "delete 5".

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

// nodeCommandForRead returns the command that the user may have meant by reading a key, or "".
func nodeCommandForRead(rec record.Network, key string) string {
	if id := nodeLike(rec, key); id != "" {
		return "gossip get-messages " + id
	}
	if isWordNode(key) || key == "peers" {
		return "gossip list-nodes"
	}
	if key == "messages" {
		return "gossip get-messages " + strconv.Itoa(rec.IDs()[0])
	}
	return ""
}

// nodeCommandForWrite returns the command that the user may have meant by a write whose key looks like a node, or "".
func nodeCommandForWrite(rec record.Network, w crdt.Write) string {
	id := nodeLike(rec, w.Key)
	if isWordNode(w.Key) {
		id = nodeLike(rec, w.Value)
	}

	switch {
	case w.Op == crdt.Add || w.Op == crdt.AddElement:
		return "gossip add-node"
	case w.Op == crdt.Set && !isWordNode(w.Key):
		return "gossip send-message " + id + " " + text.ShellArgument(w.Value)
	case w.Op != crdt.Set && id != "":
		return "gossip remove-node " + id
	}
	return ""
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
	c.Note("%q is a key of the shared state here, and not a node", w.Key)
	if command := nodeCommandForWrite(rec, w); command != "" {
		c.Inform("hint: if you meant a node:\nhint: %s", text.Printable(command))
	}
}
