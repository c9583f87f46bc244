package state

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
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
