package client

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/wire"
)

func TestANodeWithoutTopicsIsNamedAsSuch(t *testing.T) {
	const refusal = `{"error":"unknown verb \"/SUBSCRIBE\""}` + "\n"
	err := sending(t, refusal).Subscribe(t.Context(), []string{"a"})
	assert.ErrorAs(t, err, new(*NoTopicsError))
	_, err = sending(t, refusal).FetchTopic(t.Context(), wire.All, "a")
	assert.ErrorAs(t, err, new(*NoTopicsError))
}
