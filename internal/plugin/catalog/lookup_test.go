package catalog

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/problem"
)

// Not every command that takes a protocol has the flag --membership.
func TestAMembershipThatIsNamedAsAProtocolLeadsToItsDescription(t *testing.T) {
	for _, membership := range Memberships() {
		_, err := ParseProtocol(membership.Name)
		assert.Contains(t, problem.HintOf(err), "gossip describe-membership "+membership.Name)
	}
}
