package declare

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/protocol"
)

// AddedMembership returns the catalog row of a user's membership. The error names the membership and the mistake in its
// declaration.
func AddedMembership(p protocol.Protocol) (row gossip.MembershipInfo, err error) {
	asProtocol, rowErr := newRow(withDefaultTexts(p), gossip.Extension{})
	if err := cmp.Or(rowErr, checkMembership(p)); err != nil {
		return row, fmt.Errorf("membership %q: %w", p.Name, err)
	}

	for _, kind := range asProtocol.Packets {
		kind.Content = gossip.MembersContent
		if body := kind.Declared.Body; body != nil {
			kind.AppendIDs = newAppendIDs(reflect.TypeOf(body))
			kind.Parse = memberParser(p.Name, kind.Parse)
			kind.Encode = memberEncoder(p.Name, kind)
		}
	}
	row = gossip.MembershipInfo{
		Name:    p.Name,
		Summary: asProtocol.Summary,
		Doc:     asProtocol.Doc,
		Source:  asProtocol.Source,
		Params:  asProtocol.Params,
		Packets: asProtocol.Packets,
		Metrics: asProtocol.Metrics,
		Prepare: prepareMembership(asProtocol),
		IsAdded: true,
	}

	// Try the membership with its default parameters. This calls the user's DefaultFrom functions, which may panic.
	defer reportPanicOfMembership(p.Name, &err)
	_, err = row.Setup(nil)
	return row, err
}

// checkMembership refuses the parts of a declaration that mean nothing for a membership.
func checkMembership(p protocol.Protocol) error {
	unused := setFields(p,
		"Name", "Summary", "Doc", "Source", "Params", "Kinds", "Metrics", "New", "Prepare", "Periodic")
	if unused != nil {
		return fmt.Errorf("a membership spreads no messages, so it cannot set %s", text.And(unused))
	}

	isContactParam := func(d protocol.Param) bool { return reflect.DeepEqual(d, protocol.ContactParam()) }
	if slices.ContainsFunc(p.Params, isContactParam) {
		return errors.New("a membership draws its contacts uniformly, so it cannot declare ContactParam")
	}

	for _, kind := range p.Kinds {
		if kind == nil { // newRow reports that
			continue
		}
		if unused := setFields(*kind, "Name", "Body", "Urgent", "Verb", "Label"); unused != nil {
			return fmt.Errorf("kind %q: the packets of a membership are not about messages, so it cannot set %s",
				kind.Name, text.And(unused))
		}
	}
	return nil
}

// setFields returns the names of the fields of a struct that are set, other than the allowed ones. So a field that the
// struct gains later is refused until memberships support it.
func setFields(declaration any, allowed ...string) (names []string) {
	v := reflect.ValueOf(declaration)
	for i := range v.NumField() {
		name := v.Type().Field(i).Name
		if !v.Field(i).IsZero() && !slices.Contains(allowed, name) {
			names = append(names, name)
		}
	}
	return names
}

// prepareMembership returns the Prepare function of a user's membership. That function checks the Setup, turns a panic
// into an error, and names the membership in its errors.
func prepareMembership(row gossip.ProtocolInfo) func(param.Values) (gossip.MembershipSetup, error) {
	return func(v param.Values) (_ gossip.MembershipSetup, err error) {
		defer reportPanicOfMembership(row.Name, &err)

		setup, err := row.Prepare(v)
		if err == nil {
			err = cmp.Or(checkViewerSetup(setup), checkSetup(row.Protocol, setup))
		}
		if err != nil {
			text := fmt.Sprintf("membership %s: %v", row.Name, err)
			return gossip.MembershipSetup{}, &param.Error{Text: text, Advice: problem.HintOf(err)}
		}

		shared := &sharedByMembers{name: row.Name, kinds: row.Packets, isPeriodic: row.Periodic, newBehavior: setup.New}
		_, describes := setup.New().(protocol.Describer)
		period := cmp.Or(setup.Interval, v.DurationOrZero("interval"), time.Second)
		return gossip.MembershipSetup{
			New:            shared.newMember,
			Period:         period,
			StandingLinks:  !row.Periodic,
			SettlePeriods:  int((setup.Settle + period - 1) / period), // rounded up
			ParamNote:      setup.Note,
			DescribesNodes: describes,
		}, nil
	}
}

// checkViewerSetup refuses the parts of a Setup and of its Behavior that mean nothing for a membership.
func checkViewerSetup(setup protocol.Setup) error {
	if unused := setFields(setup, "New", "Interval", "Settle", "Note"); unused != nil {
		return fmt.Errorf("a membership spreads no messages, so its Setup cannot set %s", text.And(unused))
	}
	if setup.New == nil { // checkSetup reports that
		return nil
	}

	behavior := setup.New()
	switch behavior.(type) {
	case protocol.Previewer, protocol.Splitter, protocol.Settler:
		return fmt.Errorf("%T is a Previewer, a Splitter or a Settler, which only a protocol can be", behavior)
	case protocol.Viewer, nil: // checkSetup reports nil
		return nil
	default:
		return fmt.Errorf("%T must implement protocol.Viewer, with the method View() []protocol.NodeID", behavior)
	}
}

// reportPanicOfMembership is like reportPanic.
func reportPanicOfMembership(name string, err *error) {
	if cause := recover(); cause != nil {
		*err = blame.PanicOfMembership(name, cause)
	}
}
