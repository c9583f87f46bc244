package form

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNode1CanBeChosenDuringAnAttack(t *testing.T) {
	attacked := url.Values{"fault": {"crash 10% hubs at 0s"}}
	assert.Equal(t, "1", withFlag(attacked, "from", "1").Get("from"))
	assert.False(t, withFlag(attacked, "from", "random").Has("from"))
	assert.False(t, withFlag(url.Values{}, "from", "1").Has("from"))
}
