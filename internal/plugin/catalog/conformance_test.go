package catalog

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/gossiptest"
	"gossip/internal/test/testenv"
)

// variants has further parameters with which the conformance suite runs a protocol or a membership. A row needs
// no entry.
var variants = map[string][]string{
	"dedup":     {"linger=1s"},
	"gossipsub": {"scoring=true d=2 d_high=3 flood_publish=true idontwant_message_threshold=1"},
	"rumor": {
		"mode=pull", "mode=pushpull peers=roundrobin", "stop=coin k=2", "stop=heard",
		"stop=never max_interval=0",
		"feedback=false fanout=3 jitter=0",
	},
	"antientropy": {
		"mode=push", "mode=pull peers=roundrobin", "max_interval=0 peers=weighted",
		"jitter=0", "digest=bloom mode=push bloom_false_positives=50%",
	},
	"hybrid": {
		"mode=pull backstop_mode=push", "mode=pushpull backstop_mode=pull",
		"k=1 backstop_max_interval=0 peers=roundrobin",
		"stop=heard k=1", "feedback=false fanout=2 max_interval=0 jitter=0 backstop_jitter=0",
		"k=1 digest=bloom backstop_mode=pull",
	},
	"plumtree": {
		"threshold=1", "threshold=0 announce_delay=0", "graft_timeout=1ms graft_retry=1ms",
		"announce_delay=200ms threshold=2 root_timeout=0",
	},
	"inv": {
		"relay=blocks", "max_ids=1 shared_timer=false skip_known=false request_timeout=1ms",
		"outbound_interval=0 inbound_delay=0",
	},
	"bimodal": {"window=300ms max_ids=3 max_retransmissions=1 fanout=2 max_interval=1s"},
	"probabilistic": {
		"p=0.5 k=2", "ttl=2",
	},
	"pushsum": {
		"weight=one", "max_interval=2s peers=roundrobin", "interval=10ms digits=15 rounds=10", "jitter=0",
	},
	"averaging": {
		"max_interval=2s peers=roundrobin", "interval=10ms digits=15 rounds=10", "jitter=0",
	},
	"median":   {"max_interval=2s", "interval=10ms rounds=10 jitter=0"},
	"learning": {"mode=nomerge peers=roundrobin", "mode=federated jitter=0", "mode=alone"},
	"phi":      {"phi_system=chitchat phi_echo=false phi_fanout=3 phi_ln10=false phi_seeds=0"},
	"swim":     {"swim_rings=0", "swim_rules=memberlist swim_rings=0 swim_verify=false"},
}

// variantsOf returns the variants of a row. A test that -run has not selected checks only the defaults.
func variantsOf(name string) []string {
	if !testenv.IsSelected() {
		return nil
	}
	return variants[name]
}

func TestProtocolsConform(t *testing.T) {
	for _, row := range Protocols() {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			gossiptest.CheckProtocol(t, row, variantsOf(row.Name)...)
		})
	}
}

// TestMembershipsConform runs the protocol that works over every membership.
func TestMembershipsConform(t *testing.T) {
	protocol, err := LookupProtocol(DefaultPeriodicProtocol)
	require.NoError(t, err)
	for _, row := range Memberships() {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			gossiptest.CheckMembership(t, row, protocol, variantsOf(row.Name)...)
		})
	}
}

// TestLongConformance runs the seeds that the other two tests leave out.
func TestLongConformance(t *testing.T) {
	testenv.Long(t)
	t.Run("protocols", TestProtocolsConform)
	t.Run("memberships", TestMembershipsConform)
}

func TestEachVariantBelongsToARow(t *testing.T) {
	for name := range variants {
		_, protocolErr := LookupProtocol(name)
		_, membershipErr := LookupMembership(name)
		assert.True(t, protocolErr == nil || membershipErr == nil, "there is no row %q", name)
	}
}
