package declare

import (
	"reflect"

	"gossip/internal/core/gossip"
)

// idFinder appends the NodeIDs in a value of one type to ids.
type idFinder func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID

// newAppendIDs returns gossip.PacketKind.AppendIDs for bodies of type t, or nil if they cannot contain a NodeID.
func newAppendIDs(t reflect.Type) func(ids []gossip.NodeID, body any) []gossip.NodeID {
	find := idFinders{}.of(t)
	if find == nil {
		return nil
	}
	return func(ids []gossip.NodeID, body any) []gossip.NodeID { return find(ids, reflect.ValueOf(body)) }
}

// idFinders holds the finders of the types that were already visited, so that a recursive type is visited only once.
type idFinders map[reflect.Type]idFinder

// of returns the finder for a type, or nil if the type cannot contain a NodeID.
func (known idFinders) of(t reflect.Type) idFinder {
	if find, isKnown := known[t]; isKnown {
		return find
	}

	// A recursive type needs its own finder before that is complete.
	var find idFinder
	known[t] = func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID { return find(ids, v) }
	find = known.build(t)
	known[t] = find
	return find
}

func (known idFinders) build(t reflect.Type) idFinder {
	if t == reflect.TypeFor[gossip.NodeID]() {
		return appendID
	}

	switch t.Kind() {
	case reflect.Pointer:
		return findInPointer(known.of(t.Elem()))
	case reflect.Slice, reflect.Array:
		return findInList(known.of(t.Elem()))
	case reflect.Map:
		return findInMap(known.of(t.Key()), known.of(t.Elem()))
	case reflect.Struct:
		var inStruct idFinder
		for i := range t.NumField() {
			inStruct = findInBoth(inStruct, findInField(i, known.of(t.Field(i).Type)))
		}
		return inStruct
	}
	return nil
}

func appendID(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID {
	if id := gossip.NodeID(v.Uint()); id != 0 {
		return append(ids, id)
	}
	return ids
}

func findInPointer(inTarget idFinder) idFinder {
	if inTarget == nil {
		return nil
	}
	return func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID {
		if v.IsNil() {
			return ids
		}
		return inTarget(ids, v.Elem())
	}
}

func findInList(inElement idFinder) idFinder {
	if inElement == nil {
		return nil
	}
	return func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID {
		for i := range v.Len() {
			ids = inElement(ids, v.Index(i))
		}
		return ids
	}
}

func findInMap(inKey, inValue idFinder) idFinder {
	if inKey == nil && inValue == nil {
		return nil
	}
	return func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID {
		for key, value := range v.Seq2() {
			if inKey != nil {
				ids = inKey(ids, key)
			}
			if inValue != nil {
				ids = inValue(ids, value)
			}
		}
		return ids
	}
}

func findInField(i int, inField idFinder) idFinder {
	if inField == nil {
		return nil
	}
	return func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID { return inField(ids, v.Field(i)) }
}

func findInBoth(first, second idFinder) idFinder {
	switch {
	case first == nil:
		return second
	case second == nil:
		return first
	}
	return func(ids []gossip.NodeID, v reflect.Value) []gossip.NodeID { return second(first(ids, v), v) }
}
