package declare

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

func newKinds(declared []*protocol.Kind) (kinds []*gossip.PacketKind, _ error) {
	for _, d := range declared {
		if d == nil {
			return nil, errors.New("its Kinds have a nil entry")
		}
		kind, err := newKind(d)
		if err = cmp.Or(CheckKind(kind, kinds), err); err != nil {
			return nil, fmt.Errorf("kind %q: %w", d.Name, err)
		}
		kinds = append(kinds, kind)
	}
	return kinds, nil
}

func newKind(d *protocol.Kind) (kind *gossip.PacketKind, err error) {
	kind = &gossip.PacketKind{Declared: d, Name: d.Name, Verb: d.Verb, Term: d.Label, Role: d.Role, Urgent: d.Urgent}
	if d.Verb == "" {
		capitals := strings.ToUpper(d.Name)
		kind.Verb, kind.Term = "/X"+capitals, cmp.Or(d.Label, capitals)
	}
	if d.Role == protocol.Feedback {
		kind.Phase = gossip.FeedbackPhase
	}
	switch {
	case d.Notices && d.Body != nil:
		err = errors.New("it cannot have both Notices and a Body; a body may contain keys")
	case d.Notices:
		kind.Content = gossip.NoticesContent
	case d.Body != nil:
		bodyType := reflect.TypeOf(d.Body)
		kind.Content = gossip.BodyContent
		kind.IsBody = func(body any) bool { return reflect.TypeOf(body) == bodyType }
		_, kind.CarriesModel = d.Body.(gossip.ModelBody)
		kind.Parse, err = newParser(bodyType)
	}
	return kind, err
}

// CheckKind checks the name and the verb of a kind, which must differ from those of the core and of some others.
func CheckKind(kind *gossip.PacketKind, others []*gossip.PacketKind) error {
	if err := checkName(kind.Name); err != nil {
		return err
	}
	word, hasSlash := strings.CutPrefix(kind.Verb, "/")
	clashes := func(other *gossip.PacketKind) bool { return other.Name == kind.Name || other.Verb == kind.Verb }
	switch {
	case !hasSlash || word != strings.ToUpper(word) || checkName(strings.ToLower(word)) != nil:
		return fmt.Errorf("its Verb %q must be a slash and a name in capitals", kind.Verb)
	case slices.ContainsFunc(gossip.CoreKinds(), clashes):
		return errors.New("the node itself uses its Name or its Verb; choose another")
	case slices.ContainsFunc(others, clashes):
		return errors.New("another kind has its Name or its Verb")
	}
	return nil
}
