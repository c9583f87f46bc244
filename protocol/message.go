package protocol

import (
	"errors"
	"fmt"
	"strings"

	"gossip/internal/base/private"
)

// Key identifies a message in the network.
type Key struct {
	Origin NodeID // the node at which the message was published
	Time   int64  // when the message was published, in ns since the Unix epoch
}

// Valid reports whether a message can have the key. The key of every Notice must be valid.
func (k Key) Valid() bool { return k.Origin >= 1 && k.Origin <= private.MaxNodeID && k.Time >= 1 }

// Message is a text that a client has published.
type Message struct {
	Key
	Text     string
	Topic    string // "" means that the message is for all nodes
	IsUrgent bool   // the copies and notices of the message overtake other packets
}

// CheckTopics returns an error unless the list is one that Env.Topics could return: not too long, strictly ascending,
// and with valid topics only. Use it to validate a body that contains topics. A valid topic is not empty, and has only
// ASCII letters, digits and the characters "/._-".
func CheckTopics(topics ...string) error {
	if len(topics) > private.MaxTopics {
		return fmt.Errorf("there are %d topics, but the limit is %d", len(topics), private.MaxTopics)
	}

	for i, topic := range topics {
		if err := checkTopic(topic); err != nil {
			return err
		}
		if i > 0 && topics[i-1] >= topic {
			return errors.New("the topics are not in ascending order")
		}
	}
	return nil
}

// topicPunctuation lists the characters that a topic may have besides ASCII letters and digits. None of them needs
// escaping on the wire, in a shell or on a web page.
const topicPunctuation = "/._-"

func checkTopic(topic string) error {
	if topic == "" {
		return errors.New("the topic is empty")
	}
	if len(topic) > private.MaxTopicLength {
		return fmt.Errorf("the topic has %d bytes, but the limit is %d", len(topic), private.MaxTopicLength)
	}

	for _, c := range topic {
		isLetter := (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
		isDigit := c >= '0' && c <= '9'
		if !isLetter && !isDigit && !strings.ContainsRune(topicPunctuation, c) {
			return fmt.Errorf("the topic %q contains %q; use ASCII letters, digits and the characters %s",
				topic, c, topicPunctuation)
		}
	}
	return nil
}
