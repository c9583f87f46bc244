package wire

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func FuzzDeliveriesReply(f *testing.F) {
	for _, list := range []string{
		"", "[1,1700000000000000001,1700000000000000002,3]", "[1,2,3,4],[5,6,7,8]", "[1,2,3,4][5,6,7,8]",
		"[1,2,3,4],", ",[1,2,3,4]", "[1,2,3]", "[1,2,3,4,5]", "[1,2,-3,4]", "[1,2,3.5,4]", "[01,2,3,4]", "[",
	} {
		f.Add(`{"node":7,"from":0,"total":2,"deliveries":[` + list + `],"next":2}` + "\n")
	}
	f.Add(`{"node":7,"from":0,"total":1,"deliveries":[[1,2,3,4]]}`) // from a release without "next"
	f.Add(`{"node":7,"from":0,"total":0,"deliveries":[],"next":0}x`)
	f.Fuzz(func(t *testing.T, line string) {
		var want DeliveriesReply
		wantErr := json.Unmarshal([]byte(line), &want)
		got, err := ParseDeliveriesReply([]byte(line))
		require.Equal(t, wantErr, err)
		require.Equal(t, want, got)
	})
}
