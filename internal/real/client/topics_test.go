package client

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

func TestANodeWithoutTopicsIsNamedAsSuch(t *testing.T) {
	const refusal = `{"error":"unknown verb \"/SUBSCRIBE\""}` + "\n"
	err := sending(t, refusal).Subscribe(t.Context(), []string{"a"})
	assert.ErrorAs(t, err, new(*NoTopicsError))
	_, err = sending(t, refusal).FetchTopic(t.Context(), wire.All, "a")
	assert.ErrorAs(t, err, new(*NoTopicsError))
}

func TestOnlyAnUnknownVerbMeansAnEarlierRelease(t *testing.T) {
	for name, call := range map[string]func(*Client) error{
		"CheckTopics": func(c *Client) error { return c.CheckTopics(t.Context()) },
		"CheckUrgent": func(c *Client) error { return c.CheckUrgent(t.Context()) },
		"Subscribe":   func(c *Client) error { return c.Subscribe(t.Context(), []string{"a"}) },
		"Unsubscribe": func(c *Client) error { return c.Unsubscribe(t.Context(), []string{"a"}) },
		"ChangeTags": func(c *Client) error {
			_, err := c.ChangeTags(t.Context(), tag.Change{})
			return err
		},
	} {
		err := call(sending(t, `{"error":"unknown verb \"/X\""}`+"\n"))
		assert.ErrorContains(t, err, "earlier release", name)

		const fullDisk = "node 2 cannot write to disk: no space left on device"
		err = call(sending(t, `{"error":"`+fullDisk+`"}`+"\n"))
		if strings.HasPrefix(name, "Check") {
			assert.NoError(t, err, "%s: the node knows the verb", name)
		} else {
			assert.ErrorContains(t, err, fullDisk, name)
		}
	}
}
