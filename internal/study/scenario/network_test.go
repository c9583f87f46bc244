package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/plugin/catalog"
)

// A point has the values of flags and of parameters under their names, so one would take the other's value.
func TestNoFlagHasTheNameOfAParameter(t *testing.T) {
	for _, q := range quantities() {
		assert.Empty(t, catalog.ProtocolsWith(q.axis().Name), "--%s", q.flag)
	}
}
