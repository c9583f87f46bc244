package observe

import (
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// Opinion lists, for one member, the nodes that see it as suspect, as dead, and as having left.
type Opinion struct {
	Member  int   `json:"member"`
	Suspect []int `json:"suspect_at,omitempty"`
	Dead    []int `json:"dead_at,omitempty"`
	Left    []int `json:"left_at,omitempty"`
}

// Opinions holds one Opinion for each member that some node does not see as alive, ascending by member.
type Opinions []*Opinion

// OpinionsOf collects the opinions of the nodes that run a membership protocol.
func OpinionsOf(nodes []cluster.NodeInfo) Opinions {
	byMember := make(map[int]*Opinion)
	opinionOn := func(member int) *Opinion {
		if byMember[member] == nil {
			byMember[member] = &Opinion{Member: member}
		}
		return byMember[member]
	}

	for _, node := range nodes {
		if node.Members == nil {
			continue
		}
		for _, id := range node.Members.Suspect {
			o := opinionOn(id)
			o.Suspect = append(o.Suspect, node.ID)
		}
		for _, id := range node.Members.Dead {
			o := opinionOn(id)
			o.Dead = append(o.Dead, node.ID)
		}
		for _, id := range node.Members.Left {
			o := opinionOn(id)
			o.Left = append(o.Left, node.ID)
		}
	}
	return slices.SortedFunc(maps.Values(byMember), func(a, b *Opinion) int { return a.Member - b.Member })
}

// WriteText says how many nodes hold each opinion. Members with the same counts share one sentence.
func (opinions Opinions) WriteText(p text.Page) error {
	if len(opinions) == 0 {
		return nil
	}

	type counts [3]int // how many nodes see a member as suspect, dead and left
	var rows []counts  // in the order of first appearance
	members := make(map[counts][]int)
	for _, o := range opinions {
		row := counts{len(o.Suspect), len(o.Dead), len(o.Left)}
		if len(members[row]) == 0 {
			rows = append(rows, row)
		}
		members[row] = append(members[row], o.Member)
	}

	p.Printf("\n")
	for _, row := range rows {
		var words []string
		for i, state := range []string{"suspect", "dead", "left"} {
			if row[i] > 0 {
				phrase := state + " by " + text.Amount(row[i], "node")
				words = append(words, strings.ReplaceAll(phrase, " ", text.NoBreak))
			}
		}

		subject := "Nodes " + p.NodeList(members[row]) + " are"
		if len(members[row]) == 1 {
			subject = "Node " + p.NodeList(members[row]) + " is"
		}
		writeSentence(p, "%s seen as %s", subject, text.And(words))
	}
	return nil
}
