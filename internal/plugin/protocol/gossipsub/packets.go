package gossipsub

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/protocol"
)

// The packets of GossipSub. In the packets that carry notices, Notice.Value is always 0.
var (
	// Topics lists the subscriptions of the sender, and confirms the receiver's latest list.
	Topics = &protocol.Kind{Name: "topics", Verb: "/GSTOPICS", Label: "SUBSCRIBE", Body: &topicList{}}
	// Graft says that the sender has added the receiver to a mesh.
	Graft = &protocol.Kind{Name: "mesh_graft", Verb: "/GSGRAFT", Label: "GRAFT", Body: graft("")}
	// Prune says that the sender has removed the receiver from a mesh, or refuses its Graft.
	Prune = &protocol.Kind{Name: "mesh_prune", Verb: "/GSPRUNE", Label: "PRUNE", Body: prune{}}
	// IHave announces recent messages.
	IHave = &protocol.Kind{
		Name: "ihave", Verb: "/GSIHAVE", Label: "IHAVE", Notices: true, Role: protocol.Announcement,
	}
	// IWant requests announced messages.
	IWant = &protocol.Kind{Name: "iwant", Verb: "/GSIWANT", Label: "IWANT", Notices: true, Role: protocol.Request}
	// IDontWant asks the receiver not to send messages that the sender has.
	IDontWant = &protocol.Kind{Name: "idontwant", Verb: "/GSIDONTWANT", Label: "IDONTWANT", Notices: true, Urgent: true}
)

// graft is the body of a Graft: the topic, which is empty for messages without one.
type graft string

func (g graft) AppendText(b []byte) ([]byte, error) { return append(b, g...), nil }

func (g *graft) UnmarshalText(text []byte) error {
	*g = graft(text)
	return checkOptionalTopic(string(text))
}

func checkOptionalTopic(topic string) error {
	if topic == "" {
		return nil
	}
	return protocol.CheckTopics(topic)
}

// prune is the body of a Prune: "<backoff in ms> <topic>", or only the backoff.
type prune struct {
	topic   string
	backoff time.Duration
}

// maxBackoff is the longest backoff that a peer can ask for. It equals the upper bound of the backoff parameters.
const maxBackoff = time.Hour

func (p prune) AppendText(b []byte) ([]byte, error) {
	b = strconv.AppendInt(b, p.backoff.Milliseconds(), 10)
	if p.topic != "" {
		b = append(b, ' ')
		b = append(b, p.topic...)
	}
	return b, nil
}

func (p *prune) UnmarshalText(text []byte) error {
	digits, topic, _ := strings.Cut(string(text), " ")
	ms, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || ms < 0 || ms > maxBackoff.Milliseconds() {
		return fmt.Errorf("expected a backoff of 0 to %d ms, and then the topic", maxBackoff.Milliseconds())
	}

	*p = prune{topic: topic, backoff: time.Duration(ms) * time.Millisecond}
	return checkOptionalTopic(topic)
}

// topicList is the body of a Topics packet: "<version> <confirmed> <topic> <topic>…".
type topicList struct {
	// version increases with each change of the sender's topics. It is 0 in a packet that only confirms the receiver's
	// list, and such a packet has no topics.
	version int64

	confirmed int64    // the latest version of the receiver's list that the sender has
	topics    []string // the sender's topics, ascending
}

func (l *topicList) AppendText(b []byte) ([]byte, error) {
	b = strconv.AppendInt(b, l.version, 10)
	b = append(b, ' ')
	b = strconv.AppendInt(b, l.confirmed, 10)
	for _, topic := range l.topics {
		b = append(b, ' ')
		b = append(b, topic...)
	}
	return b, nil
}

var errTopicList = errors.New("expected a version, the confirmed version, and then the topics")

func (l *topicList) UnmarshalText(text []byte) error {
	const (
		firstTopic = 2    // the index of the first topic among the words, after the two versions
		maxWords   = 4096 // bounds the memory for the split; CheckTopics rejects a list that is this long
	)
	words := strings.SplitN(string(text), " ", maxWords)
	if len(words) < firstTopic {
		return errTopicList
	}

	version, err := strconv.ParseInt(words[0], 10, 64)
	if err != nil || version < 0 {
		return errTopicList
	}
	confirmed, err := strconv.ParseInt(words[1], 10, 64)
	if err != nil || confirmed < 0 {
		return errTopicList
	}

	*l = topicList{version: version, confirmed: confirmed, topics: words[firstTopic:]}
	return protocol.CheckTopics(l.topics...)
}
