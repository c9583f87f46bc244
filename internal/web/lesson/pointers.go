package lesson

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/web/recording"
)

// pointerPattern matches a pointer at nodes in a text, such as "[the hub](node:3)"; see page/lessons/text.js.
var pointerPattern = lazyre.New(`(?:^|[^\\])\[[^\[\]]+\]\(node:([^()]*)\)`)

// checkPointers refuses a text of the step that points at a node which the run lacks.
func (s *lessonStep) checkPointers(run *recording.Recording) error {
	texts := []string{s.Text, s.Question, s.Look}
	for _, answer := range s.Answers {
		texts = append(texts, answer.Why)
	}

	for _, match := range pointerPattern().FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		list := match[1]
		for part := range strings.SplitSeq(list, ",") {
			if err := checkRange(part, run); err != nil {
				return problem.Wrap(err, "the pointer at node:%s", text.Excerpt(list, 40))
			}
		}
	}
	return nil
}

// checkRange checks a part of a pointer's list: an ID, or a range such as 1..4.
func checkRange(part string, run *recording.Recording) error {
	from, to, isRange := strings.Cut(part, "..")
	if !isRange {
		to = from
	}

	first, firstErr := strconv.Atoi(strings.TrimSpace(from))
	last, lastErr := strconv.Atoi(strings.TrimSpace(to))
	if firstErr != nil || lastErr != nil || last < first {
		return problem.Usagef("%q is neither the ID of a node nor a range", text.Excerpt(part, 40)).
			WithHint("write [text](node:3), or [text](node:1..4,9)")
	}

	for _, id := range []int{first, last} {
		if !slices.Contains(run.IDs, id) {
			return unknownNode(id, run)
		}
	}
	return nil
}

func unknownNode(id int, run *recording.Recording) error {
	return problem.Usagef("the run has no node %d", id).WithHint("its nodes are 1 to " + strconv.Itoa(len(run.IDs)))
}
