package ui

import (
	"context"
	"net/http"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
)

// inspectedNode has what list-peers and get-messages print for a node. The newest messages come first.
type inspectedNode struct {
	Peers []listedPeer `json:"peers"`
	messagePage
}

type listedPeer struct {
	ID   int    `json:"id"`
	Text string `json:"text"`
}

type listedPath struct {
	IDs  []int  `json:"ids"`
	Text string `json:"text"`
}

// inspectNode asks one node for its peers and for a page of its messages. It marks no message as read.
func (o Options) inspectNode(r *http.Request) (inspectedNode, error) {
	var request struct {
		Node int `json:"node"`
		pageRequest
	}
	if err := readRequest(r, &request, `"node" and "skip"`); err != nil {
		return inspectedNode{}, err
	}
	if err := request.check(); err != nil {
		return inspectedNode{}, err
	}
	return o.askNode(r.Context(), request.Node, request.Skip), nil
}

func (o Options) askNode(ctx context.Context, id, skip int) inspectedNode {
	failed := func(err error) inspectedNode {
		return inspectedNode{Peers: []listedPeer{}, messagePage: o.newMessagePage(record.Network{}, nil, skip, 0, err)}
	}

	network, err := o.StateDir.Open(o.Network)
	if err != nil {
		return failed(err)
	}
	rec := network.Record()
	names := textPage(rec)

	tree, err := observe.Peers(ctx, network, id, 1)
	if err != nil {
		return failed(err)
	}
	node := inspectedNode{Peers: []listedPeer{}}
	for _, peer := range tree.Peers {
		node.Peers = append(node.Peers, listedPeer{ID: peer.ID, Text: tree.PeerText(names, peer)})
	}

	messages, total, err := observe.HeldBy(ctx, network, id, observe.Range{Skip: skip, Count: pageSize})
	node.messagePage = o.newMessagePage(rec, messages, skip, total, err)
	for i, m := range messages {
		node.Messages[i].Paths = listPaths(names, m.Arrivals)
	}
	return node
}

func listPaths(names text.Page, arrivals []wire.Arrival) (paths []listedPath) {
	for _, a := range arrivals {
		lines := observe.PathLines(names, a.Path)
		paths = append(paths, listedPath{IDs: a.Path, Text: strings.Join(lines, "\n")})
	}
	return paths
}
