package settings

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// Real nodes get a setting only as text, so it must survive that.
func TestWhatRealNodesGetIsStored(t *testing.T) {
	for _, row := range table() {
		if row.Set == nil || !row.For.Has(StartNetwork|NodeProcess) || row.Name == "upload" {
			continue
		}
		var n Network
		row.read(&n, row.Example)
		assert.NotZero(t, n, row.Name)
		assert.Equal(t, n.Links, ParseLinks(LinkTexts(n.Links)...), "%s needs a Get", row.Name)
		assert.Equal(t, n.Node, ParseNode(n.Node.Args()), "%s needs a Get", row.Name)
	}
}

func TestTheArgumentsOfEarlierReleases(t *testing.T) {
	args := strings.Fields("--store-limit 1MiB --retain 10m0s --grace 1h0m0s --signed --inherit-data " +
		"--data-seed=7 --open")
	assert.Equal(t, Node{Signed: true, StoreLimit: 1 << 20, Retain: 10 * time.Minute, Grace: time.Hour},
		ParseNode(args))
}
