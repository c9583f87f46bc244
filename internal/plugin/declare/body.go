package declare

import (
	"bytes"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"unicode/utf8"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

var (
	textAppender    = reflect.TypeFor[encoding.TextAppender]()
	textUnmarshaler = reflect.TypeFor[encoding.TextUnmarshaler]()
	jsonUnmarshaler = reflect.TypeFor[json.Unmarshaler]()
)

// newParser returns the inverse of gossip.EncodeBody for bodies of type t. It refuses a type that would lose data on
// the wire. A simulation would not reveal that loss, because simulated nodes share bodies instead of encoding them.
func newParser(t reflect.Type) (func(text []byte) (any, error), error) {
	isPointer := t.Kind() == reflect.Pointer
	target := t // the type of the value that is decoded
	if isPointer {
		target = t.Elem()
	}
	pointer := reflect.PointerTo(target)

	var decode func(text []byte, body any) error
	switch {
	case t.Implements(textAppender) && pointer.Implements(textUnmarshaler):
		decode = func(text []byte, body any) error { return body.(encoding.TextUnmarshaler).UnmarshalText(text) }
	case pointer.Implements(textAppender): // UnmarshalText is missing, or AppendText is only on the pointer
		return nil, fmt.Errorf("%v needs the method AppendText, and %v the method UnmarshalText", t, pointer)
	default:
		decode = json.Unmarshal
		if err := checkJSON(target, target.String(), map[reflect.Type]bool{}); err != nil {
			return nil, fmt.Errorf("its Body does not survive the wire as JSON: %w", err)
		}
	}

	return func(text []byte) (any, error) {
		body := reflect.New(target)
		err := decode(text, body.Interface())
		if v, validates := body.Interface().(interface{ Validate() error }); validates && err == nil {
			err = v.Validate()
		}

		if !isPointer {
			body = body.Elem()
		}
		return body.Interface(), err
	}, nil
}

// checkJSON returns an error if JSON cannot restore some part of a type. The path names the type in that error. seen
// holds the types that were already visited, so that the check of a recursive type ends.
func checkJSON(t reflect.Type, path string, seen map[reflect.Type]bool) error {
	pointer := reflect.PointerTo(t)
	decodesItself := pointer.Implements(jsonUnmarshaler) || pointer.Implements(textUnmarshaler)
	if seen[t] || decodesItself {
		return nil
	}

	if t == reflect.TypeFor[protocol.Part]() {
		return fmt.Errorf("%s is a Part; set Kind.Part, and send it as Packet.Part", path)
	}

	seen[t] = true
	switch t.Kind() {
	case reflect.Interface, reflect.Func, reflect.Chan, reflect.Complex64, reflect.Complex128, reflect.UnsafePointer:
		return fmt.Errorf("%s has the type %v", path, t)
	case reflect.Map:
		// Encoding an empty map fails only if JSON does not support the type of its keys.
		emptyMap := reflect.MakeMap(t).Interface()
		if _, err := json.Marshal(emptyMap); err != nil {
			return fmt.Errorf("%s is a map with keys of type %v; use a slice", path, t.Key())
		}
		return checkJSON(t.Elem(), path, seen)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return checkJSON(t.Elem(), path, seen)
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			isEmbeddedStruct := f.Anonymous && f.Type.Kind() == reflect.Struct // JSON encodes its fields in its place
			isEncoded := (f.IsExported() || isEmbeddedStruct) && f.Tag.Get("json") != "-"
			if !isEncoded {
				return fmt.Errorf("the field %s.%s is not exported", path, f.Name)
			}
			if err := checkJSON(f.Type, path+"."+f.Name, seen); err != nil {
				return err
			}
		}
	}
	return nil
}

// CheckContent returns an error unless a real node would receive the notices or the body of a packet as they were sent.
func CheckContent(p gossip.Packet) error {
	for _, notice := range p.Control.Notices {
		if !notice.Valid() {
			return fmt.Errorf("no message can have the key %+v", notice.Key)
		}
	}
	if p.Kind.Parse == nil { // the packet has no body
		return nil
	}

	text, err := p.Kind.AppendBody(nil, p.Control.Body)
	if err != nil {
		return err
	}
	if bytes.ContainsAny(text, "\r\n") || !utf8.Valid(text) {
		return fmt.Errorf("%.80q is not one line of valid UTF-8", text)
	}

	received, err := p.Kind.Parse(text)
	if err != nil {
		return fmt.Errorf("the receiver refuses %.80q: %w", text, err)
	}
	if !isSame(reflect.ValueOf(p.Control.Body), reflect.ValueOf(received)) {
		return fmt.Errorf("%.80q arrives as %.80q", fmt.Sprintf("%+v", p.Control.Body), fmt.Sprintf("%+v", received))
	}
	return nil
}

// isSame is reflect.DeepEqual, except that a nil slice or map equals an empty one.
func isSame(a, b reflect.Value) bool {
	if !a.IsValid() || !b.IsValid() {
		return a.IsValid() == b.IsValid()
	}
	if a.Type() != b.Type() {
		return false
	}

	switch a.Kind() {
	case reflect.Pointer, reflect.Interface:
		return isSame(a.Elem(), b.Elem())
	case reflect.Struct:
		for i := range a.NumField() {
			if !isSame(a.Field(i), b.Field(i)) {
				return false
			}
		}
		return true
	case reflect.Slice, reflect.Array:
		if a.Len() != b.Len() {
			return false
		}
		for i := range a.Len() {
			if !isSame(a.Index(i), b.Index(i)) {
				return false
			}
		}
		return true
	case reflect.Map:
		if a.Len() != b.Len() {
			return false
		}
		for _, key := range a.MapKeys() {
			if !isSame(a.MapIndex(key), b.MapIndex(key)) {
				return false
			}
		}
		return true
	default:
		return a.Comparable() && a.Equal(b)
	}
}
