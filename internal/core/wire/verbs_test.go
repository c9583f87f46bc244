package wire

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Errors about a payload do not mention Go types.
func TestBadJSONInTheWordsOfTheProtocol(t *testing.T) {
	for name, tt := range map[string]struct {
		payload string
		into    any
		want    string
	}{
		"a list for an object":   {`[]`, new(PostRequest), `the payload is a list, but must be an object`},
		"an object for a list":   {`{}`, new([]Peer), `the payload is an object, but must be a list`},
		"a number for an object": {`7`, new(PostRequest), `the payload is a number, but must be an object`},
		"a string for a number":  {`{"weight":"x"}`, new(Peer), `weight is a string, but must be a number`},
		"a number for a string":  {`{"text":1}`, new(PostRequest), `text is a number, but must be a string`},
		"a fraction":             {`{"id":1.5}`, new(Peer), `id is 1.5, but must be an integer`},
		"a number that is large": {`{"weight":1e999}`, new(Peer), `weight is 1e999, but must be a number`},
		"true for a number": {`{"id":true}`, new(Peer),
			`id is a boolean, but must be an integer`},
		"a number for a bool": {`{"links":1}`, new(WatchRequest),
			`links is a number, but must be true or false`},
		"a negative number": {`{"session":-1}`, new(syncJSON),
			`session is -1, but must be an integer from 0 to 4294967295`},
		"within a list": {`[{"id":1,"addr":[]}]`, new([]Peer),
			`addr is a list, but must be a string`},
		"deep inside": {`{"ranges":[{"keys":[1]}]}`, new(syncJSON),
			`ranges.keys is a number, but must be a list`},
		"an object for a range": {`{"ranges":{}}`, new(syncJSON),
			`ranges is an object, but must be a list`},
		"what is no JSON at all": {`{"id":`, new(Peer), `unexpected end of JSON input`},
		"a word that JSON has no": {`{"id":x}`, new(Peer),
			`invalid character 'x' looking for beginning of value`},
	} {
		t.Run(name, func(t *testing.T) {
			err := ParseJSON([]byte(tt.payload), tt.into)
			assert.EqualError(t, err, fmt.Sprintf("invalid JSON in %q: %s", tt.payload, tt.want))
		})
	}
}
