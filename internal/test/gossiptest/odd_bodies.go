package gossiptest

import (
	"bytes"
	"cmp"
	"reflect"
	"slices"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// oddLines returns variants of a line whose body names nodes. They are well formed, but their lists are empty or too
// long, repeat an ID, or name the receiver or the sender. Random damage rarely produces such lines.
func (s *schedule) oddLines(e example) (lines [][]byte) {
	if e.kind.AppendIDs == nil {
		return nil
	}

	const longList = 200
	var last gossip.NodeID
	idSources := []func() gossip.NodeID{
		func() gossip.NodeID { return e.to },
		func() gossip.NodeID { return e.from },
		func() gossip.NodeID { return gossip.NodeID(len(s.nodes) + 1) }, // a node that the receiver cannot know
		func() gossip.NodeID {
			last = last%longList + 1
			return last
		},
	}

	p, err := wire.Decode(e.line, e.from, s.Node(e.to))
	require.NoError(s.t, err, "node %d has accepted this line before", e.to)
	body := reflect.ValueOf(p.Control.Body)

	// A long list may exceed the limit on bodies, which is no mistake of the membership.
	p.Kind = new(*p.Kind)
	p.Kind.Encode = nil

	for _, length := range []int{0, 1, 2, longList} {
		for _, nextID := range idSources {
			p.Control.Body = reshaper{length: length, nextID: nextID}.copyOf(body).Interface()
			lines = append(lines, bytes.TrimSuffix(wire.AppendPacket(nil, *p), []byte("\n")))
		}
	}
	return lines
}

// reshaper copies bodies, with other IDs and with lists of another length.
type reshaper struct {
	length int // the length of the outermost slices; negative to keep each length
	nextID func() gossip.NodeID
}

func (r reshaper) copyOf(v reflect.Value) reflect.Value {
	if v.Type() == reflect.TypeFor[gossip.NodeID]() {
		return reflect.ValueOf(r.nextID())
	}

	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	switch v.Kind() {
	case reflect.Slice:
		c.Set(r.copyOfSlice(v))
	case reflect.Array:
		for i := range v.Len() {
			c.Index(i).Set(r.copyOf(v.Index(i)))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if c.Field(i).CanSet() {
				c.Field(i).Set(r.copyOf(v.Field(i)))
			}
		}
	case reflect.Pointer:
		if !v.IsNil() {
			c.Set(reflect.New(v.Type().Elem()))
			c.Elem().Set(r.copyOf(v.Elem()))
		}
	case reflect.Map:
		c.Set(r.copyOfMap(v))
	}
	return c
}

// copyOfSlice repeats the elements of a slice until it has the wanted length. An empty slice stays empty.
func (r reshaper) copyOfSlice(v reflect.Value) reflect.Value {
	length := r.length
	if length < 0 || v.Len() == 0 {
		length = v.Len()
	}

	r.length = -1 // long lists within long lists would be huge
	c := reflect.MakeSlice(v.Type(), length, length)
	for i := range length {
		c.Index(i).Set(r.copyOf(v.Index(i % v.Len())))
	}
	return c
}

// copyOfMap repeats one value of a map under new keys. It returns the map unchanged unless its keys are IDs.
func (r reshaper) copyOfMap(v reflect.Value) reflect.Value {
	keys := v.MapKeys()
	if len(keys) == 0 || v.Type().Key() != reflect.TypeFor[gossip.NodeID]() {
		return v
	}

	lowest := slices.MinFunc(keys, func(a, b reflect.Value) int { return cmp.Compare(a.Uint(), b.Uint()) })
	entries := r.length
	if entries < 0 {
		entries = len(keys)
	}

	r.length = -1
	c := reflect.MakeMap(v.Type())
	for range entries {
		c.SetMapIndex(reflect.ValueOf(r.nextID()), r.copyOf(v.MapIndex(lowest)))
	}
	return c
}
