package trace

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/files/nodename"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// The versions of the format. Only a trace that needs the later version has it, so that earlier releases can read all
// other traces.
const (
	traceFormat     = "gossip-simulation-2"
	FormatWithJoins = "gossip-simulation-3" // the trace may have the records Absent and Joined
)

// maxHeaderNames is the most bytes that the names of the nodes may take in a header. The whole header must fit into the
// longest line that readers accept, and 1 MiB of that line is left for the other fields.
const maxHeaderNames = maxTraceLine - (1 << 20)

// Header is the first line of a trace.
type Header struct {
	Format   string             `json:"format"`
	Seed     uint64             `json:"seed"`
	NumNodes int                `json:"num_nodes"`
	Topology string             `json:"topology"`
	Values   map[string]float64 `json:"topology_params,omitempty"` // the parameters of the topology, sorted by name
	Path     string             `json:"topology_path,omitempty"`
	Protocol string             `json:"protocol"`
	Module   string             `json:"module,omitempty"` // only with a user's protocol, see version.Module
	Params   map[string]string  `json:"params"`

	File topology.FileOptions `json:"topology_file,omitzero"`

	Membership string `json:"membership,omitempty"` // "" for static
	Signed     bool   `json:"signed,omitempty"`
	Compress   bool   `json:"compress,omitempty"`

	Synchronous     bool   `json:"synchronous"`
	RoundNS         int64  `json:"round_ns,omitempty"`         // length of a round; only in synchronous runs
	ConnectionLimit int    `json:"connection_limit,omitempty"` // see settings.Rounds
	Hunt            int    `json:"hunt,omitempty"`
	Latency         string `json:"latency,omitempty"` // see link.Settings
	link.Texts
	PerLink   bool    `json:"latency_per_link,omitempty"`
	Loss      float64 `json:"loss,omitempty"`
	Duplicate float64 `json:"duplicate,omitempty"`
	Bandwidth int64   `json:"bandwidth,omitempty"`
	Datagrams bool    `json:"datagrams,omitempty"`
	ZoneSizes []int   `json:"zone_sizes,omitempty"`

	Links map[string]string `json:"links,omitempty"` // all other link settings, as their flags take them

	Messages int `json:"messages"` // the number of messages to publish
	Faults   int `json:"faults"`   // the number of changes that faults make

	Byzantine   []int  `json:"byzantine,omitempty"` // the nodes that misbehave at any time
	Topic       string `json:"topic,omitempty"`
	Subscribers []int  `json:"subscribers,omitempty"` // absent if all nodes subscribe

	Judged *Judged `json:"judged,omitempty"` // nil in the trace of a simulation

	nodename.Table // the names of the nodes; empty if they would take more than maxHeaderNames bytes
}

// NewHeader returns a header with the fields that describe the graph and the links. The caller sets the other fields.
func NewHeader(graph *topology.Graph, spec topology.Spec, network link.Settings) Header {
	h := Header{
		Format:   traceFormat,
		NumNodes: graph.Len(),
		Params:   make(map[string]string),

		Topology:  spec.Kind,
		Values:    spec.Values,
		Path:      spec.Path,
		File:      spec.File,
		ZoneSizes: spec.ZoneSizes,

		PerLink:   network.PerLink,
		Loss:      network.Loss,
		Duplicate: network.Duplicate,
		Bandwidth: network.Bandwidth,
		Datagrams: network.Datagrams,
		Texts:     network.Texts(),
	}
	if others := otherLinkSettings(network); len(others) > 0 {
		h.Links = param.ByName(others)
	}

	names := nodename.FromFile(graph.FileInfo())
	encoded, _ := json.Marshal(names) // encoding strings and integers cannot fail
	if len(encoded) <= maxHeaderNames {
		h.Table = names
	}
	return h
}

// otherLinkSettings returns the link settings that have no field of their own in a Header.
func otherLinkSettings(network link.Settings) []param.Setting {
	withField := settings.LinkTexts(link.Settings{
		Latency:    network.Latency,
		Between:    network.Between,
		Jitter:     network.Jitter,
		Processing: network.Processing,
		Uploads:    network.Uploads,
		Loss:       network.Loss,
		Duplicate:  network.Duplicate,
	})
	hasField := func(s param.Setting) bool { return slices.Contains(withField, s) }
	return slices.DeleteFunc(settings.LinkTexts(network), hasField)
}

// Uncounted returns the nodes that the metrics of messages leave out, ascending: the Byzantine ones, and those
// that do not subscribe.
func (h Header) Uncounted() []int { return Uncounted(h.NumNodes, h.Byzantine, h.Subscribers) }

// Uncounted returns the nodes from 1 to n that are Byzantine or do not subscribe, ascending. If subscribers is nil,
// all nodes subscribe.
func Uncounted(n int, byzantine, subscribers []int) (ids []int) {
	if subscribers == nil {
		sorted := slices.Sorted(slices.Values(byzantine))
		return slices.Compact(sorted)
	}

	isCounted := make([]bool, n+1) // by node ID
	for _, id := range subscribers {
		isCounted[id] = true
	}
	for _, id := range byzantine {
		isCounted[id] = false
	}

	for id := 1; id <= n; id++ {
		if !isCounted[id] {
			ids = append(ids, id)
		}
	}
	return ids
}

func (h Header) check() error {
	isUnknown := func(id int) bool { return id < 1 || id > h.NumNodes }
	switch {
	case h.Format != traceFormat && h.Format != FormatWithJoins:
		return fmt.Errorf("unsupported format %.40q; this program reads %s and %s",
			h.Format, traceFormat, FormatWithJoins)
	case h.NumNodes < 1 || h.NumNodes > gossip.MaxNodeID:
		return fmt.Errorf("num_nodes is %d, but must be from 1 to %d", h.NumNodes, gossip.MaxNodeID)
	case h.Topology == "" || h.Protocol == "":
		return errors.New("the topology or the protocol is missing")
	case h.RoundNS < 0, h.Synchronous != (h.RoundNS > 0):
		return errors.New("round_ns must be positive in a synchronous run, and absent otherwise")
	case h.Messages < 0 || h.Faults < 0:
		return errors.New("messages and faults cannot be negative")
	case slices.ContainsFunc(slices.Concat(h.Byzantine, h.Subscribers), isUnknown):
		return fmt.Errorf("byzantine and subscribers must list node IDs from 1 to %d", h.NumNodes)
	case h.Topic != "" && gossip.CheckTopic(h.Topic) != nil:
		return gossip.CheckTopic(h.Topic)
	case h.Judged != nil:
		return h.checkJudged()
	}
	return nil
}
