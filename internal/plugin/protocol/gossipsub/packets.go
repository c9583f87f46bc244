package gossipsub

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/core/gossip"
)

// The packets of GossipSub. Notices have the value 0.
var (
	// Topics lists the subscriptions of the sender, and confirms those of the receiver.
	Topics = &gossip.PacketKind{
		Name: "topics", Verb: "/GSTOPICS", Term: "SUBSCRIBE", Content: gossip.BodyContent, Parse: parseTopics,
	}
	// Graft says that the sender has added the receiver to a mesh.
	Graft = &gossip.PacketKind{
		Name: "mesh_graft", Verb: "/GSGRAFT", Term: "GRAFT", Content: gossip.BodyContent, Parse: parseGraft,
	}
	// Prune says that the sender has removed the receiver from a mesh, or refuses its Graft.
	Prune = &gossip.PacketKind{
		Name: "mesh_prune", Verb: "/GSPRUNE", Term: "PRUNE", Content: gossip.BodyContent, Parse: parsePrune,
	}
	// IHave announces recent messages.
	IHave = &gossip.PacketKind{
		Name: "ihave", Verb: "/GSIHAVE", Term: "IHAVE", Content: gossip.NoticesContent, Announces: true,
	}
	// IWant requests announced messages.
	IWant = &gossip.PacketKind{
		Name: "iwant", Verb: "/GSIWANT", Term: "IWANT", Content: gossip.NoticesContent, Requests: true,
	}
	// IDontWant asks the receiver not to send messages that the sender has.
	IDontWant = &gossip.PacketKind{
		Name: "idontwant", Verb: "/GSIDONTWANT", Term: "IDONTWANT", Content: gossip.NoticesContent, Urgent: true,
	}
)

// graft is the body of a Graft: the topic, which is empty for messages without one.
type graft string

func (g graft) Append(b []byte) []byte { return append(b, g...) }

func parseGraft(text []byte) (gossip.Body, error) {
	return graft(text), gossip.CheckOptionalTopic(string(text))
}

// prune is the body of a Prune: "<backoff in ms> <topic>", or only the backoff.
type prune struct {
	topic   string
	backoff time.Duration
}

// maxBackoff is the longest backoff that a peer can ask for, and the bound of the parameters.
const maxBackoff = time.Hour

func (p prune) Append(b []byte) []byte {
	b = strconv.AppendInt(b, p.backoff.Milliseconds(), 10)
	if p.topic != "" {
		b = append(append(b, ' '), p.topic...)
	}
	return b
}

func parsePrune(text []byte) (gossip.Body, error) {
	digits, topic, _ := strings.Cut(string(text), " ")
	ms, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || ms < 0 || ms > maxBackoff.Milliseconds() {
		return nil, fmt.Errorf("expected a backoff of 0 to %d ms, and then the topic", maxBackoff.Milliseconds())
	}
	return prune{topic, time.Duration(ms) * time.Millisecond}, gossip.CheckOptionalTopic(topic)
}

// topicList is the body of a Topics packet: "<version> <confirmed> <topic> <topic>…".
type topicList struct {
	version   int64    // grows with each change of the topics; 0: the packet only confirms, and has no topics
	confirmed int64    // the latest version that the sender has of the receiver's list
	topics    []string // ascending
}

func (l *topicList) Append(b []byte) []byte {
	b = strconv.AppendInt(b, l.version, 10)
	b = strconv.AppendInt(append(b, ' '), l.confirmed, 10)
	for _, topic := range l.topics {
		b = append(append(b, ' '), topic...)
	}
	return b
}

var errTopicList = errors.New("expected a version, the confirmed version, and then the topics")

func parseTopics(text []byte) (gossip.Body, error) {
	const numbers = 2
	words := strings.SplitN(string(text), " ", numbers+gossip.MaxTopics) // CheckTopic refuses a longer rest
	if len(words) < numbers {
		return nil, errTopicList
	}
	version, err := strconv.ParseInt(words[0], 10, 64)
	confirmed, confirmedErr := strconv.ParseInt(words[1], 10, 64)
	if err != nil || confirmedErr != nil || version < 0 || confirmed < 0 {
		return nil, errTopicList
	}
	topics := words[numbers:]
	return &topicList{version, confirmed, topics}, gossip.CheckTopics(topics)
}
