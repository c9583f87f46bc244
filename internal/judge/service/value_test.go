package service

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// spellings lists, for each canonical form, other ways to write the value.
var spellings = map[string][]string{
	`null`:                     {``, ` null `},
	`0`:                        {`-0`},
	`0.0`:                      {`-0.0`, `0e5`},
	`1`:                        {" 1\r"},
	`1.0`:                      {`1.00`, `1e0`, `10E-1`},
	`"1"`:                      {`"\u0031"`},
	`1e+21`:                    {`1000000000000000000000.0`},
	`1e999`:                    nil,
	`9007199254740993`:         nil,
	`123456789012345678901234`: nil,
	`"<é/😀>"`:                  {`"\u003c\u00E9\/\ud83d\uDE00>"`},
	`"\ud800"`:                 {`"\uD800"`},
	`"\udc00\ud801x"`:          nil,
	`"\\ud800"`:                {`"\u005cud800"`},
	`{"a":[2,1.5],"b":{}}`:     {`{ "b": { }, "a": [2, 1.50] }`, `{"a":0,"b":{},"a":[2,15e-1]}`},
	`{"no JSON`:                nil,
}

func TestCanonical(t *testing.T) {
	for want, others := range spellings {
		for _, raw := range append(others, want) {
			assert.Equal(t, want, Canonical([]byte(raw)), raw)
		}
	}
}

func FuzzCanonical(f *testing.F) {
	for raw := range spellings {
		f.Add([]byte(raw))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		canonical := Canonical(raw)
		require.Equal(t, canonical, Canonical([]byte(canonical)))
		if json.Valid(raw) {
			require.True(t, json.Valid([]byte(canonical)), canonical)
		}
	})
}
