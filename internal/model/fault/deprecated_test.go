package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/problem"
)

func TestBadTables(t *testing.T) {
	type table = map[string]any
	for want, bad := range map[string]table{
		`unknown key "when"`:                      {"kind": "crash", "nodes": "3", "when": "1s"},
		`"kind" is missing`:                       {"nodes": "3"},
		`not a string`:                            {"kind": int64(1)},
		`no fault "kill"`:                         {"kind": "kill"},
		`crash needs the key "nodes"`:             {"kind": "crash"},
		`cut needs the key "others"`:              {"kind": "cut", "nodes": "3"},
		`partition needs the key "groups"`:        {"kind": "partition"},
		`partition needs groups`:                  {"kind": "partition", "groups": []any{}},
		`crash does not take the key "groups"`:    {"kind": "crash", "nodes": "3", "groups": "4"},
		`reset does not take the key "others"`:    {"kind": "reset", "nodes": "3", "others": "4"},
		`partition does not take the key "nodes"`: {"kind": "partition", "nodes": "3", "groups": "4"},
		`nodes must be a string`:                  {"kind": "crash", "nodes": []any{[]any{"3"}}},
		`groups must be a string`:                 {"kind": "partition", "groups": true},
		`"3 at 1s" is not`:                        {"kind": "crash", "nodes": "3 at 1s"},
		`at must be a single value`:               {"kind": "crash", "nodes": "3", "at": "1s for 2s"},
		`by must be a single value`:               {"kind": "slow", "nodes": "3", "by": []any{"2"}},
	} {
		_, err := TextOfTable(bad)
		assert.ErrorContains(t, err, want)
		assert.NotEmpty(t, problem.HintOf(err), want)
	}
}
