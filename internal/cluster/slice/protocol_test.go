package slice

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/real/proc"
)

// Commands and slices of different releases work together, so the names in their JSON must stay.
func TestTheNamesOfTheProtocolStay(t *testing.T) {
	t.Parallel()
	var q request
	require.NoError(t, json.Unmarshal([]byte(`{"Protocol":1,"Verb":"spawn","State":{"network":"net"},
		"Spawn":{"Timeout":5,"WithPeers":true},"Copied":{"node-1.log":{"Size":2,"ModifiedNS":3}}}`), &q))
	assert.Equal(t, request{Protocol: protocolVersion, Verb: verbSpawn, Record: &record.Network{Network: "net"},
		Spawn:  host.SpawnOptions{Timeout: 5, WithPeers: true},
		Copied: map[string]host.FileStamp{"node-1.log": {Size: 2, ModifiedNS: 3}}}, q)

	data, err := json.Marshal(reply{
		Processes: map[int]proc.Status{1: {Alive: true, CPUTicks: 2}},
		Usage:     map[int]host.Usage{1: {PSSBytes: 3, CPU: 4}},
		Bound:     host.Bound{Addrs: map[int]string{1: "a:1"}, Journals: map[int]int64{1: 5}},
		Log:       &host.LogCopy{Name: "node-1.log", ModifiedNS: 6, Content: []byte("a")},
		Offsets:   map[string]ClockOffset{"b:1": {Ahead: 7, Uncertainty: 8}},
	})
	require.NoError(t, err)
	assert.JSONEq(t, `{"Processes":{"1":{"Alive":true,"Suspended":false,"CPUTicks":2}},
		"Usage":{"1":{"PSSBytes":3,"CPU":4}},"Bound":{"Addrs":{"1":"a:1"},"Journals":{"1":5}},
		"Log":{"Name":"node-1.log","ModifiedNS":6,"Content":"YQ=="},
		"Offsets":{"b:1":{"Ahead":7,"Uncertainty":8}}}`, string(data))
}
