package wire

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/ring"
)

func TestParseLocate(t *testing.T) {
	query, err := ParseLocate([]byte(`{"keys":["a","\u001b\ufffd"]}`))
	require.NoError(t, err)
	assert.Equal(t, LocateRequest{Keys: []string{"a", "\x1b\ufffd"}, Replicas: 3}, query)
	for payload, want := range map[string]string{
		`cart`:                        `/LOCATE takes {"keys":`,
		`{}`:                          "at least one key",
		`{"keys":"a"}`:                "must be a list",
		`{"keys":[""]}`:               "1 to 1024 bytes, not 0",
		`{"keys":["\ud800"]}`:         "unpaired surrogate",
		`{"keys":["a"],"replicas":0}`: "at least 1, not 0",
	} {
		_, err := ParseLocate([]byte(payload))
		assert.ErrorContains(t, err, want, payload)
	}
}

func TestTheLimitsOfRingKeys(t *testing.T) {
	longest := strings.Repeat("\x01", 1024)
	most := slices.Repeat([]string{longest}, MaxLocateKeys)
	require.NoError(t, CheckRingKeys(most))
	assert.Less(t, len(AppendRequest(nil, VerbLocate, LocateRequest{Keys: most})), 2<<20, "every node reads this")
	assert.ErrorContains(t, CheckRingKeys(append(most, "a")), "at most 256 keys")
	assert.ErrorContains(t, CheckRingKeys([]string{longest + "a"}), "not 1025")
	assert.ErrorContains(t, CheckRingKeys([]string{"a\xff"}), "not valid UTF-8")
}

func TestTokensKeepAllTheirBits(t *testing.T) {
	members := []ring.Member{{ID: 2, Tokens: []uint64{1, 1<<64 - 1}}}
	line := AppendJSON(nil, NewRingReply(2, members, true))
	assert.Contains(t, string(line), `"tokens":[["0000000000000001","ffffffffffffffff"]]`)
	var reply RingReply
	require.NoError(t, ParseJSON(line, &reply))
	assert.Equal(t, members, reply.Ring().Members())
}
