package gossiptest

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

func TestReshaperReachesAllIDs(t *testing.T) {
	type id = gossip.NodeID
	type body struct {
		Origin *id
		Pair   [2]id
		Paths  [][]id
		Ages   map[id]int
		Hops   int
	}
	newBody := func() body {
		return body{Origin: new(id(50)), Paths: [][]id{{51}}, Ages: map[id]int{52: 8, 53: 9}, Hops: 7}
	}

	var last id
	r := reshaper{length: 2, nextID: func() id {
		last++
		return last
	}}
	original := newBody()
	want := body{Origin: new(id(1)), Pair: [2]id{2, 3}, Paths: [][]id{{4}, {5}}, Ages: map[id]int{6: 8, 7: 8}, Hops: 7}
	assert.Equal(t, want, r.copyOf(reflect.ValueOf(original)).Interface())
	assert.Equal(t, newBody(), original)
}
