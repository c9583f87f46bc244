package wire

import (
	"bytes"

	"gossip/internal/core/gossip"
)

// TopicsRequest is the payload of /SUBSCRIBE and /UNSUBSCRIBE.
type TopicsRequest struct {
	Topics []string `json:"topics"`
	Only   bool     `json:"only,omitempty"` // for /SUBSCRIBE: end all other subscriptions
}

// TopicsReply is the reply to /SUBSCRIBE and /UNSUBSCRIBE.
type TopicsReply struct {
	ChangeReply
	Topics []string `json:"topics"` // all subscriptions of the node, ascending
}

// ParsePublish parses the payload of /PUBLISH, which is the payload of /POST plus a topic. Topics need their own verb
// because a node that does not support them would ignore the field, and spread the message to all nodes.
func ParsePublish(payload []byte) (PostRequest, error) {
	post, err := parsePostRequest(payload)
	if err != nil {
		return post, err
	}
	return post, gossip.CheckTopic(post.Topic)
}

// ParseMessages parses the payload of /MESSAGES: <all|unread|read>, or with a topic <all|unread|read>|<topic>.
func ParseMessages(payload []byte) (which, topic string, err error) {
	first, rest, hasTopic := bytes.Cut(payload, []byte("|"))
	which, err = ParseWhich(first)
	if err == nil && hasTopic {
		err = gossip.CheckTopic(string(rest))
	}
	return which, string(rest), err
}
