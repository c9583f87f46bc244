package gossip

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gossip/internal/core/param"
	"gossip/protocol"
)

// Selection is a protocol and its membership, with the parameters that a user gave.
type Selection struct {
	Protocol   ProtocolInfo
	Membership MembershipInfo // the zero value means fixed peers

	// Params holds the values by parameter name. A parameter of the membership has its full name here; see
	// MembershipInfo.FullName. Unknown names are ignored.
	Params map[string]string

	// OtherKinds are the packet kinds of other protocols and memberships. A node ignores them instead of
	// refusing them, so nodes with different protocols can be peers.
	OtherKinds []*PacketKind
}

// Protocol is a Selection whose parameters are parsed and valid. Any number of nodes and goroutines can share
// it. Package catalog builds one from names.
type Protocol struct {
	selection Selection // the argument of NewProtocol, for WithoutQueues

	info       ProtocolInfo
	values     param.Values
	setup      protocol.Setup
	inner      InnerSetup
	peerChoice peerChoice
	linger     time.Duration

	membership       MembershipInfo
	membershipValues param.Values
	membershipSetup  MembershipSetup

	kinds []*PacketKind // see Kinds
}

// NewProtocol parses the parameters of a selection. Parameters that are not given have their defaults.
func NewProtocol(s Selection) (_ *Protocol, err error) {
	s.Params = maps.Clone(s.Params)
	p := &Protocol{selection: s, info: s.Protocol, membership: s.Membership}
	if p.membershipValues, err = s.Membership.parse(s.Params); err != nil {
		return nil, err
	}
	if p.membershipSetup, err = s.Membership.prepare(p.membershipValues); err != nil {
		return nil, err
	}

	owner := param.Owner{Kind: "protocol", Name: p.info.Name}
	declared := p.info.AllParams()
	if p.values, err = param.Parse(owner, declared, p.withFollowed(declared, s.Params)); err != nil {
		return nil, err
	}
	if p.setup, err = p.info.Prepare(p.values); err != nil {
		return nil, err
	}
	if p.info.PrepareInner != nil {
		p.inner = p.info.PrepareInner(p.values)
	}

	for _, setting := range p.values.Settings() {
		if choice, isListed := peerChoices[setting]; isListed {
			p.peerChoice = choice
			break
		}
	}
	if p.info.SpreadsMessages() {
		p.linger = p.values.Duration(lingerParam().Name)
	}

	// Of several kinds with the same verb, the first one counts.
	for _, kind := range slices.Concat(CoreKinds(), p.info.Packets, p.membership.Packets, s.OtherKinds) {
		if !slices.ContainsFunc(p.kinds, func(k *PacketKind) bool { return k.Verb == kind.Verb }) {
			p.kinds = append(p.kinds, kind)
		}
	}
	return p, nil
}

// withFollowed returns the given values of the protocol's declared parameters, plus defaults from the membership. A
// parameter of the protocol can follow a parameter of the membership (see param.Param.Follows), and then has the same
// value unless the user gave another.
func (p *Protocol) withFollowed(declared []param.Param, given map[string]string) map[string]string {
	all := make(map[string]string)
	for _, d := range declared {
		if value, isGiven := given[d.Name]; isGiven {
			all[d.Name] = value
		} else if followed := p.membershipValues.Text(d.Follows); followed != "" {
			all[d.Name] = followed
		}
	}
	return all
}

// WithoutQueues returns the protocol for a run in which no packets wait: 0 is the default of its parameters with
// ZeroWithoutQueues.
func (p *Protocol) WithoutQueues() (*Protocol, error) {
	params := make(map[string]string)
	for _, declared := range p.info.Params {
		if declared.ZeroWithoutQueues {
			params[declared.Name] = "0"
		}
	}
	if len(params) == 0 {
		return p, nil
	}

	maps.Copy(params, p.selection.Params)
	s := p.selection
	s.Params = params
	return NewProtocol(s)
}

// Info returns the description of the protocol.
func (p *Protocol) Info() ProtocolInfo { return p.info }

// Membership returns the description of the membership.
func (p *Protocol) Membership() MembershipInfo { return p.membership }

// HasUsersCode reports whether a user has added the protocol or the membership.
func (p *Protocol) HasUsersCode() bool { return p.info.IsAdded || p.membership.IsAdded }

// Params returns the parameters of the protocol, and then those of the membership with their full names.
func (p *Protocol) Params() []param.Param {
	return append(p.info.AllParams(), p.membership.FullParams()...)
}

// Settings returns the values of the Params that apply, in the same order.
func (p *Protocol) Settings() []param.Setting {
	return append(p.values.Settings(), p.membershipValues.Settings()...)
}

// Setting returns the value of one of the Settings, or "" if there is none with this name.
func (p *Protocol) Setting(name string) string {
	return cmp.Or(p.values.Text(name), p.membershipValues.Text(name))
}

// IsLaterParam reports whether a parameter was added after the release of its protocol or membership. Results list such
// a parameter in its place only if it is given, because its column would move those that follow it.
func (p *Protocol) IsLaterParam(name string) bool {
	isOfMembership := func(short string) bool { return p.membership.FullName(short) == name }
	return slices.Contains(p.info.LaterParams, name) || slices.ContainsFunc(p.membership.LaterParams, isOfMembership)
}

// Adaptations returns the parameters whose value was changed from the given value or from the default.
func (p *Protocol) Adaptations() []param.Adaptation {
	return slices.Concat(p.values.Adaptations(), p.membershipValues.Adaptations())
}

// Metrics returns the metrics of the protocol and of the membership.
func (p *Protocol) Metrics() []Metric { return slices.Concat(p.info.Metrics, p.membership.Metrics) }

// Kinds returns the packet kinds that a node accepts, one for each verb. Those of its own protocol and membership
// take precedence over Selection.OtherKinds. The caller must not change the list.
func (p *Protocol) Kinds() []*PacketKind { return p.kinds }

// Interval returns the time between two cycles of a node, and whether the protocol has cycles.
func (p *Protocol) Interval() (time.Duration, bool) { return p.setup.Interval, p.setup.Interval > 0 }

// RoundLength returns the virtual time of a round: the interval of the protocol, or a second.
func (p *Protocol) RoundLength() time.Duration {
	if interval, ok := p.Interval(); ok {
		return interval
	}
	return time.Second
}

// MaxInterval returns the longest time between two cycles of a node.
func (p *Protocol) MaxInterval() time.Duration {
	return max(p.setup.Interval, p.values.DurationOrZero("max_interval"), p.inner.SlowRepair)
}

// Settle returns the time that the protocol needs after Start before it is ready for messages; 0 if it needs none.
func (p *Protocol) Settle() time.Duration { return p.setup.Settle }

// Endless reports whether nodes keep sending when all of them have every message.
func (p *Protocol) Endless() bool { return p.setup.Endless }

// EndsWhenInactive reports whether the nodes are done once none is Active, although their timers may go on.
func (p *Protocol) EndsWhenInactive() bool {
	_, hasCycles := p.Interval()
	return (hasCycles || p.Info().Waits) && !p.Endless()
}

// GivesUpAfter returns how long nodes try to repair a loss; 0 if they have no such limit.
func (p *Protocol) GivesUpAfter() time.Duration { return p.setup.GivesUpAfter }

// FinishesMessages reports whether nodes are known to stop sending and offering each message, so that its cost is
// finite. Node.HasUnfinishedMessages says when they have stopped.
func (p *Protocol) FinishesMessages() bool {
	return !p.Endless() || p.GivesUpAfter() > 0 || p.inner.StopsRetransmitting
}

// FinishTimeout returns how long a driver waits for unfinished messages while no copy travels. A node may never finish
// a message if it gets no feedback, or has no peer.
func (p *Protocol) FinishTimeout() time.Duration {
	const rounds = 64
	return max(rounds*p.RoundLength(), p.GivesUpAfter())
}

// RepairsSlowly reports whether InnerSetup.SlowRepair is set.
func (p *Protocol) RepairsSlowly() bool { return p.inner.SlowRepair > 0 }

// AlignedPeriod returns InnerSetup.AlignedPeriod.
func (p *Protocol) AlignedPeriod() time.Duration { return p.inner.AlignedPeriod }

// ParamNotes returns the warnings of the protocol and the membership about parameter values that the real systems
// would refuse.
func (p *Protocol) ParamNotes() []string {
	notes := []string{p.setup.Note, p.membershipSetup.ParamNote}
	return slices.DeleteFunc(notes, func(note string) bool { return note == "" })
}

// Notes returns what the user should know about a run, see Extension.Notes and MembershipInfo.Notes. A run without
// messages has no notes about its protocol.
func (p *Protocol) Notes(w Workload) (notes []string) {
	w.HasLargePackets = p.membershipSetup.HasLargePackets
	if p.info.Notes != nil && w.Messages > 0 {
		for _, note := range p.info.Notes(p.values, w) {
			notes = append(notes, "with protocol "+p.info.Name+", "+note)
		}
	}

	if m := p.membership; m.Notes != nil {
		for _, note := range m.Notes(p.membershipValues.Under(m.prefix()), w) {
			notes = append(notes, "with membership "+m.Name+", "+note)
		}
	}
	return notes
}

// ClassSkew returns InnerSetup.ClassSkew.
func (p *Protocol) ClassSkew() float64 { return p.inner.ClassSkew }

// Pairing returns how the driver has to pair the nodes.
func (p *Protocol) Pairing() Pairing { return p.inner.Pairing }

// ContactsPeers reports whether nodes choose peers and contact them, see ArenaConfig.AcceptsContact.
func (p *Protocol) ContactsPeers() bool {
	return p.info.Periodic && p.Pairing() == NoPairing && !p.inner.NoContacts
}

// Linger returns how long packets may wait to be sent in one batch; 0 if each is sent at once.
func (p *Protocol) Linger() time.Duration { return p.linger }

// HasMembership reports whether nodes find their peers themselves.
func (p *Protocol) HasMembership() bool { return p.membershipSetup.New != nil }

// StandingLinks reports whether the driver keeps a link to each peer, see MembershipSetup.StandingLinks.
func (p *Protocol) StandingLinks() bool { return p.membershipSetup.StandingLinks }

// CatchesUpOnNewLinks reports whether nodes fetch the messages that they have missed as soon as a link is opened again.
func (p *Protocol) CatchesUpOnNewLinks() bool {
	keepsLinks := !p.HasMembership() || p.StandingLinks()
	return p.info.Reliable && keepsLinks
}

// HasOverlay reports whether a membership chooses only some of the nodes as peers. Either each node knows only some
// nodes, or it knows all of them but keeps standing links to a few.
func (p *Protocol) HasOverlay() bool {
	return p.HasMembership() && (p.StandingLinks() || !p.membership.FullView)
}

// Period returns the time between two cycles of the membership; 0 if there is no membership.
func (p *Protocol) Period() time.Duration { return p.membershipSetup.Period }

// SettlePeriods returns the length of the membership's warm-up in a simulation, as a number of periods.
func (p *Protocol) SettlePeriods() int {
	const usual = 10
	return cmp.Or(p.membershipSetup.SettlePeriods, usual)
}

// CanSampleWarmUp reports whether the membership is a WarmUpSampler, and a network has enough nodes to use that.
func (p *Protocol) CanSampleWarmUp(nodes int) bool {
	least := p.membershipSetup.SampledFrom
	return least > 0 && nodes >= least
}

// DependsOnWarmup reports whether the membership keeps statistics that need time to converge, such as the mean time
// between two heartbeats.
func (p *Protocol) DependsOnWarmup() bool {
	return p.membershipSetup.SettlePeriods > 0 && !p.membership.IsAdded
}

// LongestDetection calls MembershipSetup.LongestDetection, or returns 0 if that function is nil.
func (p *Protocol) LongestDetection(nodes int) (periods float64) {
	if longest := p.membershipSetup.LongestDetection; longest != nil {
		return longest(nodes)
	}
	return 0
}

// PairCost returns what a simulation with a membership costs for each ordered pair of nodes: the memory, and the
// computing time per period. The memory includes the packets in flight, and so grows with their latency.
func (p *Protocol) PairCost(latency time.Duration) (bytes float64, perPeriod time.Duration) {
	s := &p.membershipSetup
	inFlight := float64(s.PairBytesSent) * float64(latency) / float64(s.Period)
	return float64(s.PairBytes) + inFlight, s.PairTime
}

// ListExchanges returns MembershipSetup.ListExchanges.
func (p *Protocol) ListExchanges() int { return p.membershipSetup.ListExchanges }

// TCPTimeout calls MembershipSetup.TCPTimeout, or returns 0 if that function is nil.
func (p *Protocol) TCPTimeout(kind *PacketKind) time.Duration {
	if timeout := p.membershipSetup.TCPTimeout; timeout != nil {
		return timeout(kind)
	}
	return 0
}

// SystemSize calls MembershipSetup.SystemSize. If that function is nil, it returns ownSize, the size of the packet
// in our wire format, plus the UDP or TCP headers.
func (p *Protocol) SystemSize(packet *Packet, ownSize, nodes int) int {
	switch {
	case p.membershipSetup.SystemSize != nil:
		return p.membershipSetup.SystemSize(packet, nodes)
	case packet.Datagram():
		return ownSize + UDPHeaders
	}
	return ownSize + TCPHeaders
}
