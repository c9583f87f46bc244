package observe

import (
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// Opinion says which nodes consider a member anything but alive.
type Opinion struct {
	Member  int   `json:"member"`
	Suspect []int `json:"suspect_at,omitempty"`
	Dead    []int `json:"dead_at,omitempty"`
	Left    []int `json:"left_at,omitempty"`
}

// Opinions are ascending by member.
type Opinions []*Opinion

// OpinionsOf collects the opinions of nodes with a membership.
func OpinionsOf(nodes []cluster.NodeInfo) Opinions {
	byMember := make(map[int]*Opinion)
	of := func(member int) *Opinion {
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
			of(id).Suspect = append(of(id).Suspect, node.ID)
		}
		for _, id := range node.Members.Dead {
			of(id).Dead = append(of(id).Dead, node.ID)
		}
		for _, id := range node.Members.Left {
			of(id).Left = append(of(id).Left, node.ID)
		}
	}
	return slices.SortedFunc(maps.Values(byMember), func(a, b *Opinion) int { return a.Member - b.Member })
}

// WriteText says how many nodes hold each opinion, in one sentence for all members with the same counts.
func (opinions Opinions) WriteText(p text.Page) error {
	if len(opinions) == 0 {
		return nil
	}
	var rows [][3]int
	members := make(map[[3]int][]int)
	for _, o := range opinions {
		row := [3]int{len(o.Suspect), len(o.Dead), len(o.Left)}
		if members[row] = append(members[row], o.Member); len(members[row]) == 1 {
			rows = append(rows, row)
		}
	}
	p.Printf("\n")
	for _, row := range rows {
		var words []string
		for i, state := range []string{"suspect", "dead", "left"} {
			if row[i] > 0 {
				words = append(words, strings.ReplaceAll(state+" by "+text.Amount(row[i], "node"), " ", text.NoBreak))
			}
		}
		subject := "Nodes " + p.NodeList(members[row]) + " are"
		if len(members[row]) == 1 {
			subject = "Node " + p.NodeList(members[row]) + " is"
		}
		sentence := subject + " seen as " + text.And(words)
		p.Printf("%s\n", strings.Join(text.Wrap(sentence, text.Width), "\n"))
	}
	return nil
}
